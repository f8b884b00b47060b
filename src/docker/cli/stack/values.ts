/** Values that a stack file can write in several forms, such as a list or a mapping. */
import { splitCommand } from '../values/words.ts';
import { isDict } from './document.ts';

/** Converts a mapping or a KEY=VALUE list to a mapping, with null for missing values. */
export function pairs(value: unknown): Record<string, string | null> {
  const out: Record<string, string | null> = {};
  if (Array.isArray(value)) {
    for (const item of value as unknown[]) {
      const text = String(item);
      const mark = text.indexOf('=');
      if (mark < 0) out[text] = null;
      else out[text.slice(0, mark)] = text.slice(mark + 1);
    }
  } else if (isDict(value)) {
    for (const [key, item] of Object.entries(value))
      out[key] = item === null || item === undefined ? null : scalar(item);
  }
  return out;
}

/** Converts labels, given as a mapping or a `KEY=VALUE` list, to an object. A missing value becomes ''. */
export function labelsOf(value: unknown): Record<string, string> {
  const out: Record<string, string> = {};
  for (const [key, item] of Object.entries(pairs(value))) out[key] = item ?? '';
  return out;
}

function scalar(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function strings(value: unknown): string[] {
  if (Array.isArray(value)) return (value as unknown[]).map(scalar);
  return value === undefined || value === null ? [] : [scalar(value)];
}

/** Splits a command string as a shell would (google/shlex). */
export function words(value: unknown): string[] {
  if (typeof value !== 'string') return strings(value);
  const split = splitCommand(value);
  return typeof split === 'string' ? [] : [...split];
}

/** Converts `extra_hosts` to a list of `HOST:ADDRESS`. A host can have several addresses. */
export function hostsOf(value: unknown): string[] {
  const all = isDict(value)
    ? Object.entries(pairs(value))
        .flatMap(([host, own]) => (own === null ? [] : `${host}:${own}`))
        .sort()
    : strings(value).map((item) => item.replace('=', ':'));
  return all.filter((item) => item.includes(':')).map((item) => item.replace(/:\[(.+)\]$/, ':$1'));
}
