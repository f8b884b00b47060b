/** The rules that decide whether the app, a placeholder or nothing responds on a published port. */

export interface Verdict {
  readonly result: 'app' | 'placeholder' | 'failed';
  readonly reason?: string;
}
/** Runs a command on the simulated node. `text` has both output streams. */
export type Shell = (command: string) => { readonly exitCode: number; readonly text: string };

export const APP: Verdict = { result: 'app' };
export const failed = (reason: string): Verdict => ({ result: 'failed', reason });
export const quoted = (word: string) => `'${word.replaceAll("'", `'\\''`)}'`;

/** Container ports of databases and brokers, where curl exits with 1 (a non-HTTP reply) or 52 (an empty reply). */
const NOT_HTTP = [3306, 5432, 5672, 6379, 11211, 27017];

function get(shell: Shell, url: string) {
  const { exitCode, text } = shell(`curl -sSik -m 10 -H 'Accept: text/html,*/*' ${quoted(url)}`);
  const [head = '', body = ''] = text.split(/\r\n\r\n(.*)/s);
  return { exitCode, head, body, status: Number(head.split(' ')[1]) };
}

export function probePort(
  shell: Shell,
  published: number,
  target: number,
  host = 'localhost',
): Verdict {
  const plain = probe(shell, `http://${host}:${published}/`, NOT_HTTP.includes(target));
  if (plain.result !== 'failed' || target % 1000 !== 443) return plain;
  return probe(shell, `https://${host}:${published}/`, false);
}

function probe(shell: Shell, url: string, isDatabase: boolean, redirects = 0): Verdict {
  const { exitCode, head, body, status } = get(shell, url);
  if (isDatabase && [1, 52].includes(exitCode)) return APP;
  if (exitCode !== 0) return failed(head.trim());
  if (status >= 500) return failed(`HTTP ${status}`);
  const label =
    /^drydock-placeholder: (.*)/im.exec(head) ??
    /<meta name="drydock-placeholder" content="([^"]*)/.exec(body);
  if (label) return { result: 'placeholder', reason: label[1]! };
  const location = /^location: (\S+)/im.exec(head)?.[1];
  if (location !== undefined) {
    const next = new URL(location, url);
    if (next.origin !== new URL(url).origin) return APP;
    return redirects < 5 ? probe(shell, next.href, false, redirects + 1) : failed('redirect loop');
  }
  if (body.includes('not simulated')) return failed('the page says "not simulated"');
  const scripts = [...body.matchAll(/<script[^>]* src="([^"]+)"/g)]
    .map(([, path]) => new URL(path!, url))
    .filter(({ origin }) => origin === new URL(url).origin)
    .map(({ href }) => get(shell, href));
  if (scripts.some((script) => script.body.startsWith('throw new Error("not simulated')))
    return failed('empty page');
  const text = body.replace(/<(head|script|noscript|style)\b.*?<\/\1>|<!--.*?-->|<[^>]*>/gis, '');
  const hasScript = scripts.some(
    (script) => script.status === 200 && /^\s*[^\s<]/.test(script.body),
  );
  return text.trim() !== '' || hasScript ? APP : failed('empty page');
}
