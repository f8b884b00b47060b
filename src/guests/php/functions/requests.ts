/** What is sent besides a page, and what comes with a request. */
import { english } from '../../../lib/base/index.ts';
import { sys } from '../../../linux/kernel/index.ts';
import {
  arrayOf,
  Float,
  isInt,
  keyOf,
  parsed,
  PhpArray,
  record,
  textOf,
  truthOf,
  wholeOf,
  type Value,
} from '../values.ts';
import { define } from './define.ts';
import { decoded, encoded } from './text.ts';

export const reportWholePage = () =>
  sys.notice('php', english`A page is sent only when its script has ended, even after flush().`);

export const REQUESTS = define({
  ob_start: (php) => php.output.push('') > 0,
  'ob_get_clean ob_get_flush': (php) => (php.output.length > 1 ? php.output.pop()! : false),
  ob_get_contents: (php) => (php.output.length > 1 ? php.output.at(-1)! : false),
  ob_end_clean: (php) => php.output.length > 1 && php.output.pop() !== undefined,
  'ob_end_flush ob_flush': (php) => {
    if (php.output.length > 1) php.echo(php.output.pop()!);
    return true;
  },
  ob_get_level: (php) => php.output.length - 1,
  flush: function* (php) {
    if (php.sapi !== 'cli') yield* reportWholePage();
    yield* php.drain();
    return null;
  },
  'header/1': (php, [line, replaces = true, code]) => {
    const text = textOf(line!);
    if (php.headersSent) {
      php.complain('Warning', 'Cannot modify header information - headers already sent');
      return null;
    }
    const status = /^HTTP\/\S+ (\d+)/.exec(text)?.[1];
    if (status !== undefined) php.status = Number(status);
    else {
      const [, name = ''] = /^([^:]+):/.exec(text) ?? [];
      if (truthOf(replaces))
        php.headers = php.headers.filter(
          (each) => !each.toLowerCase().startsWith(`${name.toLowerCase()}:`),
        );
      php.headers.push(text);
      if (name.toLowerCase() === 'location' && php.status === 200) php.status = 302;
    }
    if (code !== undefined) php.status = wholeOf(code);
    return null;
  },
  header_remove: (php, [name]) => {
    php.headers =
      name === undefined
        ? []
        : php.headers.filter(
            (each) => !each.toLowerCase().startsWith(`${textOf(name).toLowerCase()}:`),
          );
    return null;
  },
  headers_sent: (php) => php.headersSent,
  headers_list: (php) => arrayOf(php.headers),
  http_response_code: (php, [code]) => {
    const before = php.status;
    if (code !== undefined) php.status = wholeOf(code);
    return before;
  },
  'setcookie/1': (php, [name, value = '', expires = 0, path = '', ...rest]) => {
    const options = expires instanceof PhpArray ? expires : undefined;
    const at = wholeOf(options?.get('expires') ?? (options ? 0 : expires));
    const folder = textOf(options?.get('path') ?? path);
    const [domain = '', isSecure = false, isHttpOnly = false, sameSite = ''] = options
      ? ['domain', 'secure', 'httponly', 'samesite'].map((key) => options.get(key))
      : rest;
    const more = [
      ...(at > 0
        ? [
            `expires=${textOf(php.callDate('D, d M Y H:i:s', at))} GMT`,
            `Max-Age=${Math.max(0, at - Math.floor(php.nowUs / 1e6))}`,
          ]
        : []),
      ...(folder === '' ? [] : [`path=${folder}`]),
      ...(truthOf(domain) ? [`domain=${textOf(domain)}`] : []),
      ...(truthOf(isSecure) ? ['secure'] : []),
      ...(truthOf(isHttpOnly) ? ['HttpOnly'] : []),
      ...(truthOf(sameSite) ? [`SameSite=${textOf(sameSite)}`] : []),
    ];
    php.headers.push(
      `Set-Cookie: ${textOf(name!)}=${encoded(textOf(value), false)}${more.map((each) => `; ${each}`).join('')}`,
    );
    return true;
  },
  'http_build_query/1': (_p, [x]) => {
    const parts: string[] = [];
    const walk = (value: Value, name: string) => {
      if (value instanceof PhpArray)
        for (const key of value.entries.keys())
          walk(
            value.get(key)!,
            name === '' ? encoded(String(key), true) : `${name}%5B${encoded(String(key), true)}%5D`,
          );
      else if (value !== null)
        parts.push(`${name}=${encoded(textOf(value === false ? 0 : value), true)}`);
    };
    walk(x!, '');
    return parts.join('&');
  },
  'parse_str&1/2': (_p, [x], refs) => {
    refs[1]!.v = queryOf(textOf(x!));
    return null;
  },
  'parse_url/1': (_p, [x, part]) => {
    const [, scheme, user, pass, host, port, path, query, fragment] =
      /^(?:([a-z][\w+.-]*):)?(?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?#]*)(?::(\d+))?)?([^?#]*)?(?:\?([^#]*))?(?:#(.*))?$/i.exec(
        textOf(x!),
      ) ?? [];
    const found = record(
      Object.fromEntries(
        Object.entries({
          scheme,
          host,
          port: port === undefined ? undefined : Number(port),
          user,
          pass,
          path,
          query,
          fragment,
        }).filter(([, value]) => value !== undefined && value !== ''),
      ) as Record<string, Value>,
    );
    return part === undefined || part === -1
      ? found
      : (found.get(
          ['scheme', 'host', 'port', 'user', 'pass', 'path', 'query', 'fragment'][wholeOf(part)] ??
            '',
        ) ?? null);
  },
  'filter_var/1': (_p, [x, kind = 516]) => filtered(x!, wholeOf(kind)),
  'filter_input/2': (php, [where, name, kind = 516]) => {
    const found = php.globals.get(
      ['_POST', '_GET', '_COOKIE', '', '_ENV', '_SERVER'][wholeOf(where!)] ?? '',
    )?.v;
    const value = found instanceof PhpArray ? found.get(textOf(name!)) : undefined;
    return value === undefined ? null : filtered(value, wholeOf(kind));
  },
  'move_uploaded_file is_uploaded_file': () => false,
});

