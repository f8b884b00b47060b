/**
 * Apache httpd 2.4 as its image runs it: it reads its configuration, serves, and reads it again when a signal
 * says so. Differs: one process does it all. What a configuration asks for beyond what is simulated
 * stops it with a word about it.
 */
import {
  SysError,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { APACHE_HOOKS, catchSignals, serveOn, type ServerState } from '../http-server.ts';
import { answer } from './answer.ts';
import { nameRemark, openLog, writeRemark } from './logs.ts';
import { serverToken } from './pages.ts';
import { readSettings } from './read-settings.ts';
import type { Settings } from './settings.ts';
import { ConfigFault, ConfigReader } from './syntax.ts';
import { USAGE } from './usage.ts';
import type { Running } from './visit.ts';
import { setUpProcess } from './process-setup.ts';

interface Options {
  readonly version: string;
  /** "httpd", or "apache2" in Debian. */
  readonly name: string;
  /** For whom it was built. */
  readonly system: string;
  readonly pidFile: string;
  readonly prefix: string;
  readonly file: string;
  readonly defines: readonly string[];
  readonly env: ProcessStart['env'];
  /** `-k` */
  readonly order: string | undefined;
  /** Letters of options without a value. */
  readonly flags: string;
  /** Who started it has read the remarks. */
  readonly isDaemon: boolean;
}

/** Answers the letter that httpd does not know. */
function readOptions({ argv, env, image }: ProcessStart): Options | string {
  const values: Record<string, string[]> = {};
  let flags = '';
  for (let at = 1; at < argv.length; at++) {
    const arg = argv[at]!;
    const letter = arg[1] ?? '';
    if (!arg.startsWith('-') || !/^[DfdCcekEvVhlLtTSXM]$/.test(letter)) return letter;
    if (!/^[DfdCcekE]$/.test(letter)) flags += letter;
    else (values[letter] ??= []).push(arg.length > 2 ? arg.slice(2) : (argv[++at] ?? ''));
  }
  const prefix = values['d']?.[0] ?? env['HTTPD_PREFIX'] ?? '/usr/local/apache2';
  const file = values['f']?.[0] ?? 'conf/httpd.conf';
  const isForeground = (argv[0] ?? '').endsWith('httpd-foreground');
  return {
    version: env['HTTPD_VERSION'] ?? '2.4.58',
    prefix,
    env,
    flags,
    name: env['HTTPD_SYSTEM'] === 'Debian' ? 'apache2' : 'httpd',
    system: env['HTTPD_SYSTEM'] ?? 'Unix',
    pidFile: env['HTTPD_PID_FILE'] ?? `${prefix}/logs/httpd.pid`,
    file: file.startsWith('/') ? file : `${prefix}/${file}`,
    defines: [...(values['D'] ?? []), ...(isForeground ? ['FOREGROUND'] : [])],
    order: values['k']?.[0],
    isDaemon: image === DAEMON,
  };
}

/** The program `httpd`, also behind `httpd-foreground`. */
export function* httpd(start: ProcessStart): Sys<number> {
  const options = readOptions(start);
  if (typeof options === 'string') {
    yield* sys.write(2, `httpd: illegal option -- ${options}\n${USAGE}`);
    return 1;
  }
  const { flags, version, system, defines, order } = options;
  if (/[vV]/.test(flags)) {
    yield* sys.write(
      1,
      `Server version: Apache/${version} (${system})\nServer built:   Oct 19 2023\n`,
    );
    return 0;
  }
  if (flags.includes('h')) {
    yield* sys.write(2, USAGE);
    return 1;
  }
  if (flags.includes('l')) {
    yield* sys.write(1, 'Compiled in modules:\n  core.c\n  mod_so.c\n  http_core.c\n');
    return 0;
  }
  if (/[LS]/.test(flags)) {
    yield* sys.sayNotSimulated(`not simulated: httpd -${flags}\n`);
    return 125;
  }
  if (/[tM]/.test(flags)) return yield* test(options);
  if (order !== undefined && order !== 'start') return yield* signalServer(options, order);
  if (!defines.includes('FOREGROUND') && start.image !== DAEMON) {
    if (typeof (yield* load(options)) === 'number') return 1;
    const { argv, env } = start;
    yield* sys.spawn({
      program: 'httpd',
      image: DAEMON,
      argv,
      env,
      fds: [
        [0, 0],
        [1, 1],
        [2, 2],
      ],
    });
    return 0;
  }
  return yield* run(options);
}
const DAEMON = 'daemon';

/** Reads the configuration; answers an exit code where it cannot be used, having said why. */
function* load(options: Options): Sys<Settings | number> {
  const { prefix, defines, env, version, file } = options;
  const reader = new ConfigReader(prefix, defines, env, version);
  try {
    const { settings, warnings } = yield* readSettings(yield* reader.read(file));
    yield* warn(warnings);
    if (settings.main.name === undefined && !options.isDaemon)
      yield* sys.write(2, yield* nameRemark(options.name));
    return settings;
  } catch (error) {
    if (!(error instanceof ConfigFault)) throw error;
    yield* warn(reader.warnings);
    if (error.notSimulated) {
      yield* sys.sayNotSimulated(`${error.notSimulated}\n`);
      return 125;
    }
    yield* sys.write(2, `${error.message.replace(/^httpd:/, `${options.name}:`)}\n`);
    return 1;
  }
}

function* warn(warnings: readonly string[]): Sys<void> {
  for (const text of new Set(warnings)) {
    const module = text.startsWith('AH01574') ? 'so' : 'core';
    if (text.startsWith('AH00112')) yield* sys.write(2, `${text}\n`);
    else yield* writeRemark(2, { module, level: 'warn', text });
  }
}

function* test(options: Options): Sys<number> {
  const settings = yield* load(options);
  if (typeof settings === 'number') return settings;
  if (!options.flags.includes('M')) {
    yield* sys.write(2, 'Syntax OK\n');
    return 0;
  }
  const lines = settings.modules.map(
    (name, i) => ` ${name}_module (${i < 3 ? 'static' : 'shared'})\n`,
  );
  yield* sys.write(1, `Loaded Modules:\n${lines.join('')}`);
  return 0;
}

const ORDERS: Readonly<Record<string, Signal>> = {
  stop: 'TERM',
  restart: 'HUP',
  graceful: 'USR1',
  'graceful-stop': 'WINCH',
};

function* signalServer(options: Options, order: string): Sys<number> {
  const signal = Object.hasOwn(ORDERS, order) ? ORDERS[order] : undefined;
  if (!signal) {
    yield* sys.write(2, USAGE);
    return 1;
  }
  const settings = yield* load(options);
  if (typeof settings === 'number') return settings;
  const text = yield* sys.attempt(sys.readText(settings.pidFile ?? options.pidFile));
  if (text instanceof SysError) {
    yield* sys.write(1, `${options.name} (no pid file) not running\n`);
    return order === 'stop' ? 0 : 1;
  }
  yield* sys.kill(Number(text), signal);
  return 0;
}

/** The program `apachectl`. */
export function* apachectl(start: ProcessStart): Sys<number> {
  const [, word = '', ...rest] = start.argv;
  const args =
    word === 'configtest' ? ['-t'] : /^[a-z]/.test(word) ? ['-k', word] : [word, ...rest];
  return yield* httpd({ ...start, argv: ['httpd', ...args.filter((arg) => arg !== '')] });
}

/** Plain data, kept by the checkpoint; the configuration rides along in it. */
interface State extends ServerState {
  readonly running: Running;
}

interface Kept extends State {
  readonly options: Options;
}

function* run(options: Options): Sys<number> {
  const begun = yield* begin(options, undefined);
  if (typeof begun === 'number') return begun;
  yield* catchSignals(['TERM', 'WINCH', 'INT', 'USR1', 'HUP']);
  const kept: Kept = { ...begun, options };
  yield* sys.checkpoint(kept, keepServing);
  return yield* keepServing({ resume: kept });
}

function* keepServing({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  let state = resume as Kept;
  const { options } = state;
  for (let resumed = true; ; resumed = false) {
    const ended: { signal: Signal; state: State } = yield* serveOn<State, Running>(
      state,
      state.running,
      answer,
      resumed,
      { ...APACHE_HOOKS, ...state.running.settings.capacity },
    );
    const { signal } = ended;
    // Signals are the parent's job, and the parent is root if the server started as root.
    yield* sys.attempt(sys.setuid({ uid: 0, gid: 0, groups: [0] }));
    const say = (text: string) => remark(state.running, 'mpm_event', text);
    if (signal !== 'HUP' && signal !== 'USR1') {
      const isGraceful = signal === 'WINCH';
      yield* say(
        isGraceful
          ? 'AH00492: caught SIGWINCH, shutting down gracefully'
          : 'AH00491: caught SIGTERM, shutting down',
      );
      yield* sys.attempt(sys.unlink(state.running.settings.pidFile ?? options.pidFile));
      return 0;
    }
    yield* say(
      signal === 'HUP'
        ? 'AH00494: SIGHUP received.  Attempting to restart'
        : 'AH00493: SIGUSR1 received.  Doing graceful restart',
    );
    const again: State | number = yield* begin(options, ended.state);
    if (typeof again === 'number') return again;
    state = { ...again, options };
  }
}

const remark = ({ logs, settings }: Running, module: string, text: string) =>
  writeRemark(logs[settings.main.errorLog] ?? 2, { module, text });

/** Sockets, logs and the first words; `before` is what it did until now. */
function* begin(options: Options, before: State | undefined): Sys<State | number> {
  const settings = yield* load(options);
  if (typeof settings === 'number') return settings;
  const sockets = yield* listenOn(settings, before);
  if (!sockets) return 1;
  const logs = yield* openLogs(settings);
  if (typeof logs === 'string') {
    yield* sys.write(2, `${logs}\nAH00015: Unable to open logs\n`);
    return 1;
  }
  const pid = yield* sys.getpid();
  const setup = { ...settings, name: options.name, pidFile: settings.pidFile ?? options.pidFile };
  if (!(yield* setUpProcess(setup, logs[settings.main.errorLog] ?? 2))) return 1;
  const { nodename } = yield* sys.uname();
  const { version, system } = options;
  const running: Running = { settings, version, system, hostname: nodename, pid, logs };
  if (settings.main.name === undefined)
    yield* sys.write(logs[settings.main.errorLog] ?? 2, yield* nameRemark(options.name));
  yield* remark(
    running,
    'mpm_event',
    `AH00489: ${serverToken(running)} configured -- resuming normal operations`,
  );
  const words = options.defines.map((name) => ` -D ${name}`).join('');
  yield* remark(running, 'core', `AH00094: Command line: '${options.name}${words}'`);
  const [listener = -1, ...listeners] = sockets;
  const { connections = [], accepted = 0, idle } = before ?? {};
  return { listener, listeners, connections, accepted, idle, tls: settings.tls, running };
}

/** Ports that it listens on already stay open. */
function* listenOn(
  { ports, backlog }: Settings,
  before: State | undefined,
): Sys<readonly number[] | undefined> {
  const old = before ? [before.listener, ...(before.listeners ?? [])] : [];
  const oldPorts = before?.running.settings.ports ?? [];
  const sockets: number[] = [];
  for (const [i, port] of oldPorts.entries()) if (!ports.includes(port)) yield* sys.close(old[i]!);
  for (const port of ports) {
    const known = old[oldPorts.indexOf(port)];
    const fd = known ?? (yield* sys.attempt(sys.listen('::', port, 'tcp', backlog)));
    if (fd instanceof SysError) {
      const cause = fd.errno === 'EACCES' ? '(13)Permission denied' : '(98)Address already in use';
      for (const host of ['[::]', '0.0.0.0'])
        yield* sys.write(
          2,
          `${cause}: AH00072: make_sock: could not bind to address ${host}:${port}\n`,
        );
    } else sockets.push(fd);
  }
  if (sockets.length === ports.length && sockets.length > 0) return sockets;
  yield* sys.write(
    2,
    'no listening sockets available, shutting down\nAH00015: Unable to open logs\n',
  );
  return undefined;
}

/** A text says which one cannot be opened. */
function* openLogs({ main, hosts }: Settings): Sys<Readonly<Record<string, number>> | string> {
  const logs: Record<string, number> = {};
  for (const server of [main, ...hosts])
    for (const file of [server.errorLog, ...server.logs.map((log) => log.file)]) {
      const fd = logs[file] ?? (yield* openLog(file));
      if (fd === undefined) {
        const what =
          file === server.errorLog
            ? 'AH00091: httpd: could not open error log file'
            : 'AH00649: could not open transfer log file';
        return `(13)Permission denied: ${what} ${file}.`;
      }
      logs[file] = fd;
    }
  return logs;
}
