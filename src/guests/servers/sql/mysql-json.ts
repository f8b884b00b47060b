/** JSON as MySQL writes it, and parts of it. */
import { compareText } from '../../../lib/go-compat/index.ts';
import { SqlError } from './errors.ts';
import { readJson } from './json.ts';

/** As jsonb is written: short keys first, a blank behind colons and commas. */
export function jsonText(value: unknown, depth = 0): string {
  if (depth > 200) throw new SqlError('too-deep', '');
  if (Array.isArray(value)) return `[${value.map((item) => jsonText(item, depth + 1)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const keys = Object.keys(value).sort((a, b) => a.length - b.length || compareText(a, b));
  const fields = keys.map(
    (key) =>
      `${JSON.stringify(key)}: ${jsonText((value as Record<string, unknown>)[key], depth + 1)}`,
  );
  return `{${fields.join(', ')}}`;
}

export function shownJson(value: unknown, isText: boolean): string | null {
  if (isText && value === null) return null;
  return isText && typeof value === 'string' ? value : jsonText(value);
}

/** `$.a.b[0]` */
export function jsonAt(json: string, path: string): string | null {
  let value: unknown = readJson(json);
  for (const [, name, quoted, index] of path.matchAll(/\.(\w+)|\."([^"]*)"|\[(\d+)\]/g)) {
    const key = name ?? quoted ?? index!;
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return null;
    value = (value as Record<string, unknown>)[key];
  }
  return shownJson(value, false);
}
