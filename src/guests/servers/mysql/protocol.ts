/** What a server of MySQL answers, and how a client reads it. One character a byte. */
import { packed, unpacked } from '../socket-server.ts';
import type { ResultColumn } from '../sql/scope.ts';
import { counted, Fields, int, packet, readInt, string, takePacket } from './packets.ts';

export const QUIT = '\x01';
export const USE = '\x02';
export const QUERY = '\x03';
export const SHUTDOWN = '\x08';
export const STATISTICS = '\x09';
export const PING = '\x0e';
export const PREPARE = '\x16';
export const EXECUTE = '\x17';
export const CLOSE = '\x19';
export const RESET = '\x1a';
export const SET_OPTION = '\x1b';
export const RESET_CONNECTION = '\x1f';

const OK = '\x00';
const ERROR = '\xff';
/** No warnings; the session commits each statement. */
const STATUS = int(2, 2) + int(0, 2);
const END = `\xfe${int(0, 2)}${int(2, 2)}`;
export const columnEnd = () => packet(END);

/** How the protocol calls the types of columns. */
export const TYPE = {
  tiny: 1,
  short: 2,
  long: 3,
  float: 4,
  double: 5,
  timestamp: 7,
  longlong: 8,
  date: 10,
  time: 11,
  datetime: 12,
  year: 13,
  json: 245,
  decimal: 246,
  blob: 252,
  text: 253,
  char: 254,
};
const KINDS: readonly (readonly [name: RegExp, type: number])[] = [
  [/^(boolean|tinyint)/, TYPE.tiny],
  [/^smallint/, TYPE.short],
  [/^(bigint|oid)/, TYPE.longlong],
  [/^(int|mediumint|serial)/, TYPE.long],
  [/^(numeric|decimal)/, TYPE.decimal],
  [/^double/, TYPE.double],
  [/^(real|float)/, TYPE.float],
  [/^timestamp/, TYPE.datetime],
  [/^datetime/, TYPE.datetime],
  [/^date/, TYPE.date],
  [/^time/, TYPE.time],
  [/^year/, TYPE.year],
  [/^json/, TYPE.json],
  [/^(bytea|.*blob|.*binary)/, TYPE.blob],
];
/** The other way round, for who only wants to know what a number is. */
const NAMES: Readonly<Record<number, string>> = {
  1: 'smallint',
  2: 'smallint',
  3: 'integer',
  4: 'real',
  5: 'double precision',
  8: 'bigint',
  246: 'numeric',
  13: 'integer',
};
const TEXTS = new Set([TYPE.text, TYPE.char, TYPE.json]);
const NOT_NULL = 1;
const BINARY = 63;
const UTF8 = 45;

export function columnText(name: string, type: string, isRequired: boolean): string {
  const kind = KINDS.find(([pattern]) => pattern.test(type))?.[1] ?? TYPE.text;
  const letters = TEXTS.has(kind) ? UTF8 : BINARY;
  const own = string(packed(name));
  return packet(
    `${string('def')}${'\0'.repeat(3)}${own}${own}\x0c${int(letters, 2)}${int(1024, 4)}` +
      `${int(kind, 1)}${int(isRequired ? NOT_NULL : 0, 2)}\0\0\0`,
  );
}

function readColumn(body: string): { name: string; kind: number; flags: number } {
  const fields = new Fields(body);
  for (let i = 0; i < 4; i++) fields.string();
  const name = unpacked(fields.string() ?? '');
  fields.string();
  fields.bytes(7);
  return { name, kind: fields.int(1), flags: fields.int(2) };
}
export const typeOf = (body: string): number => readColumn(body).kind;

export const done = (changed: number, note = '', id = 0) =>
  packet(OK + counted(changed) + counted(id) + STATUS + packed(note));

export interface Failure {
  readonly code: number;
  readonly state: string;
  readonly text: string;
}
export const failure = ({ code, state, text }: Failure) =>
  packet(`${ERROR}${int(code, 2)}#${state}${packed(text)}`);

export function resultSet(
  columns: readonly ResultColumn[],
  rows: readonly (readonly (string | null)[])[],
): string {
  const head = columns.map(({ name, type, isRequired }) =>
    columnText(name, type, isRequired === true),
  );
  const lines = rows.map((row) =>
    packet(row.map((value) => (value === null ? '\xfb' : string(packed(value)))).join('')),
  );
  return (
    packet(counted(columns.length)) + head.join('') + packet(END) + lines.join('') + packet(END)
  );
}

export type Reply =
  | { readonly kind: 'done'; readonly changed: number; readonly note: string }
  | ({ readonly kind: 'error' } & Failure)
  | {
      readonly kind: 'rows';
      readonly columns: readonly ResultColumn[];
      readonly rows: readonly (readonly (string | null)[])[];
    };

/** A whole reply of the server; undefined while parts of it are missing. */
export function takeReply(text: string): Reply | undefined {
  const first = takePacket(text);
  if (!first) return undefined;
  const { body } = first;
  if (body.startsWith(OK)) {
    const fields = new Fields(body, 1);
    const changed = fields.counted() ?? 0;
    fields.counted();
    return { kind: 'done', changed, note: unpacked(body.slice(fields.at + 4)) };
  }
  if (body.startsWith(ERROR))
    return {
      kind: 'error',
      code: readInt(body, 1, 2),
      state: body.slice(4, 9),
      text: unpacked(body.slice(9)),
    };
  const lists: string[][] = [[]];
  let { rest } = first;
  while (lists.length < 3) {
    const next = takePacket(rest);
    if (!next) return undefined;
    ({ rest } = next);
    if (next.body.startsWith('\xfe') && next.body.length < 9) lists.push([]);
    else lists.at(-1)!.push(next.body);
  }
  const columns = lists[0]!.map(readColumn).map(({ name, kind, flags }) => ({
    name,
    type: NAMES[kind] ?? 'text',
    isRequired: (flags & NOT_NULL) !== 0,
  }));
  return { kind: 'rows', columns, rows: lists[1]!.map(strings) };
}

function strings(body: string): (string | null)[] {
  const values: (string | null)[] = [];
  for (const fields = new Fields(body); !fields.isOver;) {
    const value = fields.string();
    values.push(value === null ? null : unpacked(value));
  }
  return values;
}
