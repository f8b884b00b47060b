/**
 * supervisord: several programs in one container, started again when they end. Models Supervisor 4.2 `process.py`.
 * Knowingly different: no supervisorctl, groups, events or several processes of one program; logs are not rotated.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  SysError,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
  type WaitStatus,
} from '../../../linux/kernel/index.ts';
import { optionsOf, refuse } from '../../builders/stand-in.ts';
import { catchSignals } from '../http-server.ts';
import { which } from '../which.ts';
import { readSettings, variablesOf, wordsOf, type Section } from './supervisor-settings.ts';

const PLACES = ['supervisord.conf', '/etc/supervisord.conf', '/etc/supervisor/supervisord.conf'];
const AS_ROOT =
  'Supervisor is running as root.  Privileges were not dropped because no user is specified in the config file.  ' +
  'If you intend to run as root, you can set user=root in the config file to avoid this message.';

interface Child {
  readonly name: string;
  readonly section: Section;
  readonly state: 'BACKOFF' | 'STARTING' | 'RUNNING' | 'STOPPING' | 'EXITED';
  readonly pid: number;
  /** Starts that failed, one after the other. */
  readonly failures: number;
  /** When it is started, counts as running, or is killed: by its state. */
  readonly dueUs: number;
}

interface Supervisor {
  readonly env: Section;
  /** Descriptors that its own log goes to. */
  readonly logs: readonly number[];
}

const isOn = (value: string | undefined) => /^(true|yes|on|1)$/i.test(value ?? '');
const nowUs = function* (): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
};

function* log({ logs }: Supervisor, level: string, text: string): Sys<void> {
  const time = new Date((yield* sys.clock()).unixUs / 1000).toISOString().slice(0, 23);
  for (const fd of logs)
    yield* sys.write(fd, `${time.replace('T', ' ').replace('.', ',')} ${level} ${text}\n`);
}

/** `AUTO` is a file in the temporary folder. */
function* openLog(given: string | undefined, name: string): Sys<number | SysError> {
  const path = /^auto$/i.test(given ?? 'auto') ? `/tmp/${name}---supervisor.log` : given!;
  const flags = { write: true, append: true, create: true };
  return yield* sys.attempt(sys.open(/^none$/i.test(path) ? '/dev/null' : path, flags, 0o644));
}

/** A text is why it could not be started. */
function* spawn({ name, section }: Child, base: Section): Sys<number | string> {
  const env = { ...base, SUPERVISOR_PROCESS_NAME: name, ...variablesOf(section['environment']) };
  const argv = wordsOf(section['command']!);
  const path = yield* which(argv[0] ?? '', base['PATH'] ?? '/usr/bin:/bin');
  if (path === undefined || !(yield* sys.exists(path))) return `can't find command '${argv[0]}'`;
  const out = yield* openLog(section['stdout_logfile'], `${name}-stdout`);
  const err = isOn(section['redirect_stderr'])
    ? out
    : yield* openLog(section['stderr_logfile'], `${name}-stderr`);
  const input = yield* sys.open('/dev/null', { read: true });
  const { user, directory } = section;
  const what =
    user === undefined ? { path, argv } : { program: 'gosu', argv: ['gosu', user, ...argv] };
  const pid =
    out instanceof SysError || err instanceof SysError
      ? `unknown error making dispatchers for '${name}'`
      : yield* sys.attempt(
          sys.spawn({
            ...what,
            env,
            pgid: 0,
            ...(directory !== undefined && { cwd: directory }),
            fds: [input, out, err].map((fd, to) => [to, fd] as const),
          }),
        );
  for (const fd of new Set([input, out, err])) if (typeof fd === 'number') yield* sys.close(fd);
  return pid instanceof SysError ? `command at '${path}' is not executable` : pid;
}

