/** The messages that drivers exchange with MongoDB: OP_MSG, and OP_QUERY for the first one. */
import { concatBytes, decodeUtf8, encodeUtf8, toHex } from '../../../lib/base/index.ts';
import { bytesOfText, textOfBytes } from '../socket-server.ts';
import { fromHex, int32, readDoc, writeDoc } from './bson.ts';
import { begin, finish, type Begun } from './scram.ts';
import { isDoc, own, withField, wordOf, type Doc, type Value } from './values.ts';
import { passwordsOf } from './store.ts';

const MESSAGE = 2013;
const QUERY = 2004;
const REPLY = 1;
const HEAD = 16;
const NO_ANSWER = 2;

export interface Question {
  readonly id: number;
  readonly isOld: boolean;
  readonly command: Doc;
  readonly database: string;
  /** The client does not wait for an answer. */
  readonly isSilent: boolean;
}

/** Whether a client speaks so: JSON has no zeros. */
export const isWire = (held: string): boolean => held.length >= 4 && held[3] === '\0';

/**
 * The first whole message, and how long it is; undefined while parts are missing, `foreign` for something else.
 */
export function takeQuestion(
  held: string,
): { readonly question: Question; readonly length: number } | 'foreign' | undefined {
  if (held.length < HEAD) return undefined;
  const head = new DataView(bytesOfText(held.slice(0, HEAD)).buffer);
  const [length, id, code] = [0, 4, 12].map((at) => head.getInt32(at, true)) as [
    number,
    number,
    number,
  ];
  if (length < HEAD || (code !== MESSAGE && code !== QUERY)) return 'foreign';
  if (held.length < length) return undefined;
  const bytes = bytesOfText(held.slice(0, length));
  const question = code === MESSAGE ? messageFrom(bytes, id) : queryFrom(bytes, id);
  return { question, length };
}

function messageFrom(bytes: Uint8Array, id: number): Question {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const flags = view.getUint32(HEAD, true);
  const end = bytes.length - (flags & 1 ? 4 : 0);
  let command: Doc = {};
  const lists: [string, Value][] = [];
  for (let at = HEAD + 4; at < end;) {
    if (bytes[at++] === 0) {
      const read = readDoc(bytes, at);
      command = read.doc;
      at = read.end;
      continue;
    }
    // Documents of a list come one behind the other.
    const stop = at + view.getInt32(at, true);
    const zero = bytes.indexOf(0, at + 4);
    const name = decodeUtf8(bytes.subarray(at + 4, zero));
    const docs: Doc[] = [];
    for (at = zero + 1; at < stop;) {
      const read = readDoc(bytes, at);
      docs.push(read.doc);
      at = read.end;
    }
    lists.push([name, docs]);
  }
  for (const [name, docs] of lists) command = withField(command, name, docs);
  const database = wordOf(command['$db'] ?? 'admin');
  return { id, isOld: false, command, database, isSilent: (flags & NO_ANSWER) !== 0 };
}

function queryFrom(bytes: Uint8Array, id: number): Question {
  const zero = bytes.indexOf(0, HEAD + 4);
  const database = decodeUtf8(bytes.subarray(HEAD + 4, zero)).replace(/\..*$/, '');
  const { doc } = readDoc(bytes, zero + 9);
  const inner = doc['$query'];
  return { id, isOld: true, command: isDoc(inner) ? inner : doc, database, isSilent: false };
}

export function answerText({ id, isOld }: Question, doc: Doc, own: number): string {
  const body = isOld
    ? concatBytes([int32(8), new Uint8Array(12), int32(1), writeDoc(doc)])
    : concatBytes([new Uint8Array(5), writeDoc(doc)]);
  const code = isOld ? REPLY : MESSAGE;
  const head = [HEAD + body.length, own, id, code].map(int32);
  return textOfBytes(concatBytes([...head, body]));
}

/** Whom a connection has proved to be. */
export interface WireSession {
  readonly user?: string;
  readonly begun?: Begun;
}

const binary = (text: string): Doc => ({ $binary: { hex: toHex(encodeUtf8(text)), subType: 0 } });
const textIn = (value: Value | undefined) =>
  decodeUtf8(fromHex(String((own(own(value, '$binary'), 'hex') ?? '') as string)));

