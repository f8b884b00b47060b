/** wget for plain HTTP, with the options, file naming and messages of GNU 1.21 and BusyBox. */
import { english } from '../../../lib/base';
import { errnoText, sys, SysError, type Sys } from '../../kernel';
import { bytesOf } from '../../shell';
import { baseName, joinPath, statOrNone } from '../files/paths';
import { ToolExit, type Context, type Options, type Tool } from '../tool';
import { fetchUrl, placeOf, statusText, timeNow, type Got, type Session } from './wget-http';

const USAGE = 'Usage: wget [OPTION]... [URL]...';
const HINT = `${USAGE}\n\nTry \`wget --help' for more options.\n`;

const LONG = {
  continue: 'c',
  quiet: 'q',
  'output-document': '=O',
  'output-file': '=o',
  'directory-prefix': '=P',
  spider: 'spider',
  timeout: '=T',
  tries: '=t',
  'server-response': 'S',
  'user-agent': '=U',
  'post-data': '=post',
  'post-file': '=post-file',
  header: '=header',
  'no-check-certificate': 'k',
  'no-verbose': 'nv',
};

function* run(tool: Context): Sys<number> {
  // BusyBox accepts `-t` and `-n`, and ignores them.
  const options = yield* tool.options({
    short: 'cqO:o:P:ST:U:Y:t:n:',
    long: { ...LONG, ...(tool.busybox ? { proxy: '=Y' } : { 'max-redirect': '=redirects' }) },
  });
  const { operands, values } = options;
  if (operands.length === 0) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.say(`wget: missing URL\n${HINT}`);
    return 1;
  }
  const session = yield* openSession(tool, options);
  if (tool.env['http_proxy'] && values.get('Y') !== 'off')
    yield* sys.notice('wget', english`${'http_proxy'} has no effect`);
  const post = values.get('post');
  const postFile = values.get('post-file');
  let body = post === undefined ? undefined : bytesOf(post);
  if (postFile !== undefined) {
    body = yield* tool.input(postFile);
    if (!body) return tool.busybox ? 1 : 3;
  }
  let code = 0;
  for (const target of operands) {
    code = (yield* download(session, target, body)) || code;
    if (code !== 0 && tool.busybox) break;
  }
  return code;
}

const SECONDS_IN = { '': 1, s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };

/** Checks the values of the options. A timeout or a number of tries of 0 means no limit. */
function* openSession(tool: Context, options: Options): Sys<Session> {
  const { flags, values, all } = options;
  const timeout = values.get('T') ?? '900';
  if (tool.busybox && !/^\d+$/.test(timeout)) yield* tool.fail(`invalid number '${timeout}'`);
  const [, count, unit] = /^(\d+\.?\d*|\.\d+)([smhdw]?)$/.exec(timeout) ?? [];
  if (count === undefined) yield* tool.fail(`--timeout: Invalid time period '${timeout}'`, 2);
  let isTerse = false;
  for (const [key, value = ''] of tool.busybox ? [] : all) {
    if (key === 'n' && value !== 'v') yield* tool.notSimulated(`-n${value}`);
    if (key === 'n' || key === 'nv') isTerse = true;
    if (key === 'header' && !/^([^\s:]+:.*)?$/.test(value))
      yield* tool.fail(`--header: Invalid header '${value}'.`, 2);
    if ((key === 't' && value !== 'inf') || key === 'redirects') {
      const name = key === 't' ? 'tries' : 'max-redirect';
      if (!/^\d+$/.test(value)) yield* tool.fail(`--${name}: Invalid number '${value}'.`, 2);
    }
  }
  const log = values.get('o');
  const logFd = log === undefined ? 2 : yield* openOutput(tool, log, false);
  const warn = (text: string) => sys.write(logFd, flags.has('q') ? '' : text);
  const seconds = Number(count) * SECONDS_IN[unit as keyof typeof SECONDS_IN];
  return {
    tool,
    options,
    logFd,
    warn,
    say: (text) => warn(isTerse ? '' : text),
    isTerse,
    timeoutUs: Math.round(seconds * 1e6) || Infinity,
    tries: Number(values.get('t') ?? 20) || Infinity,
    redirectsMax: tool.busybox ? 15 : Number(values.get('redirects') ?? 20),
  };
}

