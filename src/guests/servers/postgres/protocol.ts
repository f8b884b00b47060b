/**
 * PostgreSQL's protocol, version 3. Messages are text of one character a byte.
 *
 * Knowingly different: a password is asked for in the clear, not by SCRAM.
 */
import { ARRAY_OIDS, TYPE_OIDS } from '../sql/oids.ts';
import { packed, unpacked } from '../socket-server.ts';

export const PROTOCOL = 196_608;
export const SSL_REQUEST = 80_877_103;

export interface Message {
  readonly type: string;
  readonly body: string;
}

export function int32(value: number): string {
  return [24, 16, 8, 0].map((shift) => String.fromCharCode((value >>> shift) & 255)).join('');
}
export const int16 = (value: number) => int32(value).slice(2);
export function readInt(text: string, at: number, bytes = 4): number {
  let value = 0;
  for (let i = 0; i < bytes; i++) value = value * 256 + (text.charCodeAt(at + i) || 0);
  return bytes === 4 ? value | 0 : value;
}

export function message(type: string, body: string): string {
  return `${type}${int32(body.length + 4)}${body}`;
}

/** What a length may be; anything else is another protocol, and the connection ends. */
const START_MAX = 10_000;
const BODY_MAX = 2 ** 30;
export const NO_PROTOCOL = 'no protocol';

/** The first whole message; a start has no type. */
export function takeMessage(
  text: string,
  isStart = false,
): { readonly message: Message; readonly rest: string } | undefined {
  const head = isStart ? 0 : 1;
  if (text.length < head + 4) return undefined;
  const length = readInt(text, head);
  if (length < (isStart ? 8 : 4) || length > (isStart ? START_MAX : BODY_MAX))
    return { message: { type: NO_PROTOCOL, body: '' }, rest: '' };
  if (text.length < head + length) return undefined;
  const body = text.slice(head + 4, head + length);
  return { message: { type: text.slice(0, head), body }, rest: text.slice(head + length) };
}

/** I: idle, T: in a transaction, E: in one that failed. */
export const ready = (state: string) => message('Z', state);
export const AUTHENTICATED = message('R', int32(0));
export const PASSWORD_WANTED = message('R', int32(3));
export const status = (name: string, value: string) => message('S', `${name}\0${value}\0`);

/** Fields of an error by their letters: S severity, C code, M message, D detail, H hint, P position, W where. */
export type ErrorFields = Readonly<Record<string, string>>;

function fieldsMessage(type: string, fields: ErrorFields): string {
  const body = Object.entries(fields).map(([letter, text]) => `${letter}${packed(text)}\0`);
  return message(type, `${body.join('')}\0`);
}
export const errorMessage = (fields: ErrorFields) => fieldsMessage('E', fields);
export const noticeMessage = (fields: ErrorFields) => fieldsMessage('N', fields);
export function readError(body: string): ErrorFields {
  const fields = body.split('\0').filter((field) => field !== '');
  return Object.fromEntries(fields.map((field) => [field[0]!, unpacked(field.slice(1))]));
}

const NUMBERS = new Set([20, 21, 23, 26, 700, 701, 790, 1700]);
export const isNumberType = (oid: number) => NUMBERS.has(oid);

export function rowDescription(columns: readonly { name: string; type: string }[]): string {
  const fields = columns.map(({ name, type }) => {
    const own = TYPE_OIDS.find(([known]) => type.startsWith(known))?.[1] ?? 25;
    const oid = type.endsWith('[]') ? (ARRAY_OIDS[own] ?? 25) : own;
    return `${packed(name)}\0${int32(0)}${int16(0)}${int32(oid)}${int16(0)}${int32(-1)}${int16(0)}`;
  });
  return message('T', int16(columns.length) + fields.join(''));
}
export function readDescription(body: string): { name: string; oid: number }[] {
  const columns: { name: string; oid: number }[] = [];
  let at = 2;
  for (let i = 0; i < readInt(body, 0, 2); i++) {
    const end = body.indexOf('\0', at);
    columns.push({ name: unpacked(body.slice(at, end)), oid: readInt(body, end + 7) });
    at = end + 19;
  }
  return columns;
}

/** G: rows may come, H: rows follow, as text. */
export const copyResponse = (type: 'G' | 'H', columns: number) =>
  message(type, `\0${int16(columns)}${int16(0).repeat(columns)}`);
export const copyData = (text: string) => message('d', packed(text));

export function dataRow(values: readonly (string | null)[]): string {
  const fields = values.map((value) => {
    if (value === null) return int32(-1);
    const text = packed(value);
    return int32(text.length) + text;
  });
  return message('D', int16(values.length) + fields.join(''));
}
export function readRow(body: string): (string | null)[] {
  const values: (string | null)[] = [];
  let at = 2;
  for (let i = 0; i < readInt(body, 0, 2); i++) {
    const length = readInt(body, at);
    at += 4;
    values.push(length < 0 ? null : unpacked(body.slice(at, at + length)));
    at += Math.max(0, length);
  }
  return values;
}
