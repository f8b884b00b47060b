/**
 * What mongod answers, and where it keeps its data.
 *
 * Drivers speak the real protocol; to the shell here a request and its answer are a line of JSON each.
 */
import { decodeGoJson, recordOf, english } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { packed, textOfBytes, unpacked, type Client, type Turn } from '../socket-server.ts';
import { EMPTY_STORE, carryOut, passwordsOf, type Done, type Scene, type Store } from './store.ts';
import { NOT_IMPLEMENTED, type Doc, type Value } from './values.ts';
import {
  aboutServer,
  answerText,
  forDrivers,
  isWire,
  logIn,
  takeQuestion,
  type WireSession,
} from './wire.ts';

export interface World {
  readonly store: Store;
  readonly version: string;
  /** Without them everybody may do everything. */
  readonly isGuarded: boolean;
  readonly count: number;
}

export const STORE = '/data/db/collections.json';
/** Larger ones are written when the server ends. */
const DOCS_MAX = 2000;

export function* loadStore(env: ProcessStart['env'], isGuarded: boolean): Sys<World> {
  const text = yield* sys.attempt(sys.readText(STORE));
  const kept = text instanceof SysError ? undefined : recordOf(decodeGoJson(text));
  const known = kept?.['databases'] ? (kept as unknown as Store) : undefined;
  const user = env['MONGO_INITDB_ROOT_USERNAME'] ?? '';
  const users = user === '' ? {} : { [`admin.${user}`]: env['MONGO_INITDB_ROOT_PASSWORD'] ?? '' };
  return {
    store: known ?? { ...EMPTY_STORE, users },
    version: env['MONGO_VERSION'] ?? '7.0.3',
    isGuarded,
    count: 0,
  };
}

export function* saveStore({ store }: World): Sys<void> {
  yield* sys.attempt(sys.writeFile(STORE, JSON.stringify(store), 0o600));
}

const isSmall = ({ databases }: Store) =>
  Object.values(databases)
    .flatMap((database) => Object.values(database))
    .reduce((sum, { docs }) => sum + docs.length, 0) <= DOCS_MAX;

const OPEN = /^(ping|hello|isMaster|ismaster|buildInfo|newId|authenticate)$/;

/** With `--auth` but no users, the first user can still be created. */
const isGuarded = (world: World) => world.isGuarded && Object.keys(world.store.users).length > 0;

function refusal(world: World, request: Readonly<Record<string, unknown>>, name: string) {
  const { user, password } = request;
  const isNamed = typeof user === 'string' && user !== '';
  const { users } = world.store;
  if (isNamed && !passwordsOf(users, user).some((each) => each === password))
    return { ok: 0, errmsg: 'Authentication failed.', code: 18, codeName: 'AuthenticationFailed' };
  if (!isGuarded(world) || isNamed || OPEN.test(name)) return undefined;
  const errmsg = `Command ${name} requires authentication`;
  return { ok: 0, errmsg, code: 13, codeName: 'Unauthorized' };
}

function recordRefusal({ store }: World, { peer }: Client, name: unknown): Sys<void> {
  const user = typeof name === 'string' ? name : '';
  const [stored] = passwordsOf(store.users, user);
  const why = user === '' ? 'no-password' : stored === undefined ? 'user' : 'password';
  return sys.evidence({ kind: 'login-refused', why, user, peer, stored });
}

function* perform(store: Store, scene: Scene, command: Doc): Sys<Done> {
  const done = carryOut(store, scene, command);
  const { code, writeErrors } = done.reply;
  // A refused write is part of a reply that says "ok".
  const { errmsg } = (writeErrors as Doc[] | undefined)?.[0] ?? done.reply;
  if (typeof errmsg === 'string') yield* sys.evidence({ kind: 'query-refused', message: errmsg });
  if (code === NOT_IMPLEMENTED) yield* sys.recordNotSimulated(errmsg as string);
  return done;
}

function* noteAuthSource(): Sys<void> {
  yield* sys.notice(
    'mongod',
    english`authSource has no effect. Users log in through any database.`,
  );
}

const HELLO = /^(hello|isMaster|ismaster)$/;
/** What has nothing to do here: there are neither cursors nor sessions that last. */
const IDLE = /^(endSessions|killCursors|killSessions|refreshSessions|logout)$/;

