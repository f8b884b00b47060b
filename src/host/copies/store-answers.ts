/**
 * The requests of a store's API as `chaos traffic send` arguments, and the meaning of the answers.
 * Untranslated: HTTP and chaos commands.
 */
import {
  filledIn,
  type RequestTemplate,
  type SingleRequest,
  type StoreApi,
} from '../../api/index.ts';

const REDIRECTS = [301, 302, 307, 308];
const MISDIRECTED = 421;
const ROLE = /leader|primary|master|follower/i;

/** `chaos` splits words at spaces, and at signs that have these characters. */
const oneWord = (text: string) => text.replace(/[\s|>]/g, encodeURIComponent);

function typeOf(body: string): string | undefined {
  if (/^(\{\s*"|\[|")/.test(body)) return 'application/json';
  return /^\w+=/.test(body) ? 'application/x-www-form-urlencoded' : undefined;
}

/** The words from METHOD on. */
export function requestWords(
  api: StoreApi,
  { method, path, body }: RequestTemplate,
  key: string,
  value: string | undefined,
): string {
  const start = `${method} ${oneWord(filledIn(path, key, value))}`;
  const text = filledIn(body, key, value);
  const type = api.contentType ?? typeOf(text);
  if (text === '' || (!type && oneWord(text) === text)) return `${start} ${text}`.trim();
  const encoded = oneWord(text.replaceAll('%', '%25'));
  return `${start} ${encoded} ${(type ?? 'text/plain').replace(/\s/g, '')}`;
}

const isOk = ({ status = 0 }: SingleRequest) => status >= 200 && status < 300;

function matches(pattern: string, { status, answer = '' }: SingleRequest): boolean {
  if (status === undefined) return false;
  return /^\d{3}$/.test(pattern)
    ? status === Number(pattern)
    : answer.toLowerCase().includes(pattern.toLowerCase());
}

export const isRedirect = ({ status = 0, location }: SingleRequest): boolean =>
  REDIRECTS.includes(status) && location !== undefined;

/** Whether a replica sends the client elsewhere: by a redirect, or because it isn't the leader. */
export function isReferral({ notLeader }: StoreApi, sent: SingleRequest): boolean {
  if (isRedirect(sent)) return true;
  if (notLeader !== undefined) return matches(notLeader, sent);
  const { status = 0, answer = '' } = sent;
  return status === MISDIRECTED || (status >= 300 && status !== 404 && ROLE.test(answer));
}

/** Undefined if the answer isn't JSON, or null if it lacks the field. */
function fieldIn(answer: string, field: string): unknown {
  try {
    const names = field.split('.').filter(Boolean);
    const step = (at: unknown, name: string) =>
      at instanceof Object && Object.hasOwn(at, name) ? Reflect.get(at, name) : null;
    return names.reduce<unknown>(step, JSON.parse(answer));
  } catch {
    return undefined;
  }
}

const UNAVAILABLE = [502, 503, 504];
const NO_ANSWER = { isAnswered: false, value: undefined };
const ABSENT = { isAnswered: true, value: undefined };

export function readOutcome(api: StoreApi, sent: SingleRequest) {
  const { field, absent } = api;
  // An outage's text can resemble that of an absent key, as "leader not found" does.
  const isOutage = UNAVAILABLE.includes(sent.status ?? 0) && String(absent) !== String(sent.status);
  if (isOutage || isReferral(api, sent)) return NO_ANSWER;
  if (absent !== 'empty' && matches(absent, sent)) return ABSENT;
  if (!isOk(sent)) return NO_ANSWER;
  const text = sent.answer?.trim() ?? '';
  const found = field === undefined || text === '' ? text : fieldIn(text, field);
  if (absent === 'empty' && (found === '' || found === null)) return ABSENT;
  if (found === undefined || found === null) return NO_ANSWER;
  return { isAnswered: true, value: typeof found === 'string' ? found : JSON.stringify(found) };
}

export const isAcknowledged = (api: StoreApi, sent: SingleRequest): boolean =>
  isOk(sent) && !isReferral(api, sent);