function filtered(x: Value, kind: number): Value {
  const text = textOf(x).trim();
  switch (kind) {
    case 257:
      return /^[+-]?(?:0|[1-9]\d*)$/.test(text) && isInt(parsed(text)) ? parsed(text) : false;
    case 258:
      return /^(?:1|true|on|yes)$/i.test(text);
    case 259:
      return text !== '' && !Number.isNaN(Number(text)) ? new Float(Number(text)) : false;
    case 273:
      return /^[a-z][\w+.-]*:\/\/[^\s/?#]+/i.test(text) ? text : false;
    case 274:
      return /^[\w.!#$%&'*+/=?^`{|}~-]+@[A-Za-z\d-]+(?:\.[A-Za-z\d-]+)+$/.test(text) ? text : false;
    case 275:
      return /^(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.|$)){4}$/.test(text) ||
        /^[\da-f:]*:[\da-f:]+$/i.test(text)
        ? text
        : false;
    default:
      return textOf(x);
  }
}

/** `a=1&b[]=2&c[d]=3` */
export function queryOf(text: string): PhpArray {
  const found = new PhpArray();
  for (const part of text.split('&').filter((each) => each !== '')) {
    const [left = '', right = ''] = part.split(/=(.*)/s);
    const name = decoded(left.replaceAll('+', ' '));
    const value = decoded(right.replaceAll('+', ' '));
    const [, first = name, rest = ''] = /^([^[]+)((?:\[[^\]]*\])+)$/.exec(name) ?? [];
    const keys = [...rest.matchAll(/\[([^\]]*)\]/g)].map(([, key]) => key!);
    let at = found;
    let key = keyOf(first.replace(/[. ]/g, '_'));
    for (const next of keys) {
      const inner = at.get(key);
      const array = inner instanceof PhpArray ? inner : new PhpArray();
      at.set(key, array);
      at = array;
      key = next === '' ? array.next : keyOf(next);
    }
    at.set(key, value);
  }
  return found;
}