export const REFUSED: Doc = {
  ok: 0,
  errmsg: 'Authentication failed.',
  code: 18,
  codeName: 'AuthenticationFailed',
};

/** `saslStart` and `saslContinue`. */
export function logIn(
  session: WireSession,
  command: Doc,
  users: Readonly<Record<string, string>>,
  noise: string,
): { readonly session: WireSession; readonly reply: Doc } {
  const message = textIn(command['payload']);
  if (command['saslStart'] !== undefined) {
    const { begun, reply } = begin(message, wordOf(command['mechanism'] ?? ''), noise);
    const answer = { conversationId: 1, done: false, payload: binary(reply), ok: 1 };
    return { session: { begun }, reply: answer };
  }
  const { begun } = session;
  // A last empty message, for drivers that want to hear the end.
  if (!begun)
    return { session, reply: { conversationId: 1, done: true, payload: binary(''), ok: 1 } };
  const [proof] = passwordsOf(users, begun.user).flatMap(
    (each) => finish(begun, message, each) ?? [],
  );
  if (proof === undefined) return { session: {}, reply: REFUSED };
  const answer = { conversationId: 1, done: true, payload: binary(proof), ok: 1 };
  return { session: { user: begun.user }, reply: answer };
}

const cursor = (place: string, docs: Value): Doc => ({
  cursor: { firstBatch: docs, id: { $long: 0 }, ns: place },
  ok: 1,
});

/** Our answers as drivers expect them: lists come by a cursor, which is at its end at once. */
export function forDrivers(command: Doc, database: string, reply: Doc): Doc {
  if (reply['ok'] !== 1) return reply;
  const [name = '', target = ''] = Object.entries(command)[0] ?? [];
  const place = `${database}.${wordOf(target) || '$cmd'}`;
  if (Array.isArray(reply['docs'])) return cursor(place, reply['docs'] as Value);
  switch (name) {
    case 'listIndexes':
      return cursor(place, reply['indexes'] ?? []);
    case 'listCollections': {
      const wanted = own(command['filter'], 'name');
      const names = ((reply['names'] ?? []) as readonly string[]).filter(
        (each) => typeof wanted !== 'string' || each === wanted,
      );
      const about = names.map((each) => ({
        name: each,
        type: 'collection',
        options: {},
        info: {},
      }));
      return cursor(`${database}.$cmd.listCollections`, about);
    }
    case 'update': {
      const { n = 0, nModified = 0, upserted } = reply;
      const made = Array.isArray(upserted) && upserted.length > 0;
      return { n, nModified, ...(made && { upserted: upserted as Value }), ok: 1 };
    }
    case 'insert': {
      const { n = 0, writeErrors } = reply;
      return { n, ...(writeErrors !== undefined && { writeErrors }), ok: 1 };
    }
    case 'findAndModify':
    case 'findandmodify': {
      const { value = null } = reply;
      const isThere = value !== null;
      return { value, lastErrorObject: { n: Number(isThere), updatedExisting: isThere }, ok: 1 };
    }
    case 'createIndexes': {
      const before = Number(reply['numIndexesBefore'] ?? 0);
      const made = ((reply['names'] ?? []) as readonly Value[]).length;
      return { numIndexesBefore: before, numIndexesAfter: before + made, ok: 1 };
    }
    case 'drop':
      return reply['dropped'] === true
        ? { nIndexesWas: 1, ns: place, ok: 1 }
        : { ok: 0, errmsg: 'ns not found', code: 26, codeName: 'NamespaceNotFound' };
    default:
      return reply;
  }
}

/** What a driver has to know of a server. */
export const aboutServer = (now: number, command: Doc): Doc => ({
  helloOk: true,
  isWritablePrimary: true,
  ismaster: true,
  maxBsonObjectSize: 16_777_216,
  maxMessageSizeBytes: 48_000_000,
  maxWriteBatchSize: 100_000,
  localTime: { $date: now },
  logicalSessionTimeoutMinutes: 30,
  connectionId: 1,
  minWireVersion: 0,
  maxWireVersion: 21,
  readOnly: false,
  ...(command['saslSupportedMechs'] !== undefined && {
    saslSupportedMechs: ['SCRAM-SHA-1', 'SCRAM-SHA-256'],
  }),
  ok: 1,
});
