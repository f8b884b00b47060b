/**
 * systemctl, service and dockerd, for a node's only unit, docker.service. Models systemd 252's
 * output for that unit; the unit itself is in sim/node/docker-service.ts.
 */
import { english } from '../../../lib/base/index.ts';
import {
  sys,
  SysError,
  type ServiceRequest,
  type ServiceState,
  type Sys,
} from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import type { Context, Options, Tool } from '../tool.ts';
import { journalctl, journalText, messageOf } from './journalctl.ts';
import { BUILDS, releaseOf, valueIn } from '../../../api/versions/index.ts';
import { relativeTime } from './relative-time.ts';
import { edited } from './running.ts';
import { showProperties } from './systemd-properties.ts';
import { changeClock } from './time-sync.ts';

const UNIT = 'docker.service';
const SOCKET = 'docker.socket';
const TITLE = `${UNIT} - Docker Application Container Engine`;
const WANTED = `/etc/systemd/system/multi-user.target.wants/${UNIT}`;
const DROP_INS = `/etc/systemd/system/${UNIT}.d`;
const SEE_LOGS = `See system logs and 'systemctl status ${UNIT}' for details.\n`;
const BAD_SETTING = `Unit ${UNIT} has a bad unit file setting.`;
/**
 * The systemd units that exist on a real host but not in Drydock. systemctl reports them as not simulated, instead
 * of as not found.
 */
const IMPLIED_UNITS =
  /^(docker\.socket|(containerd|sshd?|ufw|networking|systemd-journald)\.service)$/;
const FAILURES = {
  'exit-code': 'the control process exited with error code',
  resources: 'of unavailable resources or another system error',
};

const ask = (action: Exclude<ServiceRequest['action'], 'run' | 'install'>) =>
  sys.service({ action });

/** Prints systemd's "Access denied" error and returns true if the user isn't root. */
function* isDenied(tool: Context, failure: string): Sys<boolean> {
  if ((yield* sys.getuid()).uid === 0) return false;
  yield* tool.say(`${failure}: Access denied\n`);
  return true;
}

