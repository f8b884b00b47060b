/** RESP, the protocol of redis: requests taken apart, replies put together. One character a byte. */

import { Nesting } from '../../../lib/base/index.ts';
import { NO_LIST, failure, status, type Reply } from './replies.ts';

/** What redis takes at most, and what it says of anything else before it hangs up. */
const WORDS_MAX = 1024 * 1024;
const BULK_MAX = 512 * 1024 * 1024;
const INLINE_MAX = 64 * 1024;

export interface Parsed {
  readonly words: readonly string[];
  readonly length: number;
  readonly fault?: string;
}

const fault = (text: string): Parsed => ({
  words: [],
  length: 0,
  fault: `-ERR Protocol error: ${text}\r\n`,
});

/** A number as a line has it, if it is one of those that may stand there. */
function lengthIn(text: string, most: number): number | undefined {
  const value = /^-?\d{1,12}$/.test(text) ? Number(text) : NaN;
  return value <= most ? value : undefined;
}

/** An array of bulk strings, or an inline command; undefined while it is not complete. */
export function parseCommand(text: string): Parsed | undefined {
  if (!text.startsWith('*')) {
    const end = text.indexOf('\n');
    if (end < 0) return text.length > INLINE_MAX ? fault('too big inline request') : undefined;
    const words = text.slice(0, end).trim().split(/\s+/);
    return { words: words.filter((word) => word !== ''), length: end + 1 };
  }
  let at = text.indexOf('\r\n');
  if (at < 0) return text.length > INLINE_MAX ? fault('too big mbulk count string') : undefined;
  const count = lengthIn(text.slice(1, at), WORDS_MAX);
  if (count === undefined) return fault('invalid multibulk length');
  at += 2;
  const words: string[] = [];
  for (let i = 0; i < count; i++) {
    if (at < text.length && text[at] !== '$') return fault(`expected '$', got '${text[at]}'`);
    const end = text.indexOf('\r\n', at);
    if (end < 0) return undefined;
    const size = lengthIn(text.slice(at + 1, end), BULK_MAX);
    if (size === undefined || size < 0) return fault('invalid bulk length');
    if (text.length < end + 2 + size + 2) return undefined;
    words.push(text.slice(end + 2, end + 2 + size));
    at = end + 2 + size + 2;
  }
  return { words, length: at };
}

/** A command as clients send it. */
export const requestOf = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** Lists in lists, as the client's library takes them. */
const DEPTH_MAX = 9;
export class TooDeep extends Error {}

/** The answer that stands at that place; undefined while it is not complete. */
export function readReply(
  text: string,
  at = 0,
  nesting = new Nesting(DEPTH_MAX, () => new TooDeep()),
): { readonly reply: Reply; readonly end: number } | undefined {
  const stop = text.indexOf('\r\n', at);
  if (stop < 0) return undefined;
  const body = text.slice(at + 1, stop);
  const end = stop + 2;
  const sign = text[at];
  if (sign === '+') return { reply: status(body), end };
  if (sign === '-') return { reply: failure(body), end };
  if (sign === ':') return { reply: Number(body), end };
  const size = Number(body);
  if (sign === '$') {
    if (size < 0) return { reply: null, end };
    const last = end + size;
    return text.length < last + 2 ? undefined : { reply: text.slice(end, last), end: last + 2 };
  }
  if (size < 0) return { reply: NO_LIST, end };
  const items: Reply[] = [];
  let next = end;
  while (items.length < size) {
    const item = nesting.within(() => readReply(text, next, nesting));
    if (!item) return undefined;
    items.push(item.reply);
    next = item.end;
  }
  return { reply: items, end: next };
}
