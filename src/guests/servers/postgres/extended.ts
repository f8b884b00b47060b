/**
 * The extended protocol: a statement is parsed once, gets values for `$1` and its like, and is carried out.
 * Drivers of programs speak so.
 *
 * Knowingly different: values are put into the text as literals; results come as text only, and all rows at once.
 */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { without, withEntry } from '../sql/database.ts';
import { readLexeme } from '../sql/lexer.ts';
import { unpacked } from '../socket-server.ts';
import {
  errorMessage,
  int16,
  int32,
  message,
  readInt,
  ready,
  takeMessage,
  type ErrorFields,
} from './protocol.ts';
import { query, stateOf, type Done } from './query.ts';
import type { Portal, Session, World } from './session.ts';

/** Messages of the extended protocol, and a flush, which says nothing here. */
export const EXTENDED = /^[PBDECSH]$/;

const BYTEA = 17;
const INTEGERS = new Set([20, 21, 23, 26]);

/** Reads a message's fields one after the other. */
class Fields {
  private readonly body: string;
  private at = 0;
  constructor(body: string) {
    this.body = body;
  }

  text(): string {
    const end = this.body.indexOf('\0', this.at);
    const found = this.body.slice(this.at, end < 0 ? undefined : end);
    this.at = end < 0 ? this.body.length : end + 1;
    return unpacked(found);
  }

  int(bytes: number): number {
    const value = readInt(this.body, this.at, bytes);
    this.at += bytes;
    return value;
  }

  ints(bytes: number): readonly number[] {
    return Array.from({ length: this.int(2) }, () => this.int(bytes));
  }

  /** One character a byte; undefined for NULL. */
  value(): string | undefined {
    const length = this.int(4);
    if (length < 0) return undefined;
    this.at += length;
    return this.body.slice(this.at - length, this.at);
  }
}

/** A value as SQL writes it. */
function literal(value: string | undefined, isBinary: boolean, type: number): string {
  if (value === undefined) return 'NULL';
  if (isBinary && INTEGERS.has(type)) {
    const bytes = BigInt(`0x${hexOf(value) || '0'}`);
    return String(BigInt.asIntN(8 * value.length, bytes));
  }
  if (isBinary && type === 16) return value === '\x01' ? 'true' : 'false';
  if (isBinary && (type === 0 || type === BYTEA)) return `'\\x${hexOf(value)}'::bytea`;
  return `'${unpacked(value).replaceAll("'", "''")}'`;
}

const hexOf = (bytes: string) =>
  [...bytes].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');

/** The places of `$1` and its like, outside of texts and comments. */
function placesIn(text: string): readonly { at: number; end: number; number: number }[] {
  const places: { at: number; end: number; number: number }[] = [];
  for (let at = 0; at < text.length;) {
    const { end } = readLexeme(text, at, 'postgres');
    const word = text.slice(at, end).trimStart();
    if (/^\$\d+$/.test(word))
      places.push({ at: end - word.length, end, number: Number(word.slice(1)) });
    at = end;
  }
  return places;
}

function filled(text: string, values: readonly string[]): string {
  let made = '';
  let from = 0;
  for (const { at, end, number } of placesIn(text)) {
    made += text.slice(from, at) + (values[number - 1] ?? 'NULL');
    from = end;
  }
  return made + text.slice(from);
}

/** Parts of a reply to a simple query: what the rows are like, all else, and how the session stands. */
function partsOf(reply: string): { head: string; rest: string; isFailed: boolean } {
  let head = '';
  let rest = '';
  let isFailed = false;
  for (let held = reply; ;) {
    const taken = takeMessage(held);
    if (!taken) return { head, rest, isFailed };
    const whole = held.slice(0, held.length - taken.rest.length);
    held = taken.rest;
    const { type } = taken.message;
    if (type === 'T') head = whole;
    else if (type !== 'Z') rest += whole;
    isFailed ||= type === 'E';
  }
}

const refused = (world: World, session: Session, code: string, text: string): Done => {
  const fields: ErrorFields = { S: 'ERROR', V: 'ERROR', C: code, M: text };
  return { world, session: { ...session, skips: true }, reply: errorMessage(fields) };
};

const said = (world: World, session: Session, reply: string): Done => ({ world, session, reply });

