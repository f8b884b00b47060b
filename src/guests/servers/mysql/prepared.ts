/**
 * Statements that are prepared and then carried out with values: each `?` gets one. Their rows come as numbers
 * and times in bytes, not as text.
 *
 * Knowingly different: what columns a statement will have is only told with its rows.
 */
import { writeFloat32, writeFloat64 } from '../../../lib/base/index.ts';
import { readLexeme } from '../sql/lexer.ts';
import { unpacked } from '../socket-server.ts';
import { Fields, int, packet, string, takePacket } from './packets.ts';
import { columnEnd, columnText, TYPE, typeOf } from './protocol.ts';

export interface Prepared {
  readonly text: string;
  /** Kinds of its values, which a client may leave out the next time. */
  readonly types: readonly number[];
}

/** Where the marks are, outside of texts and comments. */
function placesIn(text: string): readonly number[] {
  const places: number[] = [];
  for (let at = 0; at < text.length;) {
    const { end } = readLexeme(text, at, 'mysql');
    if (text.slice(at, end).trim() === '?') places.push(end - 1);
    at = end;
  }
  return places;
}

export function preparedReply(id: number, text: string): string {
  const count = placesIn(text).length;
  const columns = Array.from({ length: count }, () => columnText('?', 'text', false));
  return (
    packet(`\0${int(id, 4)}${int(0, 2)}${int(count, 2)}\0${int(0, 2)}`) +
    columns.join('') +
    (count > 0 ? columnEnd() : '')
  );
}

const UNSIGNED = 0x8000;

/** A value as SQL writes it. */
function literal(fields: Fields, given: number): string {
  const type = given & 255;
  const size = SIZES[type];
  if (size !== undefined) {
    const bytes = fields.bytes(size);
    const digits = [...bytes]
      .toReversed()
      .map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'));
    const value = BigInt(`0x${digits.join('')}`);
    return String(given >= UNSIGNED ? value : BigInt.asIntN(8 * size, value));
  }
  if (type === TYPE.float || type === TYPE.double) {
    const bytes = fields.bytes(type === TYPE.float ? 4 : 8);
    const view = new DataView(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)).buffer);
    return String(type === TYPE.float ? view.getFloat32(0, true) : view.getFloat64(0, true));
  }
  if ([TYPE.timestamp, TYPE.date, TYPE.datetime].includes(type)) return `'${moment(fields)}'`;
  if (type === TYPE.time) return `'${duration(fields)}'`;
  const text = unpacked(fields.string() ?? '');
  return `'${text.replace(/[\\']/g, (mark) => `\\${mark}`)}'`;
}

const SIZES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const two = (value: number) => String(value).padStart(2, '0');

function moment(fields: Fields): string {
  const part = new Fields(fields.string() ?? '');
  if (part.isOver) return '0000-00-00 00:00:00';
  const date = `${String(part.int(2)).padStart(4, '0')}-${two(part.int(1))}-${two(part.int(1))}`;
  if (part.isOver) return date;
  const time = `${two(part.int(1))}:${two(part.int(1))}:${two(part.int(1))}`;
  return `${date} ${time}${part.isOver ? '' : `.${String(part.int(4)).padStart(6, '0')}`}`;
}

function duration(fields: Fields): string {
  const part = new Fields(fields.string() ?? '');
  if (part.isOver) return '00:00:00';
  const sign = part.int(1) === 1 ? '-' : '';
  const hours = part.int(4) * 24 + part.int(1);
  return `${sign}${two(hours)}:${two(part.int(1))}:${two(part.int(1))}`;
}

/** The text with its values, and what kinds they were. Undefined if there are too few. */
export function filled({ text, types: before }: Prepared, body: string): Prepared {
  const places = placesIn(text);
  const fields = new Fields(body, 10);
  if (places.length === 0) return { text, types: before };
  const nulls = fields.bytes(Math.ceil(places.length / 8));
  const isTold = fields.int(1) === 1;
  const types = isTold ? places.map(() => fields.int(2)) : before;
  let made = '';
  let from = 0;
  for (const [i, place] of places.entries()) {
    const isNull = (nulls.charCodeAt(i >> 3) >> (i & 7)) & 1;
    made += text.slice(from, place) + (isNull ? 'NULL' : literal(fields, types[i] ?? TYPE.text));
    from = place + 1;
  }
  return { text: made + text.slice(from), types };
}

/** The same answer with rows in bytes. */
export function inBytes(reply: string): string {
  const first = takePacket(reply);
  if (!first || /^[\0\xff\xfe]/.test(first.body)) return reply;
  const kinds: number[] = [];
  let made = packet(first.body);
  let isBody = false;
  for (let held = first.rest; ;) {
    const taken = takePacket(held);
    if (!taken) return made;
    held = taken.rest;
    const { body } = taken;
    if (body.length < 9 && body.startsWith('\xfe')) {
      isBody = true;
      made += packet(body);
    } else if (!isBody) {
      kinds.push(typeOf(body));
      made += packet(body);
    } else made += packet(rowInBytes(body, kinds));
  }
}

function rowInBytes(body: string, kinds: readonly number[]): string {
  const fields = new Fields(body);
  const nulls = Array.from({ length: Math.ceil((kinds.length + 2) / 8) }, () => 0);
  const values = kinds.map((kind, i) => {
    const value = fields.string();
    if (value === null) nulls[(i + 2) >> 3]! |= 1 << ((i + 2) & 7);
    return value === null ? '' : valueInBytes(value, kind);
  });
  return `\0${String.fromCharCode(...nulls)}${values.join('')}`;
}

function valueInBytes(value: string, kind: number): string {
  const size = SIZES[kind];
  if (size !== undefined) {
    const bits = BigInt.asUintN(8 * size, BigInt(value));
    return Array.from({ length: size }, (_, i) =>
      String.fromCharCode(Number((bits >> BigInt(8 * i)) & 255n)),
    ).join('');
  }
  if (kind === TYPE.double || kind === TYPE.float) {
    const view = new DataView(new ArrayBuffer(kind === TYPE.float ? 4 : 8));
    if (kind === TYPE.float) writeFloat32(view, 0, Number(value), true);
    else writeFloat64(view, 0, Number(value), true);
    return String.fromCharCode(...new Uint8Array(view.buffer));
  }
  const parts = value.match(/\d+/g)?.map(Number) ?? [];
  if (kind === TYPE.time) {
    const [hours = 0, minutes = 0, seconds = 0] = parts;
    const sign = value.startsWith('-') ? 1 : 0;
    const days = Math.floor(hours / 24);
    return string(
      int(sign, 1) + int(days, 4) + [hours % 24, minutes, seconds].map((n) => int(n, 1)).join(''),
    );
  }
  if (![TYPE.timestamp, TYPE.date, TYPE.datetime].includes(kind)) return string(value);
  const [year = 0, month = 0, day = 0, ...clock] = parts;
  const date = int(year, 2) + int(month, 1) + int(day, 1);
  if (clock.length === 0) return string(date);
  const fraction = /\.(\d+)$/.exec(value)?.[1];
  const time = clock
    .slice(0, 3)
    .map((n) => int(n, 1))
    .join('');
  return string(
    date + time + (fraction === undefined ? '' : int(Number(fraction.padEnd(6, '0')), 4)),
  );
}
