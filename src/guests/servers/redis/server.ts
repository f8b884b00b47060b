/** redis-server: its log, its clients, and when it writes its files. */
import type { LoginFailure } from '../../../api/index.ts';
import { MONTH_NAMES } from '../../../lib/base/index.ts';
import {
  SysError,
  errnoText,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { catchSignals } from '../http-server.ts';
import {
  converse,
  listenOn,
  type Job,
  type Client,
  type SocketServer,
  type Turn,
} from '../socket-server.ts';
import { Dict } from './dict.ts';
import { holdMemory, systemMemory } from './memory.ts';
import { NO_SENTINEL, readOptions, type Options } from './options.ts';
import { EMPTY, keepCommands, load, loadErrors, rewriteLog, saveSnapshot } from './persistence.ts';
import { requestOf, parseCommand } from './protocol.ts';
import { Talk, type Session } from './session.ts';
import { ignoredSettings, settingOf } from './settings.ts';
import type { World } from './work.ts';
import { reportIgnored } from '../ignored-settings.ts';

export function* redisServer(start: ProcessStart): Sys<number> {
  const version = start.env['REDIS_VERSION'] ?? '7.2.3';
  const args = start.argv.slice(1);
  if (args.includes('--version') || args.includes('-v')) {
    const text = `Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=0\n`;
    yield* sys.write(1, text);
    return 0;
  }
  let server = start.resume as SocketServer<World> | undefined;
  if (!server) {
    const isSentinel = start.argv[0]!.endsWith('redis-sentinel') || args.includes('--sentinel');
    const options = isSentinel ? NO_SENTINEL : yield* readOptions(args, version);
    if ('text' in options) {
      if (options === NO_SENTINEL) yield* sys.recordNotSimulated(options.text);
      if (options.text.startsWith('Fatal')) yield* say('C', '#', options.text);
      else yield* sys.write(2, options.text);
      return options === NO_SENTINEL ? 125 : 1;
    }
    if (options.settings.get('daemonize') === 'yes' && start.image === undefined)
      return yield* detach(start);
    const begun = yield* begin(version, options);
    if (typeof begun === 'number') return begun;
    server = begun;
  }
  for (let resumed = start.resume !== undefined; ; resumed = false) {
    let signal: Signal;
    ({ server, signal } = yield* converse<World>(server, answer, resumed, leave, PERIODIC_SAVE));
    if (yield* end(server.world, signal)) return 0;
  }
}

/** The `save` point that is reached first. Without changes there is none, so an idle server sets no timer. */
function nextSavePoint(world: World): { atUs: number; text: string } | undefined {
  const retryAt = world.saveFailed === true ? (world.triedAt ?? 0) + RETRY_MS : 0;
  return [...settingOf(world, 'save').matchAll(/(\d+) (\d+)/g)]
    .filter(([, , changes]) => world.changes >= Number(changes))
    .map(([, seconds, changes]) => ({
      atUs: Math.max(world.savedAt + (Number(seconds) + 1) * 1000, retryAt) * 1000,
      text: `${changes} changes in ${seconds} seconds. Saving...`,
    }))
    .sort((a, b) => a.atUs - b.atUs)[0];
}
const RETRY_MS = 6000;

const PERIODIC_SAVE: Job<World> = {
  dueAtUs: (world) => nextSavePoint(world)?.atUs ?? Infinity,
  *run(world) {
    yield* say('M', '*', nextSavePoint(world)!.text);
    return yield* backgroundSave(world);
  },
};

function* backgroundSave(world: World): Sys<World> {
  yield* say('M', '*', 'Background saving started by pid 20');
  const saved = yield* saveSnapshot(world, (mark, text) => say('C', mark, text, 20));
  if (saved.saveFailed === true) yield* say('M', '#', 'Background saving error');
  else yield* say('M', '*', 'Background saving terminated with success');
  return { ...saved, triedAt: Math.floor((yield* sys.clock()).unixUs / 1000) };
}

/** Time for the server to listen, which the real one takes before it leaves. */
const DETACH_US = 50_000;

/** `daemonize yes`: a copy goes on in the background. A container ends with the first. */
function* detach({ argv, env }: ProcessStart): Sys<number> {
  const nothing = yield* sys.open('/dev/null', { read: true, write: true });
  const fds = [0, 1, 2].map((fd) => [fd, nothing] as const);
  yield* sys.spawn({ program: 'redis-server', image: 'daemon', argv, env, fds, setsid: true });
  yield* sys.sleep(DETACH_US);
  return 0;
}

/** Returns false if the server keeps running, because it can't save its data. */
function* end(world: World, signal: Signal): Sys<boolean> {
  if (world.isEnding === undefined)
    yield* say('M', '*', `Received SIG${signal} scheduling shutdown...`);
  yield* say('M', '*', 'User requested shutdown...');
  if (settingOf(world, 'appendonly') === 'yes')
    yield* say('M', '*', 'Calling fsync() on the AOF file.');
  if (settingOf(world, 'save') !== '' && world.isEnding !== 'unsaved') {
    yield* say('M', '*', 'Saving the final RDB snapshot before exiting.');
    if ((yield* saveSnapshot(world, sayAsServer)).saveFailed === true) {
      yield* say('M', '#', "Error trying to save the DB, can't exit.");
      return false;
    }
  }
  yield* say('M', markOf(world.version), 'Redis is now ready to exit, bye bye...');
  return true;
}

const isNewer = (version: string) => Number(version.split('.').slice(0, 2).join('.')) >= 7.2;
/** What was a warning before 7.2 is a notice since. */
const markOf = (version: string) => (isNewer(version) ? '*' : '#');

function* begin(version: string, options: Options): Sys<SocketServer<World> | number> {
  yield* catchSignals(['TERM', 'INT']);
  const mark = markOf(version);
  const { unixUs } = yield* sys.clock();
  const begunAt = Math.floor(unixUs / 1000);
  const world: World = {
    databases: EMPTY,
    settings: options.settings,
    scripts: Dict.hashed<string>(),
    visitors: [],
    version,
    begunAt,
    savedAt: begunAt,
    changes: 0,
    commands: 0,
    visits: 0,
    seed: begunAt >>> 0,
    systemBytes: yield* systemMemory(),
  };
  yield* say('C', mark, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
  const pid = yield* sys.getpid();
  const build = `bits=64, commit=00000000, modified=0, pid=${pid}, just started`;
  yield* say('C', mark, `Redis version=${version}, ${build}`);
  const hint = 'In order to specify a config file use redis-server /path/to/redis.conf';
  if (options.isPlain)
    yield* say('C', '#', `Warning: no config file specified, using the default config. ${hint}`);
  else yield* say('C', mark, 'Configuration loaded');
  yield* say('M', '*', 'monotonic clock: POSIX clock_gettime');
  const port = Number(settingOf(world, 'port'));
  yield* reportIgnored('redis', ignoredSettings(world));
  const hosts = settingOf(world, 'bind').split(' ');
  const backlog = Number(settingOf(world, 'tcp-backlog'));
  const listener = yield* sys.attempt(listenOn(hosts, port, '*', backlog));
  if (listener instanceof SysError) {
    const place = `${hosts[0]}:${port}: bind: ${errnoText(listener.errno)}`;
    yield* say('M', '#', `Warning: Could not create server TCP listening socket ${place}`);
    return 1;
  }
  const time = Number(settingOf(world, 'tcp-keepalive'));
  if (time > 0) yield* sys.keepalive(listener, { time, intvl: time / 3, probes: 3 });
  yield* say('M', '*', `Running mode=standalone, port=${port}.`);
  yield* say('M', mark, 'Server initialized');
  const errors = yield* loadErrors(world);
  for (const text of errors) yield* say('M', '#', text);
  if (errors.length > 0) return 1;
  const loaded = yield* holdMemory(yield* load(world, sayAsServer));
  yield* say('M', '*', `Ready to accept connections${isNewer(version) ? ' tcp' : ''}`);
  return { listener, clients: [], world: loaded };
}

function* say(role: 'C' | 'M', mark: string, text: string, child?: number): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const pid = child ?? (yield* sys.getpid());
  const at = new Date(Math.floor(unixUs / 1000));
  const iso = at.toISOString();
  const stamp = `${iso.slice(8, 10)} ${MONTH_NAMES[at.getUTCMonth()]!} ${iso.slice(0, 4)} ${iso.slice(11, 23)}`;
  yield* sys.write(1, `${pid}:${role} ${stamp} ${mark} ${text}\n`);
}
const sayAsServer = (mark: string, text: string) => say('M', mark, text);

/** Nobody is told any more what this client wanted to hear. */
function leave(world: World, session: unknown): World {
  const fd = (session as Session | undefined)?.visitor.fd;
  return { ...world, visitors: world.visitors.filter((own) => own.fd !== fd) };
}

function arrived(world: World, client: Client, now: number): readonly [World, Session] {
  const id = world.visits + 1;
  const visitor = {
    fd: client.fd,
    id,
    peer: client.peer,
    name: '',
    index: 0,
    begunAt: now,
    askedAt: now,
    last: 'NULL',
    channels: [],
    patterns: [],
    isMonitor: false,
  };
  const isKnown = settingOf(world, 'requirepass') === '';
  const visitors = [...world.visitors, visitor];
  return [
    { ...world, visits: id, visitors },
    { visitor, isKnown },
  ];
}

const DENIED =
  'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface.';

function* answer(begun: World, client: Client): Sys<Turn<World>> {
  const record = (why: LoginFailure['why']) =>
    sys.evidence({ kind: 'login-refused', why, user: 'default', peer: client.peer });
  const isProtected =
    settingOf(begun, 'protected-mode') === 'yes' && !settingOf(begun, 'requirepass');
  if (isProtected && !/^(127\.|::1$)/.test(client.peer)) {
    yield* record('protected-mode');
    return { world: begun, reply: `-${DENIED}\r\n`, held: '', isOver: true };
  }
  const { unixUs } = yield* sys.clock();
  const now = Math.floor(unixUs / 1000);
  const known = client.session as Session | undefined;
  const [world, session] = known ? [begun, known] : arrived(begun, client, now);
  const talk = new Talk(world, session, now);
  let { held } = client;
  let fault = '';
  while (!talk.isOver && !talk.waiting) {
    const parsed = parseCommand(held);
    if (!parsed) break;
    held = held.slice(parsed.length);
    if (parsed.fault !== undefined) [fault, talk.isOver] = [parsed.fault, true];
    else if (parsed.words.length > 0) talk.hear(parsed.words);
  }
  if (talk.refusal) yield* record(talk.refusal);
  else if (talk.error) yield* sys.evidence({ kind: 'query-refused', message: talk.error });
  if (talk.notSimulated) yield* sys.recordNotSimulated(talk.notSimulated);
  if (talk.waiting) held = requestOf(talk.waiting) + held;
  const appends = (own: World) => settingOf(own, 'appendonly') === 'yes';
  if (appends(talk.world) && !appends(begun)) talk.wish ??= 'rewrite';
  talk.world = yield* holdMemory(talk.world);
  let next = yield* kept(talk);
  if (next.settings !== begun.settings) yield* reportIgnored('redis', ignoredSettings(next));
  if (talk.wish === 'save' && next.saveFailed) {
    // A failed SAVE returns an error, but doesn't block writes as a failed BGSAVE does.
    talk.reply = talk.reply.replace(/\+OK\r\n$/, '-ERR\r\n');
    next = talk.world;
  }
  const { until } = talk.session;
  return {
    world: next,
    reply: talk.reply + fault,
    held,
    session: talk.session,
    isOver: talk.isOver,
    isWaiting: talk.waiting !== undefined,
    others: talk.others,
    ...(until !== undefined && until !== Infinity && { wakeAtUs: until * 1000 }),
  };
}

/** Writes what is to outlive the server. */
function* kept({ world, changes, wish }: Talk): Sys<World> {
  if (changes.length > 0 && settingOf(world, 'appendonly') === 'yes')
    yield* keepCommands(world, changes);
  if (wish === 'rewrite') yield* rewriteLog(world);
  if (wish === 'save-aside') return yield* backgroundSave(world);
  if (wish === 'save') return yield* saveSnapshot(world, sayAsServer);
  if (wish === 'end' || wish === 'end-unsaved') {
    yield* sys.kill(yield* sys.getpid(), 'TERM');
    return { ...world, isEnding: wish === 'end' ? 'saved' : 'unsaved' };
  }
  return world;
}