export function* extended(
  world: World,
  session: Session,
  { type, body }: { readonly type: string; readonly body: string },
): Sys<Done> {
  if (type === 'S')
    return said(world, { ...session, skips: false, portals: {} }, ready(stateOf(session)));
  // After a failure nothing counts up to the next synchronisation.
  if (session.skips === true || type === 'H') return said(world, session, '');
  const fields = new Fields(body);
  if (type === 'P') return parsed(world, session, fields);
  if (type === 'B') return yield* bound(world, session, fields);
  if (type === 'C') {
    const what = fields.int(1);
    const name = fields.text();
    const next =
      what === 83
        ? { ...session, parsed: without(session.parsed, name) }
        : { ...session, portals: without(session.portals, name) };
    return said(world, next, message('3', ''));
  }
  if (type === 'D') {
    const what = fields.int(1);
    const name = fields.text();
    return what === 83
      ? yield* describedStatement(world, session, name)
      : yield* portalStep(world, session, name, true);
  }
  return yield* portalStep(world, session, fields.text(), false);
}

function parsed(world: World, session: Session, fields: Fields): Done {
  const name = fields.text();
  const text = fields.text();
  const types = fields.ints(4);
  if (name !== '' && Object.hasOwn(session.parsed, name))
    return refused(world, session, '42P05', `prepared statement "${name}" already exists`);
  const next = { ...session, parsed: withEntry(session.parsed, name, { text, types }) };
  return said(world, next, message('1', ''));
}

function* bound(world: World, session: Session, fields: Fields): Sys<Done> {
  const portal = fields.text();
  const name = fields.text();
  const statement = Object.hasOwn(session.parsed, name) ? session.parsed[name]! : undefined;
  if (!statement)
    return refused(world, session, '26000', `prepared statement "${name}" does not exist`);
  const formats = fields.ints(2);
  const values = Array.from({ length: fields.int(2) }, (_, i) => {
    const format = formats.length === 1 ? formats[0]! : (formats[i] ?? 0);
    return literal(fields.value(), format === 1, statement.types[i] ?? 0);
  });
  if (fields.ints(2).includes(1)) {
    const text = 'not simulated: results in binary format';
    yield* sys.recordNotSimulated(text);
    return refused(world, session, '0A000', text);
  }
  const own: Portal = { text: filled(statement.text, values) };
  const next = { ...session, portals: withEntry(session.portals, portal, own) };
  return said(world, next, message('2', ''));
}

/** What its rows would be like: it is carried out without values, and nothing of that stays. */
function* describedStatement(world: World, session: Session, name: string): Sys<Done> {
  const statement = Object.hasOwn(session.parsed, name) ? session.parsed[name]! : undefined;
  if (!statement)
    return refused(world, session, '26000', `prepared statement "${name}" does not exist`);
  const count = Math.max(0, ...placesIn(statement.text).map(({ number }) => number));
  const types = Array.from({ length: count }, (_, i) => int32(statement.types[i] || 25));
  const isQuery = /^\s*(select|with|values|table|show)\b|\breturning\b/i.test(statement.text);
  const tried = isQuery ? yield* query(world, session, filled(statement.text, [])) : undefined;
  const { head } = partsOf(tried?.reply ?? '');
  const reply = message('t', int16(count) + types.join('')) + (head || message('n', ''));
  return said(world, session, reply);
}

/** A portal is carried out when it is first asked about; its rows wait until they are asked for. */
function* portalStep(
  world: World,
  session: Session,
  name: string,
  isDescription: boolean,
): Sys<Done> {
  const portal = Object.hasOwn(session.portals, name) ? session.portals[name]! : undefined;
  if (!portal) return refused(world, session, '34000', `portal "${name}" does not exist`);
  if (portal.rows !== undefined) {
    const next = { ...session, portals: without(session.portals, name) };
    return said(world, next, portal.rows);
  }
  const done = yield* query(world, session, portal.text);
  if (done.isWaiting === true) return done;
  const { head, rest, isFailed } = partsOf(done.reply);
  if (isFailed) return said(done.world, { ...done.session, skips: true }, rest);
  if (!isDescription) return said(done.world, done.session, rest);
  const kept = withEntry(done.session.portals, name, { ...portal, rows: rest });
  return said(done.world, { ...done.session, portals: kept }, head || message('n', ''));
}