/** The conversation with a program's driver. */
function* drivers(
  begun: World,
  client: Client,
  now: number,
  newId: () => string,
): Sys<Turn<World>> {
  let world = begun;
  let session = (client.session ?? {}) as WireSession;
  let { held } = client;
  let reply = '';
  for (;;) {
    const taken = takeQuestion(held);
    if (taken === 'foreign') return { world, held: '', reply, isOver: true };
    if (!taken) return { world, held, reply, session };
    held = held.slice(taken.length);
    const { question } = taken;
    const { command, database } = question;
    const name = Object.keys(command)[0] ?? '';
    let own: Doc;
    if (HELLO.test(name)) own = aboutServer(now, command);
    else if (IDLE.test(name)) own = { ok: 1 };
    else if (/^sasl(Start|Continue)$/.test(name)) {
      const noise = textOfBytes(yield* sys.random(18)).replace(/[^!-+\--~]/g, (c) =>
        String.fromCharCode(48 + (c.charCodeAt(0) % 10)),
      );
      if (database !== 'admin') yield* noteAuthSource();
      const entered = logIn(session, command, world.store.users, noise);
      if (entered.reply['ok'] === 0) yield* recordRefusal(world, client, session.begun?.user);
      ({ session } = entered);
      own = entered.reply;
    } else if (isGuarded(world) && session.user === undefined && !OPEN.test(name)) {
      const errmsg = `Command ${name} requires authentication`;
      yield* recordRefusal(world, client, '');
      own = { ok: 0, errmsg, code: 13, codeName: 'Unauthorized' };
    } else {
      const scene = { database, now, newId, version: world.version };
      const done = yield* perform(world.store, scene, command);
      const isChanged = done.store !== world.store;
      world = { ...world, store: done.store };
      if (isChanged && isSmall(done.store)) yield* saveStore(world);
      own = forDrivers(command, database, done.reply);
    }
    if (!question.isSilent) reply += answerText(question, own, question.id + 1);
  }
}

const HTTP_NOTE =
  'It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n';
const HTTP_ANSWER = `HTTP/1.0 200 OK\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: ${HTTP_NOTE.length}\r\n\r\n${HTTP_NOTE}`;

export function* answer(begun: World, client: Client): Sys<Turn<World>> {
  let world = begun;
  let { held } = client;
  let reply = '';
  const { unixUs } = yield* sys.clock();
  const now = Math.floor(unixUs / 1000);
  const newId = () => {
    world = { ...world, count: world.count + 1 };
    const second = Math.floor(now / 1000)
      .toString(16)
      .padStart(8, '0');
    return `${second}a1b2c3d4e5${world.count.toString(16).padStart(6, '0')}`;
  };
  if (isWire(held)) {
    const turn = yield* drivers(world, client, now, newId);
    // What was counted meanwhile counts.
    return { ...turn, world: { ...turn.world, count: Math.max(world.count, turn.world.count) } };
  }
  if (held.startsWith('GET ')) return { world, held: '', reply: HTTP_ANSWER, isOver: true };
  for (let end = held.indexOf('\n'); end >= 0; end = held.indexOf('\n')) {
    const line = unpacked(held.slice(0, end));
    held = held.slice(end + 1);
    const request = recordOf(decodeGoJson(line));
    const command = request['command'] as Doc | undefined;
    // Drivers and browsers speak otherwise.
    if (typeof command !== 'object' || command === null)
      return { world, held: '', reply, isOver: true };
    const name = Object.keys(command)[0] ?? '';
    const refused = refusal(world, request, name);
    if (refused) yield* recordRefusal(world, client, request['user']);
    const { source, user } = request;
    const account = typeof source === 'string' && typeof user === 'string' && `${source}.${user}`;
    if (!refused && account && !Object.hasOwn(world.store.users, account)) yield* noteAuthSource();
    const scene = { database: String(request['database']), now, newId, version: world.version };
    if (refused) reply += `${packed(JSON.stringify(refused))}\n`;
    else if (name === 'newId') reply += `${JSON.stringify({ ok: 1, id: newId() })}\n`;
    else if (name === 'authenticate') reply += '{"ok":1}\n';
    else {
      const done = yield* perform(world.store, scene, command);
      const isChanged = done.store !== world.store;
      world = { ...world, store: done.store };
      if (isChanged && isSmall(done.store)) yield* saveStore(world);
      reply += `${packed(JSON.stringify(done.reply satisfies Value))}\n`;
    }
  }
  const isForeign = held !== '' && !held.startsWith('{');
  return { world, held: isForeign ? '' : held, reply, isOver: isForeign };
}
