/**
 * The meaning of a YAML or JSON file: one sorted line for each value, which no other spelling changes.
 * Untranslated: the strings are keys.
 */
import { parse } from 'yaml';
import { plainImage } from '../../api/index.ts';

/** The lists of a Compose service whose order doesn't matter. The first few can also be written as maps. */
const PAIRS = /^services\..*\.(environment|labels|args|sysctls|networks|depends_on)$/;
const SETS =
  /^services\..*\.(ports|expose|volumes|secrets|configs|cap_add|cap_drop|constraints|profiles)$/;
/** A service's key whose value is short for this key below it. */
const SHORT_FOR = /^(services\..*\.build)\.context$/;

const pairOf = (item: string) => /^([^=]*)=?(.*)$/s.exec(item)!.slice(1) as [string, string];

function linesOf(value: unknown, path: string): string[] {
  if (Array.isArray(value)) {
    const items = value.map((item) => linesOf(item, '').join(', '));
    if (PAIRS.test(path)) return linesOf(Object.fromEntries(items.map(pairOf)), path);
    return (SETS.test(path) ? items : [items.join(' ')]).flatMap((item) => linesOf(item, path));
  }
  if (typeof value === 'object' && value !== null && Object.keys(value).length > 0)
    return Object.entries(value)
      .flatMap(([key, inner]) => linesOf(inner, path ? `${path}.${key}` : key))
      .sort();
  const text = typeof value === 'string' ? value.trim().replaceAll('\n', ' ') : '';
  const plain = /^services\..*\.image$/.test(path) ? plainImage(text) : text;
  return [[path.replace(SHORT_FOR, '$1'), plain].filter(Boolean).join(': ')];
}

/** Undefined if the text isn't valid. */
export function meaningOf(text: string): string | undefined {
  try {
    const lines = linesOf(parse(text, { schema: 'failsafe', merge: true, logLevel: 'error' }), '');
    // Compose ignores `version`.
    const isCompose = lines.some((line) => line.startsWith('services.'));
    return lines.filter((line) => !(isCompose && line.startsWith('version: '))).join('\n');
  } catch {
    return undefined;
  }
}
