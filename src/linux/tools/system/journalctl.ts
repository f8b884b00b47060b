/** journalctl, for a journal that has only the entries of docker.service and the kernel. Models systemd 252. */
import { LinearRegExp, wordTable } from '../../../lib/base/index.ts';
import { compareText, formatFixedTime } from '../../../lib/go-compat/index.ts';
import { sys, type JournalLine, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import type { Context, Options, Tool } from '../tool.ts';
import { parseDate } from './date-text.ts';

const FOLLOW_US = 500_000;
const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];
const TIME_FORMATS: Readonly<Record<string, string>> = wordTable({
  short: '%b %d %H:%M:%S',
  'short-precise': '%b %d %H:%M:%S.%6N',
  'short-iso': '%Y-%m-%dT%H:%M:%S%z',
  'short-full': '%a %Y-%m-%d %H:%M:%S UTC',
});
const UNITS: Readonly<Record<string, string>> = wordTable({
  s: 'sec',
  m: 'min',
  h: 'hour',
  d: 'day',
});

/** An entry's text, with structured records formatted as logrus does. */
export function messageOf({ text, record, unixUs }: JournalLine): string {
  if (!record) return text;
  const head = { time: formatFixedTime(unixUs), level: record.level, msg: text };
  const fields = { ...record.fields, ...(record.nodeId ? { 'node.id': record.nodeId } : {}) };
  const sorted = (all: Record<string, string>) =>
    Object.entries(all).sort(([a], [b]) => compareText(a, b));
  if (record.isJson) return JSON.stringify(Object.fromEntries(sorted({ ...head, ...fields })));
  return [...Object.entries(head), ...sorted(fields)]
    .map(([key, value]) => `${key}=${/^[\w./@^+-]*$/.test(value) ? value : JSON.stringify(value)}`)
    .join(' ');
}

/**
 * Returns a journal entry's syslog priority. dockerd logs to stderr, so even its errors get the priority
 * "info".
 */
function priorityOf({ program, text, priority }: JournalLine): number {
  if (priority !== undefined) return priority;
  if (program === 'dockerd') return 6;
  return /^Failed|Refusing/.test(text) ? 3 : text.includes('Failed') ? 4 : 6;
}

export function* journalText(lines: readonly JournalLine[], output = 'short'): Sys<string> {
  const { nodename } = yield* sys.uname();
  const format = (line: JournalLine) => {
    const { unixUs, program } = line;
    const message = messageOf(line);
    const pid = program === 'systemd' ? 1 : line.pid;
    const isKernel = program === 'kernel';
    if (output === 'cat') return message;
    if (output !== 'json')
      return `${formatTime(TIME_FORMATS[output]!, unixUs)} ${nodename} ${program}${isKernel ? '' : `[${pid}]`}: ${message}`;
    return JSON.stringify({
      __REALTIME_TIMESTAMP: String(unixUs),
      _HOSTNAME: nodename,
      _PID: isKernel ? undefined : String(pid),
      PRIORITY: String(priorityOf(line)),
      SYSLOG_IDENTIFIER: program,
      MESSAGE: message,
    });
  };
  return lines.map((line) => `${format(line)}\n`).join('');
}

function parseTime(text: string, nowUs: number): number | undefined {
  if (/^(to|yester)day$/.test(text)) return parseDate(`00:00 ${text}`, nowUs);
  const spelled = text.replace(
    /(\d) ?([smhd]|min|sec|hours?|days?)\b/g,
    (_, digit: string, unit: string) => `${digit} ${UNITS[unit] ?? unit}`,
  );
  return parseDate(spelled, nowUs);
}

type Filter = (line: JournalLine) => boolean;

