/** curl's option parser: `-sS`, values attached or separate. Models `src/tool_getparam.c`. */
import { english, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import type { Context, Options } from '../tool.ts';

const SHORT = 'sSiIvo:Ow:X:d:H:m:LfkA:u:G46e:b:c:x:NF:T:#r:jRaqZhE:0C:D:JY:y:gVBn1';
const LONG: Readonly<Record<string, string>> = wordTable({
  silent: 's',
  'show-error': 'S',
  include: 'i',
  head: 'I',
  verbose: 'v',
  output: '=o',
  'remote-name': 'O',
  'write-out': '=w',
  request: '=X',
  data: '=d',
  'data-raw': '=data-raw',
  'data-binary': '=data-binary',
  'data-ascii': '=d',
  'data-urlencode': '=data-urlencode',
  json: '=json',
  form: '=F',
  'form-string': '=form-string',
  'upload-file': '=T',
  header: '=H',
  'max-time': '=m',
  'connect-timeout': '=connect-timeout',
  location: 'L',
  fail: 'f',
  insecure: 'k',
  cacert: '=cacert',
  cert: '=E',
  key: '=key',
  'user-agent': '=A',
  user: '=u',
  get: 'G',
  ipv4: '4',
  ipv6: '6',
  referer: '=e',
  cookie: '=b',
  'unix-socket': '=unix-socket',
  retry: '=retry',
  'retry-delay': '=retry-delay',
  'retry-connrefused': 'retry-connrefused',
  'no-buffer': 'N',
  'no-progress-meter': 'no-progress-meter',
  url: '=url',
  version: 'version',
  help: 'h',
  manual: 'h',
  'max-redirs': '=max-redirs',
  'fail-with-body': 'fail-with-body',
  compressed: 'compressed',
  'http1.1': 'http1.1',
  'http1.0': '0',
  range: '=r',
  'continue-at': '=C',
  'dump-header': '=D',
  'remote-header-name': 'J',
  'cookie-jar': '=c',
  'create-dirs': 'create-dirs',
  'output-dir': '=output-dir',
  resolve: '=resolve',
  'retry-all-errors': 'retry-all-errors',
  // Options that are accepted but have no effect here.
  ...Object.fromEntries(
    (
      '=proto =proto-redir =proto-default =ciphers =tls-max =retry-max-time =limit-rate =speed-time ' +
      '=speed-limit =keepalive-time =noproxy =max-filesize tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 ssl ' +
      'ssl-reqd ssl-no-revoke http2 http2-prior-knowledge globoff path-as-is progress-bar remote-time ' +
      'no-keepalive no-sessionid tcp-nodelay tcp-fastopen location-trusted fail-early disable ' +
      'styled-output no-styled-output anyauth basic junk-session-cookies parallel'
    )
      .split(' ')
      .map((name) => [name.replace('=', ''), name === 'location-trusted' ? 'L' : name]),
  ),
});

export function* parseOptions(tool: Context): Sys<Options> {
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const all: [string, string | undefined][] = [];
  const operands: string[] = [];
  const { args } = tool;
  const add = (name: string, value?: string) => {
    flags.add(name);
    if (value !== undefined) values.set(name, value);
    all.push([name, value]);
  };
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    if (arg.startsWith('--') && arg.length > 2) {
      const target = LONG[arg.slice(2)];
      if (target === undefined) yield* badOption(`option ${arg}: is unknown`);
      if (!target!.startsWith('=')) add(target!);
      else if (i + 1 >= args.length) yield* badOption(`option ${arg}: requires parameter`);
      else add(target!.slice(1), args[++i]!);
      continue;
    }
    if (!arg.startsWith('-') || arg === '-') {
      operands.push(arg);
      continue;
    }
    for (let k = 1; k < arg.length; k++) {
      const place = SHORT.indexOf(arg[k]!);
      if (place < 0 || arg[k] === ':') yield* badOption(`option -${arg[k]!}: is unknown`);
      if (SHORT[place + 1] !== ':') {
        add(arg[k]!);
        continue;
      }
      if (k + 1 < arg.length) add(arg[k]!, arg.slice(k + 1));
      else if (i + 1 >= args.length) yield* badOption(`option -${arg[k]!}: requires parameter`);
      else add(arg[k]!, args[++i]!);
      break;
    }
  }
  for (const [name, shown] of [
    ['m', '-m'],
    ['connect-timeout', '--connect-timeout'],
  ] as const)
    if (!/^(\d+\.?\d*|\.\d+)$/.test(values.get(name) ?? '0'))
      yield* badOption(
        `option ${name === 'm' && args.includes('--max-time') ? '--max-time' : shown}: expected a proper numerical parameter`,
      );
  return { flags, values, all, operands };
}

export const URLS_MAX = 10_000;

/** The URLs, with numeric ranges such as `[1-5]` expanded. The list stops soon after `URLS_MAX`. */
export function urlsOf({ all, operands, flags }: Options): string[] {
  const given = [...all.filter(([name]) => name === 'url').map(([, url]) => url!), ...operands];
  if (flags.has('g') || flags.has('globoff')) return given;
  const urls: string[] = [];
  const expand = (done: string, rest: string) => {
    const [, before, from = '', to, after = ''] =
      /^(.*?)\[(\d{1,9})-(\d{1,9})\](.*)$/.exec(rest) ?? [];
    if (before === undefined || Number(from) > Number(to) || done.length > 1000)
      urls.push(done + rest);
    else
      for (let n = Number(from); n <= Number(to) && urls.length <= URLS_MAX; n++)
        expand(done + before + String(n).padStart(from.length, '0'), after);
  };
  for (const url of given) expand('', url);
  return urls;
}

/** Raises a notice for the options that would change a transfer's route or duration. */
export function* reportIgnored({ env }: Context, { flags }: Options, urls: number): Sys<void> {
  if (env['http_proxy']) yield* sys.notice('curl', english`${'http_proxy'} has no effect`);
  const names = ['x', 'y', 'Y', 'speed-time', 'speed-limit', 'limit-rate', 'retry-max-time'];
  for (const name of urls > 1 ? [...names, 'Z', 'parallel'] : names) {
    const option = `${name.length > 1 ? '--' : '-'}${name}`;
    if (flags.has(name)) yield* sys.notice('curl', english`${option} has no effect`);
  }
}

export class UsageFault extends Error {}

// eslint-disable-next-line require-yield -- only throws, but callers need a generator for `yield*`
function* badOption(text: string): Sys<never> {
  throw new UsageFault(text);
}