function* backOff(own: Supervisor, child: Child): Sys<Child> {
  const failures = child.failures + 1;
  if (failures <= Number(child.section['startretries'] ?? 3))
    return { ...child, state: 'BACKOFF', failures, dueUs: (yield* nowUs()) + failures * SECOND_US };
  const why = 'entered FATAL state, too many start retries too quickly';
  yield* log(own, 'INFO', `gave up: ${child.name} ${why}`);
  return { ...child, state: 'EXITED', dueUs: Infinity };
}

/** Its time has come. */
function* advance(own: Supervisor, child: Child): Sys<Child> {
  const { name, state, section } = child;
  const seconds = Number(section['startsecs'] ?? 1);
  if (state === 'STOPPING') {
    yield* log(own, 'WARN', `killing '${name}' (${child.pid}) with SIGKILL`);
    yield* sys.attempt(sys.kill(child.pid, 'KILL'));
    return { ...child, dueUs: Infinity };
  }
  if (state === 'STARTING') {
    const why = `process has stayed up for > than ${seconds} seconds (startsecs)`;
    yield* log(own, 'INFO', `success: ${name} entered RUNNING state, ${why}`);
    return { ...child, state: 'RUNNING', failures: 0, dueUs: Infinity };
  }
  const pid = yield* spawn(child, own.env);
  const isRefused = typeof pid === 'string';
  yield* log(own, 'INFO', isRefused ? `spawnerr: ${pid}` : `spawned: '${name}' with pid ${pid}`);
  if (isRefused) return yield* backOff(own, child);
  return { ...child, state: 'STARTING', pid, dueUs: (yield* nowUs()) + seconds * SECOND_US };
}

function* ended(own: Supervisor, child: Child, { exitCode, termSignal }: WaitStatus): Sys<Child> {
  const { name, state, section } = child;
  const how = termSignal ? `terminated by SIG${termSignal}` : `exit status ${exitCode}`;
  const gone: Child = { ...child, state: 'EXITED', pid: 0, dueUs: Infinity };
  if (state === 'STOPPING') {
    yield* log(own, exitCode === 0 ? 'INFO' : 'WARN', `stopped: ${name} (${how})`);
    return gone;
  }
  const codes = (section['exitcodes'] ?? '0').split(',').map(Number);
  const isExpected = state === 'RUNNING' && codes.includes(exitCode ?? -1);
  const verdict = isExpected ? 'expected' : 'not expected';
  yield* log(own, isExpected ? 'INFO' : 'WARN', `exited: ${name} (${how}; ${verdict})`);
  if (state === 'STARTING') return yield* backOff(own, gone);
  const rule = section['autorestart'] ?? 'unexpected';
  if (!isOn(rule) && (rule !== 'unexpected' || isExpected)) return gone;
  return { ...gone, state: 'BACKOFF', dueUs: (yield* nowUs()) + SECOND_US };
}

function* stop(child: Child): Sys<Child> {
  if (child.pid === 0) return { ...child, state: 'EXITED', dueUs: Infinity };
  const { stopsignal = '', stopwaitsecs = '10' } = child.section;
  const signal = /^(?:SIG)?(HUP|INT|QUIT|KILL|USR[12])$/.exec(stopsignal)?.[1] ?? 'TERM';
  yield* sys.attempt(sys.kill(child.pid, signal as Signal));
  const dueUs = (yield* nowUs()) + (Number(stopwaitsecs) || 10) * SECOND_US;
  return { ...child, state: 'STOPPING', dueUs };
}

