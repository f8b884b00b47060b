/** What commands answer, before it is written down in the protocol: scripts look into it. */

export interface Status {
  readonly status: string;
}
export interface Failure {
  readonly error: string;
  readonly isNotSimulated?: true;
}
/** A text is a bulk string; null is none; NO_LIST is a list that is none. */
export type Reply = string | number | null | Status | Failure | typeof NO_LIST | readonly Reply[];

export const NO_LIST = { isNone: true } as const;
export const OK: Status = { status: 'OK' };
export const status = (text: string): Status => ({ status: text });
export const failure = (text: string): Failure => ({ error: text });
/** The error for what the real server would have done. */
export const unsimulated = (text: string): Failure => ({ error: text, isNotSimulated: true });
export const isFailure = (reply: Reply): reply is Failure =>
  typeof reply === 'object' && reply !== null && 'error' in reply;
export const notSimulatedIn = (reply: Reply): string | undefined =>
  isFailure(reply) && reply.isNotSimulated ? reply.error : undefined;

export const WRONG_TYPE = failure(
  'WRONGTYPE Operation against a key holding the wrong kind of value',
);
export const NOT_INTEGER = failure('ERR value is not an integer or out of range');
export const NOT_FLOAT = failure('ERR value is not a valid float');
export const SYNTAX = failure('ERR syntax error');
export const NO_KEY = failure('ERR no such key');
export const OUT_OF_RANGE = failure('ERR index out of range');

/** The protocol's own text, one character a byte. */
export function written(reply: Reply): string {
  if (reply === null) return '$-1\r\n';
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (reply === NO_LIST) return '*-1\r\n';
  if ('status' in reply) return `+${reply.status}\r\n`;
  if ('error' in reply) return `-${reply.error}\r\n`;
  const list = reply as readonly Reply[];
  return `*${list.length}\r\n${list.map(written).join('')}`;
}

/** A whole number of 64 bits; undefined for anything else. */
export function wholeOf(text: string | undefined): number | undefined {
  if (text === undefined || !/^(0|-?[1-9]\d{0,18})$/.test(text)) return undefined;
  const value = Number(text);
  return value >= -(2 ** 63) && value < 2 ** 63 ? value : undefined;
}

/** `1.5`, `-inf`; undefined for what is no number. */
export function floatOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const word = text.toLowerCase().replace(/^([-+]?)inf(inity)?$/, '$1Infinity');
  const value = Number(word);
  return word === '' || /\s/.test(word) || Number.isNaN(value) ? undefined : value;
}

/** As few digits as tell the number from all others. */
export function shownFloat(value: number): string {
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  const text = String(value);
  if (Math.abs(value) < 1e17 && !text.includes('e')) return Object.is(value, -0) ? '-0' : text;
  return value
    .toExponential()
    .replace(/e\+?(-?)(\d)$/, 'e$1$2')
    .replace(/e(\d)/, 'e+$1');
}

/** Without an exponent, as INCRBYFLOAT keeps it. */
export function plainFloat(value: number): string {
  const text = value.toFixed(17).replace(/\.?0+$/, '');
  const short = String(value);
  return short.includes('e') ? text : short;
}
