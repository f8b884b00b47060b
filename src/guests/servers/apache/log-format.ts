/** `LogFormat` (`mod_log_config.c`). */
import { MONTH_NAMES, wordTable } from '../../../lib/base/index.ts';
import { logTime } from '../http-server.ts';
import { hostOf, type Visit } from './visit.ts';

type Item = (visit: Visit, argument: string) => string;

const orDash = (text: string | undefined) => (text === undefined || text === '' ? '-' : text);

function sentHeader({ sentLines }: Visit, name: string): string | undefined {
  const start = `${name.toLowerCase()}:`;
  return sentLines
    .find((line) => line.toLowerCase().startsWith(start))
    ?.slice(start.length)
    .trim();
}

function timeText({ startUs, endUs }: Visit, format: string): string {
  const isEnd = format.startsWith('end:');
  const text = format.replace(/^(begin|end):/, '');
  const us = isEnd ? endUs : startUs;
  if (text === '') return `[${logTime(us)}]`;
  const iso = new Date(Math.floor(us / 1000)).toISOString();
  const units = { sec: 1e6, msec: 1e3, usec: 1 } as const;
  if (text in units) return String(Math.floor(us / units[text as 'sec']));
  const parts: Readonly<Record<string, string>> = {
    Y: iso.slice(0, 4),
    m: iso.slice(5, 7),
    d: iso.slice(8, 10),
    H: iso.slice(11, 13),
    M: iso.slice(14, 16),
    S: iso.slice(17, 19),
    T: iso.slice(11, 19),
    F: iso.slice(0, 10),
    b: MONTH_NAMES[Number(iso.slice(5, 7)) - 1]!,
    z: '+0000',
    Z: 'UTC',
    s: String(Math.floor(us / 1e6)),
  };
  return text.replace(/%(\w)/g, (all, letter: string) => parts[letter] ?? all);
}

const headBytes = ({ request: { method, target, version, lines } }: Visit) =>
  [`${method} ${target} ${version}`, ...lines, '', ''].join('\r\n').length;

/** Of every connection by TLS. */
const TLS: Readonly<Record<string, string>> = wordTable({
  SSL_PROTOCOL: 'TLSv1.3',
  SSL_CIPHER: 'TLS_AES_128_GCM_SHA256',
});

const ITEMS: Readonly<Record<string, Item>> = wordTable<Readonly<Record<string, Item>>>({
  h: ({ request }) => request.peer.address,
  a: ({ request }) => request.peer.address,
  A: ({ request }) => request.local.address,
  l: () => '-',
  u: ({ user }) => orDash(user),
  t: timeText,
  r: ({ request: { method, target, version } }) => `${method} ${target} ${version}`,
  s: ({ status }) => String(status),
  b: ({ sent }) => (sent === 0 ? '-' : String(sent)),
  B: ({ sent }) => String(sent),
  i: ({ request }, name) => orDash(request.headers[name.toLowerCase()]),
  o: (visit, name) => orDash(sentHeader(visit, name)),
  e: ({ env }, name) => orDash(env[name]),
  C: ({ request }, name) =>
    orDash(
      (request.headers['cookie'] ?? '')
        .split(/; */)
        .find((one) => one.startsWith(`${name}=`))
        ?.slice(name.length + 1),
    ),
  v: ({ server, running }) => server.name ?? running.hostname,
  V: hostOf,
  p: ({ request, server }, which) =>
    String(
      which === 'remote'
        ? request.peer.port
        : which === 'local'
          ? request.local.port
          : (server.port ?? 80),
    ),
  U: ({ loggedUri }) => loggedUri,
  q: ({ args }) => (args === '' ? '' : `?${args}`),
  f: ({ file }) => orDash(file),
  m: ({ request }) => request.method,
  H: ({ request }) => request.version,
  D: ({ startUs, endUs }) => String(endUs - startUs),
  T: ({ startUs, endUs }, unit) =>
    String(Math.floor((endUs - startUs) / (unit === 'us' ? 1 : unit === 'ms' ? 1e3 : 1e6))),
  P: ({ running }) => String(running.pid),
  X: ({ sentLines }) => (sentLines.includes('Connection: close') ? '-' : '+'),
  k: () => '0',
  L: () => '-',
  R: () => '-',
  I: (visit) => String(headBytes(visit) + visit.request.body.length),
  x: ({ isSecure }, name) => orDash(isSecure ? TLS[name] : undefined),
  O: ({ sent, sentLines }) => String([...sentLines, '', ''].join('\r\n').length + sent),
});

const ITEM = /%(?:[<>]|!?[\d,]+)*(?:\{([^}]*)\})?[<>]?(\^?.)/g;

/** Answers what httpd says about an item that it does not know. */
export function checkFormat(format: string): string | undefined {
  for (const [, , letter = ''] of format.matchAll(ITEM))
    if (letter !== '%' && !Object.hasOwn(ITEMS, letter))
      return `Unrecognized LogFormat directive %${letter}`;
  return undefined;
}

export const logLine = (format: string, visit: Visit): string =>
  format
    .replace(ITEM, (_all, argument: string | undefined, letter: string) =>
      letter === '%' ? '%' : (ITEMS[letter]?.(visit, argument ?? '') ?? '-'),
    )
    .replace(/\\([nt])/g, (_all, letter) => (letter === 'n' ? '\n' : '\t'));
