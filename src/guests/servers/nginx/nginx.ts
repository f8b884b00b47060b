/**
 * nginx as the images run it: a master that reads the configuration and minds signals, and a worker that
 * serves files, answers by itself, or passes requests on to others, with nginx's own headers, error
 * pages and logs. What a configuration asks for beyond that stops it with a word about it.
 */
import { deepFreeze, wordTable, english } from '../../../lib/base/index.ts';
import {
  signalNumber,
  SysError,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
  type WaitStatus,
} from '../../../linux/kernel/index.ts';
import { catchSignals } from '../http-server.ts';
import { checkBlock, ignoredIn } from './directives.ts';
import { readSettings } from './read-settings.ts';
import type { Settings } from './settings.ts';
import { COMMAND_LINE, ConfigFault, parse, readFile, type Directive } from './syntax.ts';
import { ERROR_LOG, errorTime, logLine, openLog, report } from './logs.ts';
import { createPaths, must, touch } from './startup.ts';
import { numberedError } from '../privileges.ts';
import { reportIgnored } from '../ignored-settings.ts';

const CONFIG = '/etc/nginx/nginx.conf';

const USAGE =
  'Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]\n             [-e filename] [-c filename] [-g directives]\n';

/** The program `nginx`. */
export function* nginx(start: ProcessStart): Sys<number> {
  // Letters without a value may stand together: `-tq`.
  const args = start.argv.slice(1).flatMap((arg) =>
    /^-[vVtTq]+$/.test(arg)
      ? arg
          .slice(1)
          .split('')
          .map((letter) => `-${letter}`)
      : arg,
  );
  const version = (start.env['NGINX_VERSION'] ?? '1.25.3').replace(/-.*$/, '');
  if (args.includes('-v') || args.includes('-V')) {
    yield* sys.write(2, `nginx version: nginx/${version}\n`);
    return 0;
  }
  const at = args.findIndex((arg) => arg === '-c');
  const file = at < 0 ? CONFIG : (args[at + 1] ?? CONFIG);
  if (args.includes('-t') || args.includes('-T')) return yield* testConfig(file, args);
  if (args.includes('-s'))
    return yield* signalMaster(args[args.indexOf('-s') + 1] ?? '', file, args);
  if (args.includes('-h') || args.includes('-?')) {
    yield* sys.write(2, `nginx version: nginx/${version}\n${USAGE}`);
    return 0;
  }
  const bad = args.find(
    (arg) => arg.startsWith('-') && !['-g', '-c', '-p', '-e', '-q'].includes(arg),
  );
  if (bad !== undefined) {
    yield* sys.write(2, `nginx: invalid option: "${bad.slice(1)}"\n`);
    return 1;
  }
  return yield* master(start, version, file);
}

function* readConfig(file: string, args: readonly string[]): Sys<Settings> {
  const extra = args.find((_, i) => args[i - 1] === '-g') ?? '';
  const main = [...(yield* parse(COMMAND_LINE, extra)), ...(yield* readFile(file))];
  const absent = checkBlock(main);
  if (absent !== undefined)
    throw new ConfigFault(`not simulated: nginx: the directive "${absent}"`);
  if (!main.some(({ name }) => name === 'events'))
    throw new ConfigFault('no "events" section in configuration');
  yield* reportIgnored('nginx', [...args.filter((arg) => /^-[pe]$/.test(arg)), ...ignoredIn(main)]);
  // Frozen settings are shared by the master, its workers and their checkpoints.
  return deepFreeze(yield* readSettings(main));
}

/** Reads the configuration and creates the files and directories that it names. */
function* loadConfig(file: string, args: readonly string[]): Sys<Settings> {
  const settings = yield* readConfig(file, args);
  yield* createPaths(settings.startup);
  yield* must(`open() "${settings.pidFile}"`, touch(settings.pidFile));
  return settings;
}

/** Runs a startup step. If the step fails, prints the reason and returns an exit code. */
function* orExitCode<T>(step: Sys<T>): Sys<T | number> {
  try {
    return yield* step;
  } catch (error) {
    if (!(error instanceof ConfigFault)) throw error;
    if (error.message.startsWith('not simulated')) {
      yield* sys.sayNotSimulated(`${error.message}\n`);
      return 125;
    }
    yield* report('emerg', error.message);
    if (error.reason) yield* sys.evidence(error.reason);
    return 1;
  }
}

function* checkConfig(file: string, args: readonly string[]): Sys<void> {
  const { pidFile, startup } = yield* readConfig(file, args);
  const say = (text: string) => sys.write(2, args.includes('-q') ? '' : `nginx: ${text}\n`);
  yield* say(`the configuration file ${file} syntax is ok`);
  yield* must(`open() "${pidFile}"`, touch(pidFile));
  yield* createPaths(startup);
  yield* say(`configuration file ${file} test is successful`);
}