/** The filter for one option, or an error message. */
function filterOf(flag: string, value: string, nowUs: number, boot: number): Filter | string {
  switch (flag) {
    case 'S':
    case 'U': {
      const us = parseTime(value, nowUs);
      if (us === undefined) return `Failed to parse timestamp: ${value}`;
      return ({ unixUs }) => (flag === 'S' ? unixUs >= us : unixUs <= us);
    }
    case 'p': {
      const range = value
        .split('..')
        .map((name) => (/^[0-7]$/.test(name) ? Number(name) : PRIORITIES.indexOf(name)));
      if (range.includes(-1)) return `Unknown log level ${value}`;
      const least = range.length > 1 ? Math.min(...range) : 0;
      return (line) => priorityOf(line) >= least && priorityOf(line) <= Math.max(...range);
    }
    case 'b':
      return (line) => line.boot === Number(value) + (Number(value) > 0 ? 0 : boot);
    case 'k':
      return ({ program }) => program === 'kernel';
    case 'u':
      return ({ program }) => program !== 'kernel';
    case 't':
      return ({ program }) => program === value;
    case 'g':
      try {
        const pattern = new LinearRegExp(value, /[A-Z]/.test(value) ? '' : 'i');
        return (line) => pattern.test(messageOf(line));
      } catch {
        return `Bad pattern "${value}"`;
      }
    default:
      return () => true;
  }
}

function readOptions(tool: Context): Sys<Options> {
  // Join `-b` and `-n` with a value that follows (`-n 5` becomes `-n5`). Their values are optional, so the
  // option parser wouldn't take them from a separate argument.
  const args: string[] = [];
  for (const arg of tool.args) {
    const last = args.at(-1) ?? '';
    if (/^(-[a-z]*[bn]|--boot|--lines)$/.test(last) && /^(-?\d+|all)$/.test(arg))
      args[args.length - 1] += last.startsWith('--') ? `=${arg}` : arg;
    else args.push(arg);
  }
  const long = {
    unit: '=u',
    lines: '?n',
    boot: '?b',
    since: '=S',
    until: '=U',
    priority: '=p',
    grep: '=g',
    output: '=o',
    identifier: '=t',
    follow: 'f',
    reverse: 'r',
    quiet: 'q',
    dmesg: 'k',
    full: 'l',
    all: 'a',
    catalog: 'x',
    'pager-end': 'e',
    'no-pager': 'no-pager',
    utc: 'utc',
  };
  return tool.options({ short: 'aefklqrxu:n::b::S:U:p:g:o:t:', long }, args);
}

function* runJournalctl(tool: Context): Sys<number> {
  const unsupported = tool.args.find((arg) => /^--(vacuum|disk-usage|rotate|list-boots)/.test(arg));
  if (unsupported) return yield* tool.notSimulated(unsupported);
  const { flags, values, all, operands } = yield* readOptions(tool);
  if (operands.length > 0) return yield* tool.notSimulated('with match arguments');
  const output = values.get('o') ?? 'short';
  if (!TIME_FORMATS[output] && output !== 'cat' && output !== 'json')
    return yield* tool.notSimulated(output);
  const journal = yield* sys.readJournal(0);
  const { unixUs } = yield* sys.clock();
  const hasUnit =
    !values.has('u') ||
    all.some(([flag, unit = '']) => flag === 'u' && /^docker(\.service|\*)?$/.test(unit));
  const filters: Filter[] = [];
  // `-k` implies the current boot.
  const implied = flags.has('k') && !flags.has('b') ? [['b', '0'] as const] : [];
  for (const [flag, value = ''] of [...all, ...implied]) {
    const filter = filterOf(flag, value, unixUs, journal.at(-1)?.boot ?? 0);
    if (typeof filter === 'string') {
      yield* tool.say(`${filter}\n`);
      return 1;
    }
    filters.push(filter);
  }
  const matches: Filter = (line) => hasUnit && filters.every((filter) => filter(line));
  const count =
    values.get('n') || (flags.has('n') || (flags.has('f') && !values.has('S')) ? '10' : 'all');
  const found = journal.filter(matches);
  const lines = count === 'all' ? found : found.slice(Math.max(0, found.length - Number(count)));
  yield* tool.print(yield* journalText(flags.has('r') ? lines.toReversed() : lines, output));
  for (let seen = journal.at(-1)?.seq ?? 0; flags.has('f');) {
    yield* tool.flush();
    seen = yield* sys.turn('follow', seen);
    yield* sys.sleep(FOLLOW_US);
    const added = yield* sys.readJournal(seen);
    seen = added.at(-1)?.seq ?? seen;
    yield* tool.print(yield* journalText(added.filter(matches), output));
  }
  if (lines.length > 0) return 0;
  if (!flags.has('q') && TIME_FORMATS[output]) yield* tool.print('-- No entries --\n');
  return values.has('g') ? 1 : 0;
}

export const journalctl: Tool = { name: 'journalctl', run: runJournalctl };