function* openOutput(tool: Context, name: string, append: boolean): Sys<number> {
  if (name === '-') return 1;
  const fd = yield* sys.attempt(
    sys.open(name, { write: true, create: true, append, truncate: !append }, 0o666),
  );
  if (!(fd instanceof SysError)) return fd;
  if (tool.busybox) yield* tool.warnFile(name, fd);
  else yield* tool.say(`${name}: ${errnoText(fd.errno)}\n`);
  throw new ToolExit(1);
}

function* download(session: Session, target: string, body: Uint8Array | undefined): Sys<number> {
  const { tool, say } = session;
  const { flags, values } = session.options;
  const place = yield* placeOf(tool, target);
  const folder = values.get('P');
  const page = place.path.replace(/\?.*$/, '').replace(/^.*\//, '') || 'index.html';
  const wanted = values.get('O') ?? (folder ? joinPath(folder, page) : page);
  const offset = flags.has('c') && wanted !== '-' ? ((yield* statOrNone(wanted))?.size ?? 0) : 0;
  const asksForHead = flags.has('spider') && !tool.busybox;
  if (asksForHead) yield* say('Spider mode enabled. Check if remote file exists.\n');
  const method = body ? 'POST' : asksForHead ? 'HEAD' : 'GET';
  const got = yield* fetchUrl(session, place, { method, body, offset });
  if (typeof got === 'number') return got;
  if (got.status === 416 && offset > 0 && !tool.busybox) {
    yield* say('\n    The file is already fully retrieved; nothing to do.\n\n');
    return 0;
  }
  if (got.status >= 400) return yield* reportError(session, got);
  if (flags.has('spider')) {
    yield* reportFound(session, got);
    return 0;
  }
  const isNamed = values.has('O') || flags.has('c');
  const name = isNamed ? wanted : yield* freeName(tool, wanted);
  if (folder && !values.has('O') && !tool.busybox) yield* sys.makeDirectories(folder);
  // If the server ignores the range, GNU wget skips what it has, and BusyBox starts again.
  const isWhole = offset > 0 && got.status !== 206;
  const kept = isWhole && tool.busybox ? 0 : offset;
  if (kept < offset) yield* tool.say('wget: restart failed\n');
  const rest = got.body.subarray(isWhole ? kept : 0);
  const fd = yield* openOutput(tool, name, kept > 0 || session.appends === true);
  yield* reportSaving(session, name, got, kept + rest.length);
  yield* sys.write(fd, rest);
  if (name !== '-') yield* sys.close(fd);
  session.appends = values.has('O');
  yield* reportSaved(session, name, got, kept + rest.length);
  return 0;
}

/** If the file exists, GNU wget appends `.1`, `.2` and so on, but BusyBox fails. */
function* freeName(tool: Context, name: string): Sys<string> {
  if (!(yield* statOrNone(name))) return name;
  if (tool.busybox) return yield* tool.fail(`can't open '${name}': File exists`);
  let n = 1;
  while (yield* statOrNone(`${name}.${n}`)) n++;
  return `${name}.${n}`;
}

function* reportError({ tool, options, warn, isTerse }: Session, got: Got): Sys<number> {
  if (tool.busybox) {
    yield* sys.write(2, `wget: server returned error: ${got.lines[0]}\n`);
    return 1;
  }
  const text = options.flags.has('spider')
    ? 'Remote file does not exist -- broken link!!!'
    : `${yield* timeNow()} ERROR ${got.status}: ${statusText(got).slice(4)}.`;
  yield* warn(isTerse ? `${got.url}:\n${text}\n` : `${text}\n\n`);
  return 8;
}

const lengthLine = ({ length, type = 'text/html' }: Got, total = length) =>
  `Length: ${total ?? 'unspecified'}${total === length ? '' : `, ${length} remaining`} [${type}]\n`;

function* reportFound({ tool, warn, isTerse }: Session, got: Got): Sys<unknown> {
  if (tool.busybox) return yield* warn('remote file exists\n');
  if (isTerse) return yield* warn(`${yield* timeNow()} URL: ${got.url} ${statusText(got)}\n`);
  const links = /html/.test(got.type ?? 'html')
    ? ' and could contain further links,\nbut recursion is disabled -- not retrieving'
    : '';
  return yield* warn(`${lengthLine(got)}Remote file exists${links}.\n\n`);
}

function reportSaving({ tool, say }: Session, name: string, got: Got, size: number): Sys<unknown> {
  if (tool.busybox) return say(name === '-' ? 'writing to stdout\n' : `saving to '${name}'\n`);
  const length = lengthLine(got, got.status === 206 ? size : got.length);
  return say(`${length}Saving to: '${name === '-' ? 'STDOUT' : name}'\n`);
}

function* reportSaved(session: Session, name: string, got: Got, size: number): Sys<unknown> {
  const { tool, warn, logFd, isTerse } = session;
  const isStdout = name === '-';
  const saved = isStdout ? 'written to stdout' : `'${name}' saved`;
  if (tool.busybox) {
    const bar = `${baseName(name).padEnd(20).slice(0, 20)} 100% |${'*'.repeat(32)}| ${String(size).padStart(5)}  0:00:00 ETA\n`;
    return yield* warn(`${logFd === 2 ? bar : ''}${saved}\n`);
  }
  const when = yield* timeNow();
  const counts = got.length === undefined ? `[${size}]` : `[${size}/${size}]`;
  if (isTerse) return yield* warn(`${when} URL:${got.url} ${counts} -> "${name}" [1]\n`);
  const speed = rate(got.body.length, got.us);
  const seconds = got.us < 500 ? '0s' : `${Number((got.us / 1e6).toPrecision(1))}s`;
  const bar = (yield* sys.isatty(logFd))
    ? `\r${name.slice(0, 19).padEnd(19)} 100%[===================>] ${sized(size).padStart(7)}  --.-KB/s    in ${seconds.padEnd(8)}`
    : dots(size, speed, seconds);
  return yield* warn(
    `\n${bar}\n\n${when} (${speed.replace(/.$/, ' $&')}B/s) - ${saved} ${counts}\n\n`,
  );
}

const UNITS = ['', 'K', 'M', 'G'];

/** Formats a transfer rate as three digits and a unit. */
function rate(bytes: number, us: number): string {
  let value = (bytes * 1e6) / Math.max(us, 1);
  let unit = 0;
  for (; value >= 1024 && unit < 3; unit++) value /= 1024;
  return `${value.toFixed(value < 10 ? 2 : value < 100 ? 1 : 0)}${UNITS[Math.max(1, unit)]!}`;
}

const sized = (bytes: number): string => (bytes < 1024 ? String(bytes) : rate(bytes, 1e6));

/** Progress for non-terminal output: one dot per KiB, fifty per line. */
function dots(size: number, speed: string, seconds: string): string {
  const rows: string[] = [];
  for (let at = 0; at === 0 || at < size; at += 51_200) {
    const count = Math.min(50, Math.floor((size - at) / 1024));
    const groups = '.'.repeat(count).padEnd(50).match(/.{10}/g)!;
    const done = Math.min(100, Math.floor(((at + 51_200) / Math.max(size, 1)) * 100));
    const isLast = at + 51_200 >= size;
    rows.push(
      `${String(at / 1024).padStart(6)}K ${groups.join(' ')}${String(isLast ? 100 : done).padStart(3)}% ${speed}${isLast ? `=${seconds}` : ' 0s'}`,
    );
  }
  return rows.join('\n');
}

export const wget: Tool = {
  name: 'wget',
  fixedName: true,
  longNames: true,
  usage: `wget [-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]
	[--post-data STR | --post-file FILE] [-Y on/off]
	[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...`,
  gnuUsage: `GNU Wget 1.21.3, a non-interactive network retriever.\n${USAGE}`,
  usageText: HINT,
  usageStatus: 2,
  run,
};
