/** wget for plain HTTP, with the options, file naming and messages of GNU 1.21 and BusyBox. */
import { english } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { bytesOf } from '../../shell/index.ts';
import { type Context, type Options, type Tool } from '../tool.ts';
import { filePart, type Part } from './upload.ts';
import { fetchUrl, placeOf, statusText, timeNow, type Got, type Session } from './wget-http.ts';
import { lengthLine, openOutput, Output } from './wget-output.ts';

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
  let body: Part | undefined = post === undefined ? undefined : bytesOf(post);
  if (postFile !== undefined) {
    body = yield* tool.busybox ? tool.input(postFile) : postedFile(session, postFile);
    if (!body) return tool.busybox ? 1 : 3;
  }
  let code = 0;
  for (const target of operands) {
    code = (yield* download(session, target, body)) || code;
    if (code !== 0 && tool.busybox) break;
  }
  return code;
}

/** GNU wget has to know the length, so it can't post from a pipe. */
function* postedFile({ warn }: Session, path: string): Sys<Part | undefined> {
  const part = path === '-' ? new SysError('ENOENT') : yield* filePart(path);
  if (!(part instanceof SysError) && part.length !== undefined) return part;
  const reason = errnoText(part instanceof SysError ? part.errno : 'ESPIPE');
  yield* warn(`BODY data file '${path}' missing: ${reason}\n`);
  return undefined;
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

function* download(session: Session, target: string, body: Part | undefined): Sys<number> {
  const { tool, say } = session;
  const { flags } = session.options;
  const place = yield* placeOf(tool, target);
  const saving = yield* Output.of(session, place.path);
  const asksForHead = flags.has('spider') && !tool.busybox;
  if (asksForHead) yield* say('Spider mode enabled. Check if remote file exists.\n');
  const method = body ? 'POST' : asksForHead ? 'HEAD' : 'GET';
  const got = yield* fetchUrl(session, place, { method, body, saving });
  if (typeof got === 'number') return got;
  if (got.status === 416 && saving.state.size > 0 && !tool.busybox) {
    yield* say('\n    The file is already fully retrieved; nothing to do.\n\n');
    return 0;
  }
  if (got.status >= 400) return yield* reportError(session, got);
  if (flags.has('spider')) yield* reportFound(session, got);
  return 0;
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

function* reportFound({ tool, warn, isTerse }: Session, got: Got): Sys<unknown> {
  if (tool.busybox) return yield* warn('remote file exists\n');
  if (isTerse) return yield* warn(`${yield* timeNow()} URL: ${got.url} ${statusText(got)}\n`);
  const links = /html/.test(got.type ?? 'html')
    ? ' and could contain further links,\nbut recursion is disabled -- not retrieving'
    : '';
  return yield* warn(`${lengthLine(got)}Remote file exists${links}.\n\n`);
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
