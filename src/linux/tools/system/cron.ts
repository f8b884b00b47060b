/**
 * crond, cron and crontab: scheduled commands. Models BusyBox `crond.c` and Debian's cron 3.0. Difference: a
 * job's output goes to the daemon's own output, as in BusyBox, instead of being mailed.
 */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { timeFields } from '../../shell/index.ts';
import { pamEnvironment } from './accounts/pam-env.ts';
import { edited, findProgram } from './running.ts';
import type { Context, Tool } from '../tool.ts';

const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const DAYS = 'sun mon tue wed thu fri sat'.split(' ');
const SHORT: Readonly<Record<string, string>> = wordTable({
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
});
/** The range of each field, and the names that can replace numbers. */
const FIELDS = [
  { low: 0, high: 59 },
  { low: 0, high: 23 },
  { low: 1, high: 31 },
  { low: 1, high: 12, names: MONTHS },
  { low: 0, high: 7, names: DAYS },
] as const;

interface Job {
  readonly when: readonly string[];
  readonly user: string;
  readonly command: string;
  readonly env: Readonly<Record<string, string>>;
}

function numberIn(text: string, field: { low: number; names?: readonly string[] }): number {
  const named = field.names?.indexOf(text.toLowerCase().slice(0, 3)) ?? -1;
  return named >= 0 ? named + field.low : Number(text);
}

function fits(
  text: string,
  value: number,
  field: { low: number; high: number; names?: readonly string[] },
): boolean {
  return text.split(',').some((part) => {
    const [range = '', step] = part.split('/');
    const [from = '', to] = range.split('-');
    const low = range === '*' ? field.low : numberIn(from, field);
    const high =
      range === '*' || (to === undefined && step !== undefined)
        ? field.high
        : numberIn(to ?? from, field);
    return value >= low && value <= high && (value - low) % Number(step ?? 1) === 0;
  });
}

/** If both day of month and day of week are given, either may match. */
function isDue(when: readonly string[], unixUs: number): boolean {
  const time = timeFields(unixUs);
  const values = [time.minute, time.hour, time.day, time.month + 1, time.weekday];
  const matches = values.map(
    (value, i) =>
      fits(when[i]!, value, FIELDS[i]!) ||
      (i === 4 && value === 0 && fits(when[4]!, 7, FIELDS[4]!)),
  );
  const isEither = !when[2]!.startsWith('*') && !when[4]!.startsWith('*');
  const isDay = isEither ? matches[2]! || matches[4]! : matches[2]! && matches[4]!;
  return matches[0]! && matches[1]! && matches[3]! && isDay;
}

const isSchedule = (words: readonly string[]) =>
  words.length === 5 && words.every((word) => /^[\d*/,\-a-z]+$/i.test(word));

