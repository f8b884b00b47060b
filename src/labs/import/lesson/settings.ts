/** Settings of a site or a page, in YAML, TOML or JSON. Names are lowercased, because Hugo ignores case. */
import { parse as parseToml } from 'smol-toml';
import { parseDocument } from 'yaml';

export type Settings = ReadonlyMap<string, unknown>;

export function settingsIn(value: unknown): Settings {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return new Map(entries.map(([name, each]) => [name.toLowerCase(), each]));
}

export const listOf = (value: unknown): unknown[] => [value ?? []].flat();
export const textsOf = (value: unknown): string[] =>
  listOf(value).filter((each) => typeof each === 'string');

/** Undefined unless the value is a Boolean, in any spelling that a generator takes. */
export function flagOf(value: unknown): boolean | undefined {
  const word = typeof value === 'object' ? '' : `${value as string}`;
  if (/^(true|yes|on|1)$/i.test(word)) return true;
  return /^(false|no|off|0)$/i.test(word) ? false : undefined;
}

const DATE = /^(\d{4}-\d\d-\d\d)(?:[T ]+(\d\d:\d\d(?::\d\d)?)[.\d]* *(?:([+-]\d\d):?(\d\d))?)?/;

/** In milliseconds. A date without a time zone is in UTC. */
export function timeOf(value: unknown): number | undefined {
  if (value instanceof Date) return value.getTime();
  const [text = ''] = textsOf(value);
  const [, day, time = '00:00', hours = '+00', minutes = '00'] = DATE.exec(text) ?? [];
  const iso = day ? `${day}T${time}${hours}:${minutes}` : /\b\d{4}\b/.test(text) ? text : '';
  return Date.parse(iso) || undefined;
}

/** JSON is read as YAML. A mistake on one line must not publish a draft, so the plain lines always count. */
export function readSettings(written: string, isToml: boolean): Settings {
  const text = written.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  const top = isToml ? text.split(/^[ \t]*\[/m, 1)[0]! : text;
  const plain = [...top.matchAll(/^([\w-]+) *[:=] *["']?([\w.:/+-]+)["']?(?: +#.*| *)$/gm)];
  const settings = new Map<string, unknown>(
    plain.map(([, name, value]) => [name!.toLowerCase(), value]),
  );
  try {
    const options = { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' } as const;
    const all: unknown = isToml ? parseToml(text) : parseDocument(text, options).toJS();
    return new Map([...settingsIn(all), ...settings]);
  } catch {
    return settings;
  }
}

/** Hugo's third kind of front matter is a JSON object. */
export const JSON_FRONT_MATTER = /^\s*\{\s*"[\w-]+"\s*:(?:.*\}[ \t]*$|[^]*?^\}[ \t]*$)/my;
const DELIMITED = /^\s*(?:<!--[^>]*>\s*)*(---|\+\+\+)[ \t]*$([^]*?)^(?: *\1|\.\.\.)[ \t]*$/my;

export function frontMatterIn(page: string): Settings {
  const text = page.replace(/\u00a0/g, ' ');
  const [, mark, inside] = new RegExp(DELIMITED).exec(text) ?? [];
  return readSettings(
    inside ?? new RegExp(JSON_FRONT_MATTER).exec(text)?.[0] ?? '',
    mark === '+++',
  );
}

/** A page in Org format may also have its settings as keywords, such as `#+DRAFT: true`. */
export function orgSettingsIn(page: string): Settings {
  const keywords = [...page.matchAll(/^#\+(\w+):[ \t<[]*([^>\]\r\n]*)/gm)];
  const own = keywords.map(([, name, value]) => [name!.toLowerCase(), value!.trim()] as const);
  return new Map([...own, ...frontMatterIn(page)]);
}
