/** Go's `mime.ParseMediaType`: returns the media type of a `Content-Type` header, or an error. */

const TOKEN = /^[!#$%&'*+\-.^_`|~0-9A-Za-z]+/;
const PARAMETER =
  /^\s*;\s*([!#$%&'*+\-.^_`|~0-9A-Za-z]+)\s*=\s*("(?:[^"\\\r\n]|\\.)*"|[!#$%&'*+\-.^_`|~0-9A-Za-z]+)/;

export function parseMediaType(
  header: string,
): { readonly type: string } | { readonly flaw: string } {
  const type = header.split(';')[0]!.trim().toLowerCase();
  const flaw = flawOfType(type) ?? flawOfParameters(header.slice(header.split(';')[0]!.length));
  return flaw === undefined ? { type } : { flaw: `mime: ${flaw}` };
}

function flawOfType(type: string): string | undefined {
  const main = TOKEN.exec(type)?.[0];
  if (main === undefined) return 'no media type';
  const rest = type.slice(main.length);
  if (rest === '') return undefined;
  if (!rest.startsWith('/')) return 'expected slash after first token';
  const sub = TOKEN.exec(rest.slice(1))?.[0];
  if (sub === undefined) return 'expected token after slash';
  return rest.length > sub.length + 1 ? 'unexpected content after media subtype' : undefined;
}

function flawOfParameters(text: string): string | undefined {
  const seen = new Map<string, string>();
  for (let rest = text; rest.trim() !== '';) {
    const match = PARAMETER.exec(rest);
    if (!match) return rest.trim() === ';' ? undefined : 'invalid media parameter';
    const [whole, name = '', value = ''] = match;
    const key = name.toLowerCase();
    if (seen.has(key) && seen.get(key) !== value) return 'duplicate parameter name';
    seen.set(key, value);
    rest = rest.slice(whole.length);
  }
  return undefined;
}
