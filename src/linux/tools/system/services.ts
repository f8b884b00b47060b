/**
 * systemctl, service, journalctl and dockerd, for a node's only unit, docker.service. Models systemd 252's
 * output for that unit; the unit itself is in sim/node/docker-service.ts.
 */
import { sys, SysError, type ServiceRequest, type ServiceState, type Sys } from '../../kernel';
import { formatTime } from '../../shell';
import type { Context, Tool } from '../tool';
import { journalctl, journalText, messageOf } from './journalctl';

const UNIT = 'docker.service';
const TITLE = `${UNIT} - Docker Application Container Engine`;
const UNIT_FILE = `/lib/systemd/system/${UNIT}`;
const DROP_INS = `/etc/systemd/system/${UNIT}.d`;

const ask = (action: Exclude<ServiceRequest['action'], 'run' | 'install'>) =>
  sys.service({ action });

function age(sinceUs: number, nowUs: number): string {
  const seconds = Math.floor((nowUs - sinceUs) / 1e6);
  if (seconds < 60) return `${seconds}s ago`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}min ${seconds % 60}s ago`;
  return `${Math.floor(minutes / 60)}h ${minutes % 60}min ago`;
}

function* showStatus(tool: Context): Sys<number> {
  const state = yield* ask('show');
  const { unixUs } = yield* sys.clock();
  const words = { active: 'active (running)', inactive: 'inactive (dead)', failed: 'failed' };
  const reason = state.active === 'failed' ? ' (Result: exit-code)' : '';
  const since = formatTime('%a %Y-%m-%d %H:%M:%S UTC', state.sinceUs);
  const mark = { active: '●', inactive: '○', failed: '×' }[state.active];
  yield* tool.print(
    `${mark} ${TITLE}\n     Loaded: loaded (${UNIT_FILE}; enabled; preset: enabled)\n` +
      `     Active: ${words[state.active]}${reason} since ${since}; ${age(state.sinceUs, unixUs)}\n` +
      `       Docs: https://docs.docker.com\n\n${yield* journalText(state.journal.slice(-10))}`,
  );
  if (state.stale) yield* warnOfChange(tool);
  return state.active === 'active' ? 0 : 3;
}

function* warnOfChange(tool: Context): Sys<void> {
  yield* tool.flush();
  yield* tool.say(
    `Warning: The unit file, source configuration file or drop-ins of ${UNIT} changed on disk. ` +
      "Run 'systemctl daemon-reload' to reload units.\n",
  );
}

function* act(tool: Context, action: 'start' | 'stop' | 'restart'): Sys<number> {
  if (action !== 'stop' && (yield* ask('show')).stale) yield* warnOfChange(tool);
  if ((yield* ask(action)).done) return 0;
  yield* tool.say(
    `Job for ${UNIT} failed because the control process exited with error code.\n` +
      `See "systemctl status ${UNIT}" and "journalctl -xeu ${UNIT}" for details.\n`,
  );
  return 1;
}

function* showFiles(tool: Context): Sys<number> {
  yield* tool.print(`# ${UNIT_FILE}\n${yield* sys.readText(UNIT_FILE)}`);
  const entries = yield* sys.attempt(sys.readdir(DROP_INS));
  const names = entries instanceof SysError ? [] : entries.map(({ name }) => name).sort();
  for (const name of names.filter((file) => file.endsWith('.conf')))
    yield* tool.print(`\n# ${DROP_INS}/${name}\n${yield* sys.readText(`${DROP_INS}/${name}`)}`);
  return 0;
}

const isDocker = (unit: string) => /^docker(\.service)?$/.test(unit);

function* runSystemctl(tool: Context): Sys<number> {
  const words = tool.args.filter((arg) => !/^(--no-pager|-q|--quiet|--now|-l|--full)$/.test(arg));
  const [verb = '', ...units] = words;
  if (verb === 'daemon-reload') {
    yield* ask('reload-files');
    return 0;
  }
  if (verb === '' || verb.startsWith('-'))
    return yield* tool.notSimulated('without a unit name; specify docker.service');
  const strange = units.find((unit) => !isDocker(unit));
  const full = strange === undefined || strange.includes('.') ? strange : `${strange}.service`;
  if (full !== undefined) {
    const plain = verb === 'status' || verb.startsWith('is-');
    const text = `Unit ${full} could not be found.\n`;
    if (plain) yield* tool.say(text);
    else yield* tool.say(`Failed to ${verb} ${full}: Unit ${full} not found.\n`);
    return plain ? 4 : 5;
  }
  if (units.length === 0) {
    yield* tool.say('Too few arguments.\n');
    return 1;
  }
  switch (verb) {
    case 'start':
    case 'stop':
    case 'restart':
      return yield* act(tool, verb);
    case 'status':
      return yield* showStatus(tool);
    case 'cat':
      return yield* showFiles(tool);
    case 'is-active': {
      const { active } = yield* ask('show');
      yield* tool.print(`${active}\n`);
      return active === 'active' ? 0 : 3;
    }
    case 'is-enabled':
      yield* tool.print('enabled\n');
      return 0;
    case 'enable':
      return tool.args.includes('--now') ? yield* act(tool, 'start') : 0;
    default:
      return yield* tool.notSimulated(verb);
  }
}

/** Debian's legacy service command, which delegates to systemctl. */
function* runService(tool: Context): Sys<number> {
  const [unit, verb] = tool.args;
  if (unit === undefined || verb === undefined) {
    yield* tool.say(
      'Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]\n',
    );
    return 1;
  }
  if (!isDocker(unit)) {
    yield* tool.say(`${unit}: unrecognized service\n`);
    return 1;
  }
  if (verb === 'status') return yield* showStatus(tool);
  if (verb !== 'start' && verb !== 'stop' && verb !== 'restart') {
    yield* tool.say('Usage: service docker {start|stop|restart|status}\n');
    return 1;
  }
  return yield* act(tool, verb);
}

function logOf({ journal }: ServiceState): string {
  return journal.map((line) => `${messageOf(line)}\n`).join('');
}

/** Runs the daemon manually, in the foreground until a signal stops it. */
function* runDockerd(tool: Context): Sys<number> {
  if (tool.args.includes('--help')) return yield* tool.notSimulated('--help');
  if (tool.args.includes('--version') || tool.args.includes('-v')) {
    yield* tool.print('Docker version 20.10.24+dfsg1, build 5d6db84\n');
    return 0;
  }
  for (const signal of ['INT', 'TERM', 'QUIT'] as const) yield* sys.sigaction(signal, 'catch');
  const started = yield* sys.service({ action: 'run', args: tool.args });
  yield* tool.say(logOf(started));
  if (!started.done) return 1;
  const error = yield* sys.attempt(ask('wait'), 'EINTR');
  if (error instanceof SysError) {
    yield* sys.sigpending();
    yield* ask('stop');
  }
  return 0;
}

export const SERVICE_TOOLS: readonly Tool[] = [
  { name: 'systemctl', run: runSystemctl },
  { name: 'service', folder: 'sbin', run: runService },
  journalctl,
  { name: 'dockerd', folder: 'sbin', run: runDockerd },
];