function* testConfig(file: string, args: readonly string[]): Sys<number> {
  const code = yield* orExitCode(checkConfig(file, args));
  if (typeof code === 'number') {
    yield* sys.write(2, `nginx: configuration file ${file} test failed\n`);
    return code;
  }
  if (args.includes('-T'))
    for (const path of filesOf(file, yield* readFile(file)))
      yield* sys.write(1, `# configuration file ${path}:\n${yield* sys.readText(path)}\n`);
  return 0;
}

/** The files that directives came from, in the order in which they were read. */
function filesOf(main: string, directives: readonly Directive[]): Set<string> {
  const files = new Set([main]);
  const waiting = directives.toReversed();
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    files.add(next.file);
    for (const inner of next.block?.toReversed() ?? []) waiting.push(inner);
  }
  return files;
}

const SIGNALS = { stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' } as const;

/** `nginx -s reload`. */
function* signalMaster(name: string, file: string, args: readonly string[]): Sys<number> {
  if (!Object.hasOwn(SIGNALS, name)) {
    yield* sys.write(2, `nginx: invalid option: "-s ${name}"\n`);
    return 1;
  }
  const settings = yield* orExitCode(readConfig(file, args));
  if (typeof settings === 'number') return settings;
  const written = yield* sys.attempt(sys.readText(settings.pidFile));
  const pid = written instanceof SysError ? 0 : Number(written);
  const signal = SIGNALS[name as keyof typeof SIGNALS];
  if (pid > 0 && !((yield* sys.attempt(sys.kill(pid, signal))) instanceof SysError)) return 0;
  const why =
    pid > 0
      ? `[alert] kill(${pid}, ${signalNumber(signal)}) failed (3: No such process)`
      : written instanceof SysError
        ? `[error] open() "${settings.pidFile}" failed (${numberedError(written)})`
        : `[error] invalid PID number "${written.trim()}" in "${settings.pidFile}"`;
  yield* sys.write(2, `nginx: ${why}\n`);
  return 1;
}

/** What a master in the background is started with: its sockets, from descriptor 3 on. */
interface Detached {
  readonly listeners: readonly number[];
}

/** As a daemon does: a copy goes on, and whoever started this one sees it end. A container ends with it. */
function* detach(start: ProcessStart, listeners: readonly number[], pidFile: string): Sys<number> {
  const nothing = yield* sys.open('/dev/null', { read: true, write: true });
  // The images lead their logs to the streams that nginx was started with.
  const log = yield* sys.attempt(sys.lstat(ERROR_LOG));
  const keepsStreams = !(log instanceof SysError) && log.type === 'symlink';
  const image: Detached = { listeners: listeners.map((_, i) => 3 + i) };
  const pid = yield* sys.spawn({
    program: 'nginx',
    image,
    argv: start.argv,
    env: start.env,
    setsid: true,
    fds: [
      ...[0, 1, 2].map((fd) => [fd, fd > 0 && keepsStreams ? fd : nothing] as const),
      ...listeners.map((fd, i) => [3 + i, fd] as const),
    ],
  });
  yield* sys.attempt(sys.writeFile(pidFile, `${pid}\n`));
  return 0;
}

interface MasterState {
  /** Undefined after the worker failed to start. */
  readonly worker: number | undefined;
  /** Workers from before a reload, which are finishing their requests. */
  readonly retired: readonly number[];
  readonly isStopping?: boolean;
  readonly listeners: readonly number[];
  readonly ports: readonly number[];
  readonly version: string;
  readonly file: string;
  readonly pidFile: string;
}

function* master(start: ProcessStart, version: string, file: string): Sys<number> {
  let state = start.resume as MasterState | undefined;
  if (!state) {
    const settings = yield* orExitCode(loadConfig(file, start.argv));
    if (typeof settings === 'number') return settings;
    yield* sys.evidence({ kind: 'config-loaded', files: settings.startup.files });
    const detached = start.image as Detached | undefined;
    const listeners = [...(detached?.listeners ?? [])];
    for (const port of detached ? [] : settings.ports) {
      const fd = yield* listenOn(port, settings);
      if (fd === undefined) return 1;
      listeners.push(fd);
    }
    if (settings.isDaemon && !detached) return yield* detach(start, listeners, settings.pidFile);
    yield* catchSignals(['TERM', 'QUIT', 'INT', 'HUP']);
    const errorLog = yield* openLog(settings.startup.errorLog, 2);
    yield* sys.settitle(`nginx: master process ${start.argv.join(' ')}`);
    const worker = yield* startWorker(start, settings, version, listeners);
    if (Number(version.split('.')[1]) >= 21) yield* announce(start, version, errorLog, worker);
    const { ports, pidFile } = settings;
    yield* sys.attempt(sys.writeFile(pidFile, `${yield* sys.getpid()}\n`));
    state = { worker, retired: [], listeners, ports, version, file, pidFile };
  }
  for (let first = start.resume !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(state);
    const wait: Sys<unknown> = workersOf(state).length > 0 ? sys.waitpid(-1) : sys.poll([]);
    const ended = yield* sys.attempt(wait, 'EINTR');
    if (!(ended instanceof SysError)) state = yield* reaped(state, ended as WaitStatus);
    for (const signal of yield* sys.sigpending())
      if (signal !== 'HUP') state = yield* stop(state, signal);
      else if (!state.isStopping) state = yield* reload(start, state);
    if (state.isStopping && workersOf(state).length === 0) break;
  }
  yield* sys.attempt(sys.unlink(state.pidFile));
  return 0;
}

const workersOf = ({ worker, retired }: MasterState) => (worker ? [...retired, worker] : retired);

function* reaped(state: MasterState, { pid, exitCode }: WaitStatus): Sys<MasterState> {
  if (pid !== state.worker)
    return { ...state, retired: state.retired.filter((one) => one !== pid) };
  if (exitCode !== 2) return { ...state, worker: undefined, isStopping: true };
  const text = `worker process ${pid} exited with fatal code 2 and cannot be respawned`;
  yield* logLine(ERROR_LOG, 'alert', text);
  return { ...state, worker: undefined };
}

/** New connections are refused from now on, even while the workers finish their requests. */
function* stop(state: MasterState, signal: Signal): Sys<MasterState> {
  for (const pid of workersOf(state)) yield* sys.kill(pid, signal);
  for (const fd of state.listeners) yield* sys.close(fd);
  return { ...state, listeners: [], isStopping: true };
}

function* listensOn6(port: number): Sys<boolean> {
  const { sockets } = yield* sys.netinfo();
  return sockets.some(({ local }) => local.address === '::' && local.port === port);
}

function* listenOn(port: number, { ports6, backlogs }: Settings): Sys<number | undefined> {
  const address = ports6.includes(port) ? '*' : '0.0.0.0';
  const result = yield* sys.attempt(sys.listen(address, port, 'tcp', backlogs[port] ?? 511));
  if (!(result instanceof SysError)) return result;
  const reason = numberedError(result);
  yield* sys.write(2, `nginx: [emerg] bind() to 0.0.0.0:${port} failed (${reason})\n`);
  return undefined;
}

function* startWorker(
  start: ProcessStart,
  settings: Settings,
  version: string,
  listeners: readonly number[],
): Sys<number> {
  return yield* sys.spawn({
    program: 'nginx-worker',
    image: { settings, version },
    argv: ['nginx: worker process'],
    env: start.env,
    fds: [[0, 0], [1, 1], [2, 2], ...listeners.map((fd, i) => [3 + i, fd] as const)],
  });
}

/** SIGHUP: a new worker with the new configuration; the old one stays where that is bad. */
function* reload(start: ProcessStart, state: MasterState): Sys<MasterState> {
  const settings = yield* orExitCode(loadConfig(state.file, start.argv));
  if (typeof settings === 'number') return state;
  const listeners: number[] = [];
  for (const port of settings.ports) {
    const known = state.ports.indexOf(port);
    if (known >= 0 && settings.ports6.includes(port) !== (yield* listensOn6(port)))
      yield* sys.notice(
        'nginx listen [::]',
        english`A reload neither adds IPv6 to an open port nor removes it. Restart nginx instead.`,
      );
    const fd = known < 0 ? yield* listenOn(port, settings) : state.listeners[known];
    if (fd === undefined) return state;
    listeners.push(fd);
  }
  for (const [i, port] of state.ports.entries())
    if (!settings.ports.includes(port)) yield* sys.close(state.listeners[i]!);
  if (state.worker) yield* sys.kill(state.worker, 'QUIT');
  const worker = yield* startWorker(start, settings, state.version, listeners);
  yield* sys.evidence({ kind: 'config-loaded', files: settings.startup.files });
  return { ...state, worker, retired: workersOf(state), listeners, ports: settings.ports };
}

/** By the release of the package, which names the distribution. */
const COMPILERS: Readonly<Record<string, string>> = wordTable({
  1: '12.2.1 20220924 (Alpine 12.2.1_git20220924-r10)',
  '1~bullseye': '10.2.1 20210110 (Debian 10.2.1-6)',
  '1~buster': '8.3.0 (Debian 8.3.0-6)',
});

/** The startup messages that newer images log at level `notice`. */
function* announce(
  { env }: ProcessStart,
  version: string,
  errorLog: number,
  worker: number,
): Sys<void> {
  const pid = yield* sys.getpid();
  const { unixUs } = yield* sys.clock();
  const { release } = yield* sys.uname();
  const lines = [
    'using the "epoll" event method',
    `nginx/${version}`,
    `built by gcc ${COMPILERS[env['PKG_RELEASE'] ?? ''] ?? '12.2.0 (Debian 12.2.0-14)'} `,
    `OS: Linux ${release}`,
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
    'start worker processes',
    `start worker process ${worker}`,
  ];
  for (const line of lines)
    yield* sys.write(errorLog, `${errorTime(unixUs)} [notice] ${pid}#${pid}: ${line}\n`);
}
