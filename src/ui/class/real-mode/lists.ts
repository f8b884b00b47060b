/** Student lists: requests to the backend, formatting and CSV export. */
import { english, form, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { ClassRoster, ListedStudent, StudentTerms } from '../../../host/index.ts';
import { writeCsv } from '../../../lib/base/index.ts';

export const GB = 2 ** 30;
export const HOUR_MS = 3_600_000;

export type Order =
  | {
      readonly verb: 'add';
      readonly list: string;
      readonly names: string;
      readonly terms: StudentTerms;
    }
  | { readonly verb: 'terms'; readonly ids: readonly string[]; readonly terms: StudentTerms }
  | { readonly verb: 'renew' | 'remove'; readonly ids: readonly string[] }
  | { readonly verb: 'open' | 'close' };

/** Resolves to the updated roster, or to an error message. */
export async function askRoster(order?: Order): Promise<ClassRoster | string> {
  const headers = { 'Content-Type': 'application/json' };
  const request = order && { method: 'POST', headers, body: JSON.stringify(order) };
  try {
    const answer = await fetch('/class/pupils', request);
    const told = (await answer.json()) as ClassRoster & { readonly error: string };
    return answer.ok ? told : told.error;
  } catch {
    return english`The backend isn’t responding.`;
  }
}

export function linkOf(token: string, origin = location.origin): string {
  return `${origin}/?join=${token}`;
}

export function tableOf(students: readonly ListedStudent[], origin = location.origin): string {
  const rows = students.map(({ name, token, terms }) => [
    name,
    linkOf(token, origin),
    localTime(terms.until),
  ]);
  return writeCsv([['name', 'link', 'ends'], ...rows]);
}

/** "2026-03-01 14:30", in the browser's time zone. */
export function localTime(ms: number): string {
  const there = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  return there.toISOString().slice(0, 16).replace('T', ' ');
}

export function minutes(ms: number): string {
  const all = Math.round(ms / 60_000);
  if (all < 60) return t`${all} min`;
  const hours = Math.floor(all / 60);
  const rest = all % 60;
  return rest === 0 ? t`${hours} h` : t`${hours} h ${rest} min`;
}

export function termsInWords({ terms, usedMs }: ListedStudent, now = Date.now()): string {
  const { until, machines, diskBytes, timeMs } = terms;
  return [
    until > now ? t`expires ${localTime(until)}` : t`expired ${localTime(until)}`,
    timeMs === undefined
      ? t`${minutes(usedMs)} used`
      : t`${minutes(usedMs)} of ${minutes(timeMs)} used`,
    ...(machines === undefined
      ? []
      : [plural(machines, form`${machines} node`, form`${machines} nodes`)]),
    ...(diskBytes === undefined ? [] : [`${formatNumber(Number((diskBytes / GB).toFixed(1)))} GB`]),
  ].join(' · ');
}