/** Parses the jobs in a crontab. System crontabs have a user field before the command. */
function jobsOf(text: string, user: string | undefined): Job[] {
  const env: Record<string, string> = {};
  const jobs: Job[] = [];
  for (const line of text.split('\n')) {
    const plain = line.trim();
    const [, name, value] = /^([A-Za-z_]\w*)\s*=\s*(.*)$/.exec(plain) ?? [];
    if (name !== undefined) env[name] = value!.replace(/^(["'])(.*)\1$/, '$2');
    if (name !== undefined || plain === '' || plain.startsWith('#')) continue;
    const [first = ''] = plain.split(/\s/);
    const whole = SHORT[first] === undefined ? plain : SHORT[first]! + plain.slice(first.length);
    const words = whole.split(/\s+/);
    if (!isSchedule(words.slice(0, 5))) continue;
    const rest = /^(?:\S+\s+){5}([^]*)$/.exec(whole)?.[1] ?? '';
    const [, owner = '', command = ''] = /^(\S+)\s+([^]*)$/.exec(rest) ?? [];
    jobs.push({
      when: words.slice(0, 5),
      user: user ?? owner,
      command: user === undefined ? command : rest,
      env: { ...env },
    });
  }
  return jobs;
}

const TABLES = { busybox: '/var/spool/cron/crontabs', gnu: '/var/spool/cron/crontabs' };

function* readJobs(folder: string, isSystem: boolean): Sys<Job[]> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return [];
  const jobs: Job[] = [];
  for (const { name } of entries) {
    if (isSystem && !/^[\w-]+$/.test(name)) continue;
    const text = yield* sys.attempt(sys.readText(`${folder}/${name}`));
    if (!(text instanceof SysError)) jobs.push(...jobsOf(text, isSystem ? undefined : name));
  }
  return jobs;
}

function* start(tool: Context, job: Job): Sys<number> {
  const shell = job.env['SHELL'] ?? '/bin/sh';
  const isRoot = job.user === 'root';
  const words = isRoot
    ? ['sh', '-c', job.command]
    : ['su', '-s', shell, '-c', job.command, job.user];
  const path = isRoot ? shell : ((yield* findProgram(tool.env, 'su')) ?? '/bin/su');
  const home = isRoot ? '/root' : '/';
  const env = {
    // BusyBox passes on its own environment. Debian's cron starts a new session.
    ...(tool.busybox ? tool.env : yield* pamEnvironment()),
    HOME: home,
    LOGNAME: job.user,
    PATH: tool.busybox ? (tool.env['PATH'] ?? '/usr/bin:/bin') : '/usr/bin:/bin',
    SHELL: shell,
    USER: job.user,
    ...job.env,
  };
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  return yield* sys.spawn({ path, argv: words, env, fds, cwd: home, setsid: true });
}

const MINUTE_US = 60_000_000;

/** Starts due jobs at the top of every minute. */
function* watchClock(tool: Context, folder: string, level: number): Sys<never> {
  for (;;) {
    yield* sys.turn('cron', {});
    const now = (yield* sys.clock()).unixUs;
    const next = (Math.floor(now / MINUTE_US) + 1) * MINUTE_US;
    yield* sys.attempt(sys.sleep(next - now), 'EINTR');
    let ended = yield* sys.attempt(sys.waitpidNow(-1), 'ECHILD');
    while (ended && !(ended instanceof SysError))
      ended = yield* sys.attempt(sys.waitpidNow(-1), 'ECHILD');
    if ((yield* sys.clock()).unixUs < next) continue;
    const jobs = yield* readJobs(folder, false);
    if (!tool.busybox) {
      const table = yield* sys.attempt(sys.readText('/etc/crontab'));
      if (!(table instanceof SysError)) jobs.push(...jobsOf(table, undefined));
      jobs.push(...(yield* readJobs('/etc/cron.d', true)));
    }
    for (const job of jobs) {
      if (!isDue(job.when, next)) continue;
      const pid = yield* start(tool, job);
      if (level <= 8)
        yield* tool.say(
          `crond: USER ${job.user} pid ${String(pid).padStart(3)} cmd ${job.command}\n`,
        );
    }
  }
}

function* runCrond(tool: Context): Sys<number> {
  const { flags, values } = yield* tool.options({ short: tool.busybox ? 'l:L:fbSc:d:' : 'fl:L:n' });
  const folder = values.get('c') ?? TABLES[tool.busybox ? 'busybox' : 'gnu'];
  if (!flags.has('f')) {
    // Without -f, run in the background: start a detached copy of this program with -f, and exit.
    const path = (yield* findProgram(tool.env, tool.name)) ?? `/usr/sbin/${tool.name}`;
    const rest = tool.args.filter((arg) => arg !== '-b');
    const fd = yield* sys.open('/dev/null', { read: true, write: true });
    const fds: [number, number][] = [0, 1, 2].map((to) => [to, fd]);
    yield* sys.spawn({ path, argv: [tool.name, '-f', ...rest], env: tool.env, fds, setsid: true });
    return 0;
  }
  const level = values.has('d') ? Number(values.get('d')) : Infinity;
  if (level !== Infinity)
    yield* tool.say(`crond: crond (busybox 1.35.0) started, log level ${level}\n`);
  return yield* watchClock(tool, folder, level);
}

function* runCrontab(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'lreiu:c:' });
  const user = values.get('u') ?? tool.env['USER'] ?? 'root';
  const folder = values.get('c') ?? TABLES[tool.busybox ? 'busybox' : 'gnu'];
  const path = `${folder}/${user}`;
  const there = yield* sys.attempt(sys.readText(path));
  if (flags.has('l')) {
    if (there instanceof SysError) {
      yield* tool.say(
        tool.busybox
          ? `crontab: can't open '${user}': No such file or directory\n`
          : `no crontab for ${user}\n`,
      );
      return 1;
    }
    yield* tool.print(there);
    return 0;
  }
  if (flags.has('r')) {
    if (there instanceof SysError) {
      if (!tool.busybox) yield* tool.say(`no crontab for ${user}\n`);
      return tool.busybox ? 0 : 1;
    }
    yield* sys.unlink(path);
    return 0;
  }
  let text: string;
  if (flags.has('e')) text = yield* edited(tool, 'crontab', there instanceof SysError ? '' : there);
  else {
    const [file = '-'] = operands;
    const bytes = yield* sys.attempt(sys.readInput(file, { isHeld: true }));
    if (bytes instanceof SysError) {
      yield* tool.say(
        tool.busybox
          ? `crontab: can't open '${file}': No such file or directory\n`
          : `${file}: No such file or directory\n`,
      );
      return 1;
    }
    text = decodeUtf8(bytes);
  }
  if (!tool.busybox) {
    const wrong = firstFault(text);
    if (wrong !== undefined) {
      yield* tool.say(
        `"${operands[0] ?? '-'}":${wrong}: bad minute\nerrors in crontab file, can't install.\n`,
      );
      return 1;
    }
  }
  yield* sys.makeDirectories(folder, 0o755);
  yield* sys.writeFile(path, text, 0o600);
  return 0;
}

function firstFault(text: string): number | undefined {
  const lines = text.split('\n');
  const at = lines.findIndex((line) => {
    const plain = line.trim();
    if (plain === '' || /^(#|@\w+\s|[A-Za-z_]\w*\s*=)/.test(plain)) return false;
    return !isSchedule(plain.split(/\s+/).slice(0, 5));
  });
  return at < 0 ? undefined : at + 1;
}

export const CRON_TOOLS: readonly Tool[] = [
  {
    name: 'crond',
    only: 'busybox',
    usage: 'crond [-fbS] [-l N] [-d N] [-L LOGFILE] [-c DIR]',
    run: runCrond,
  },
  {
    name: 'crontab',
    usage: 'crontab [-c DIR] [-u USER] [-ler]|[FILE]',
    run: runCrontab,
  },
];
/** Debian's cron daemon, which is installed by its own package. */
export const cron: Tool = { name: 'cron', run: runCrond };