function* supervise(own: Supervisor, first: readonly Child[]): Sys<number> {
  yield* catchSignals(['TERM', 'INT', 'QUIT', 'ALRM']);
  for (let state = { children: first, isEnding: false }; ;) {
    state = yield* sys.turn('supervisord', state);
    let { isEnding } = state;
    const children = [...state.children];
    const signal = (yield* sys.sigpending()).find((each) => each !== 'ALRM');
    if (signal !== undefined && !isEnding) {
      yield* log(own, 'WARN', `received SIG${signal} indicating exit request`);
      for (const [i, child] of children.entries()) children[i] = yield* stop(child);
      isEnding = true;
    }
    for (const [i, child] of children.entries())
      if (child.dueUs <= (yield* nowUs())) children[i] = yield* advance(own, child);
    if (isEnding && children.every(({ pid }) => pid === 0)) return 0;
    const leftUs = Math.min(...children.map(({ dueUs }) => dueUs)) - (yield* nowUs());
    yield* sys.alarm(leftUs === Infinity ? 0 : Math.max(leftUs, 1000));
    const status = yield* sys.attempt(sys.waitpid(-1), 'EINTR', 'ECHILD');
    if (!(status instanceof SysError)) {
      const at = children.findIndex(({ pid }) => pid === status.pid);
      if (at >= 0) children[at] = yield* ended(own, children[at]!, status);
    } else if (status.errno === 'ECHILD')
      yield* sys.attempt(sys.sleep(Math.min(Math.max(leftUs, 0), 3600 * SECOND_US)), 'EINTR');
    state = { children, isEnding };
  }
}

function* complain(text: string): Sys<number> {
  yield* sys.write(2, `Error: ${text}\nFor help, use /usr/bin/supervisord -h\n`);
  return 2;
}

export function* supervisord(start: ProcessStart): Sys<number> {
  const { argv, env } = start;
  const { values, flags } = optionsOf(argv.slice(1), /^(-[culje]|--(configuration|user|logfile))$/);
  const given = values.get('-c') ?? values.get('--configuration');
  let path: string | undefined;
  for (const place of given === undefined ? PLACES : [given])
    if (path === undefined && (yield* sys.exists(place))) path = place;
  if (path === undefined)
    return yield* complain(
      given === undefined
        ? 'No config file found at default paths; use the -c option to specify a config file at a different path'
        : `could not find config file ${given}`,
    );
  const { sections, included } = yield* readSettings(path, env);
  const main = sections.get('supervisord');
  if (!main) return yield* complain('.ini file does not include supervisord section');
  const children: Child[] = [];
  const dueUs = (yield* nowUs()) + SECOND_US;
  for (const [title, section] of sections) {
    if (/^(eventlistener|fcgi-program):/.test(title) || Number(section['numprocs'] ?? 1) !== 1)
      return yield* refuse('supervisord', `[${title}] as it is written`);
    if (!title.startsWith('program:') || !isOn(section['autostart'] ?? 'true')) continue;
    if (section['command'] === undefined)
      return yield* complain(`program section ${title} does not specify a command`);
    children.push({ name: title.slice(8), section, state: 'BACKOFF', pid: 0, failures: 0, dueUs });
  }
  const isInFront = isOn(main['nodaemon']) || flags.includes('-n') || flags.includes('--nodaemon');
  if (!isInFront && start.image === undefined) {
    const nothing = yield* sys.open('/dev/null', { read: true, write: true });
    const fds = [0, 1, 2].map((fd) => [fd, nothing] as const);
    yield* sys.spawn({ program: 'supervisord', image: 'daemon', argv, env, fds, setsid: true });
    return 0;
  }
  const file = yield* openLog(main['logfile'] ?? 'supervisord.log', 'supervisord');
  const logs = [1, ...(file instanceof SysError ? [] : [file])];
  const own = { env: { ...env, ...variablesOf(main['environment']) }, logs };
  if ((yield* sys.getuid()).uid === 0 && main['user'] === undefined)
    yield* log(own, 'CRIT', AS_ROOT);
  for (const each of included)
    yield* log(own, 'INFO', `Included extra file "${each}" during parsing`);
  yield* log(own, 'INFO', `supervisord started with pid ${yield* sys.getpid()}`);
  const rank = ({ section }: Child) => Number(section['priority'] ?? 999);
  return yield* supervise(
    own,
    children.sort((a, b) => rank(a) - rank(b) || compareText(a.name, b.name)),
  );
}