function* showStatus(tool: Context): Sys<number> {
  const state = yield* ask('show');
  const { unixUs } = yield* sys.clock();
  const words = { active: 'active (running)', inactive: 'inactive (dead)', failed: 'failed' };
  const reason = state.active === 'failed' ? ` (Result: ${state.result})` : '';
  const since = formatTime('%a %Y-%m-%d %H:%M:%S UTC', state.sinceUs);
  const mark = { active: '●', inactive: '○', failed: '×' }[state.active];
  const [file, ...dropIns] = state.files;
  const names = dropIns.map((path) => path.slice(DROP_INS.length + 1)).join(', ');
  const loaded =
    state.commands.length === 1
      ? `loaded (${file}; ${state.enabled ? 'enabled' : 'disabled'}; preset: enabled)`
      : `bad-setting (Reason: ${BAD_SETTING})`;
  const when =
    state.sinceUs === 0 ? '' : ` since ${since}; ${relativeTime(unixUs - state.sinceUs)}`;
  yield* tool.print(
    `${mark} ${TITLE}\n     Loaded: ${loaded}\n` +
      (names && `    Drop-In: ${DROP_INS}\n             └─${names}\n`) +
      `     Active: ${words[state.active]}${reason}${when}\n       Docs: https://docs.docker.com\n` +
      (state.pid === 0 ? '' : `   Main PID: ${state.pid} (dockerd)\n`) +
      `\n${yield* journalText(state.journal)}`,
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

function* act(tool: Context, action: 'start' | 'stop' | 'restart' | 'reload'): Sys<number> {
  if (yield* isDenied(tool, `Failed to ${action} ${UNIT}`)) {
    yield* tool.say(SEE_LOGS);
    return 4;
  }
  const { stale, commands, active } = yield* ask('show');
  if (stale) yield* warnOfChange(tool);
  if (action !== 'stop' && commands.length !== 1) {
    yield* tool.say(`Failed to ${action} ${UNIT}: ${BAD_SETTING}\n${SEE_LOGS}`);
    return 1;
  }
  if (action === 'reload' && active !== 'active') {
    yield* tool.say(`${UNIT} is not active, cannot reload.\n`);
    return 1;
  }
  if (action === 'stop' && !tool.args.includes(SOCKET))
    yield* sys.notice(
      'socket activation',
      english`Docker stays stopped, as on a real host whose docker.socket is stopped too. While that socket is active, the next docker command starts Docker again.`,
    );
  const { done, result } = yield* ask(action);
  if (done) return 0;
  yield* tool.say(
    `Job for ${UNIT} failed because ${FAILURES[result]}.\n` +
      `See "systemctl status ${UNIT}" and "journalctl -xeu ${UNIT}" for details.\n`,
  );
  return 1;
}

function* showFiles(tool: Context): Sys<number> {
  const [unit = ''] = (yield* ask('show')).files;
  const text = yield* sys.attempt(sys.readText(unit));
  yield* tool.print(`# ${unit}\n${text instanceof SysError ? '' : text}`);
  const entries = yield* sys.attempt(sys.readdir(DROP_INS));
  const names = entries instanceof SysError ? [] : entries.map(({ name }) => name).sort();
  for (const name of names.filter((file) => file.endsWith('.conf')))
    yield* tool.print(`\n# ${DROP_INS}/${name}\n${yield* sys.readText(`${DROP_INS}/${name}`)}`);
  return 0;
}

/** `systemctl edit` changes a drop-in, or with `--full` a copy of the unit file, and reloads the unit. */
function* editUnit(tool: Context, isFull: boolean, unitFile: string): Sys<number> {
  const path = isFull ? `/etc/systemd/system/${UNIT}` : `${DROP_INS}/override.conf`;
  const before = yield* sys.attempt(sys.readText(isFull ? unitFile : path));
  const text = yield* edited(tool, UNIT, before instanceof SysError ? '' : before);
  if (text.trim() === '') {
    yield* tool.say(`Editing "${path}" canceled: temporary file is empty.\n`);
    return 0;
  }
  for (const folder of ['/etc/systemd', '/etc/systemd/system', ...(isFull ? [] : [DROP_INS])])
    yield* sys.attempt(sys.mkdir(folder, 0o755), 'EEXIST');
  yield* sys.writeFile(path, text, 0o644);
  yield* ask('reload-files');
  return 0;
}

const isDocker = (unit: string) => /^docker(\.service)?$/.test(unit);

/** Answers `is-active` and similar commands. */
function* report(tool: Context, { flags }: Options, state: string, status: number): Sys<number> {
  if (!flags.has('q')) yield* tool.print(`${state}\n`);
  return status;
}

function* controlDocker(tool: Context, verb: string, options: Options): Sys<number> {
  const { active, enabled, pid, files, commands, environment, stale } = yield* ask('show');
  const fileState = enabled ? 'enabled' : 'disabled';
  switch (verb) {
    case 'start':
    case 'stop':
    case 'restart':
    case 'reload':
      return yield* act(tool, verb);
    case 'reload-or-restart':
      return yield* act(tool, pid ? 'reload' : 'restart');
    case 'status':
      return yield* showStatus(tool);
    case 'cat':
      return yield* showFiles(tool);
    case 'edit':
      return yield* editUnit(tool, options.flags.has('l'), files[0]!);
    case 'show':
      return yield* showProperties(tool, options, {
        MainPID: pid,
        ExecStart: commands
          .map((line) => `{ path=${line.split(' ')[0]} ; argv[]=${line} }`)
          .join(' '),
        Environment: environment.join(' '),
        ActiveState: active,
        FragmentPath: files[0]!,
        DropInPaths: files.slice(1).join(' '),
        UnitFileState: fileState,
        NeedDaemonReload: stale ? 'yes' : 'no',
      });
    case 'is-active':
      return yield* report(tool, options, active, active === 'active' ? 0 : 3);
    case 'is-failed':
      return yield* report(tool, options, active, active === 'failed' ? 0 : 1);
    case 'is-enabled':
      return yield* report(tool, options, fileState, enabled ? 0 : 1);
    case 'enable':
    case 'disable':
      if (yield* isDenied(tool, `Failed to ${verb} unit`)) return 1;
      if ((yield* ask(verb)).enabled !== enabled)
        yield* tool.say(
          enabled ? `Removed "${WANTED}".\n` : `Created symlink ${WANTED} → ${files[0]}.\n`,
        );
      return options.flags.has('now') ? yield* act(tool, verb === 'enable' ? 'start' : 'stop') : 0;
    case 'kill':
      if (yield* isDenied(tool, `Failed to kill unit ${UNIT}`)) return 1;
      if (pid)
        yield* sys.kill(
          pid,
          /^((SIG)?HUP|1)$/.test(options.values.get('s') ?? '') ? 'HUP' : 'TERM',
        );
      return 0;
    default:
      return yield* tool.notSimulated(verb);
  }
}

function* controlNtp(tool: Context, verb: string, unit: string, options: Options): Sys<number> {
  if (/^((re)?start|stop|(en|dis)able)$/.test(verb))
    return yield* changeClock(
      tool,
      { ntp: /start|enable/.test(verb) },
      `Failed to ${verb} ${unit}: Access denied`,
    );
  if (verb !== 'status' && verb !== 'is-active') return yield* tool.notSimulated(verb);
  const { ntp } = yield* sys.adjustClock({});
  const [mark, state, detail] = ntp ? ['●', 'active', 'running'] : ['○', 'inactive', 'dead'];
  const status = `${mark} ${unit} - Network Time Synchronization\n     Active: ${state} (${detail})`;
  return yield* report(tool, options, verb === 'status' ? status : state, ntp ? 0 : 3);
}

function* control(tool: Context, verb: string, unit: string, options: Options): Sys<number> {
  if (unit === UNIT) return yield* controlDocker(tool, verb, options);
  if (/^(systemd-timesyncd|chronyd?|ntpd?|ntpsec)\.service$/.test(unit))
    return yield* controlNtp(tool, verb, unit, options);
  const isQuery = verb === 'status' || verb.startsWith('is-');
  if (IMPLIED_UNITS.test(unit)) {
    if (isQuery) return yield* tool.notSimulated(unit);
    // Stopping both units has the same result as on a real host.
    if (verb === 'stop' && unit === SOCKET && options.operands.some(isDocker)) return 0;
    yield* sys.notice(unit, english`This unit is not simulated, so systemctl has no effect on it.`);
    return 0;
  }
  if (verb === 'is-active' || verb === 'is-failed')
    return yield* report(tool, options, 'inactive', verb === 'is-active' ? 3 : 1);
  yield* tool.say(
    isQuery
      ? `Unit ${unit} could not be found.\n`
      : `Failed to ${verb} ${unit}: Unit ${unit} not ${verb === 'stop' ? 'loaded' : 'found'}.\n`,
  );
  return isQuery ? 4 : 5;
}

function* runSystemctl(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'alqp:s:t:',
    long: {
      all: 'a',
      full: 'l',
      quiet: 'q',
      property: '=p',
      signal: '=s',
      type: '=t',
      failed: 'failed',
      now: 'now',
      value: 'value',
      'no-pager': 'no-pager',
    },
  });
  const [verb = '', ...units] = options.operands;
  if (verb === 'daemon-reload' || verb === 'daemon-reexec' || verb === 'reset-failed') {
    if (
      yield* isDenied(
        tool,
        verb === 'reset-failed' ? 'Failed to execute operation' : 'Reload daemon failed',
      )
    )
      return 1;
    yield* ask(verb === 'reset-failed' ? verb : 'reload-files');
    return 0;
  }
  if (verb === '' || verb.startsWith('list-'))
    return yield* tool.notSimulated('without a unit name; specify docker.service');
  if (units.length === 0) {
    yield* tool.say('Too few arguments.\n');
    return 1;
  }
  let status = 0;
  for (const unit of units)
    status =
      (yield* control(tool, verb, unit.includes('.') ? unit : `${unit}.service`, options)) ||
      status;
  return status;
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
  if (verb !== 'start' && verb !== 'stop' && verb !== 'restart' && verb !== 'reload') {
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
    const { version } = yield* ask('show');
    yield* tool.print(
      `Docker version ${version}, build ${valueIn(releaseOf(version), BUILDS).commit}\n`,
    );
    return 0;
  }
  if ((yield* sys.getuid()).uid !== 0 && !tool.args.includes('--validate')) {
    yield* tool.say(
      'dockerd needs to be started with root privileges. To run dockerd in rootless mode as an unprivileged user, see https://docs.docker.com/go/rootless/\n',
    );
    return 1;
  }
  for (const signal of ['INT', 'TERM', 'QUIT'] as const) yield* sys.sigaction(signal, 'catch');
  const cwd = yield* sys.getcwd();
  // Make a relative --config-file path absolute, because the daemon doesn't share this working directory.
  const args = tool.args
    .flatMap((arg) => (arg.startsWith('--config-file=') ? arg.split(/=(.*)/, 2) : arg))
    .map((arg, i, all) =>
      all[i - 1] === '--config-file' && !arg.startsWith('/') ? `${cwd}/${arg}` : arg,
    );
  const started = yield* sys.service({ action: 'run', args });
  if (started.exitText !== undefined) {
    yield* tool.say(`${started.exitText}\n`);
    return started.done ? 0 : 1;
  }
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
