/**
 * `//go:embed`: files of a project as variables of its program. They are written into the line of the variable as
 * texts, so all places behind it stay.
 */
import { textOfBytes } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';

const DIRECTIVE =
  /^([ \t]*)\/\/go:embed[ \t]+(.+)\n((?:[ \t]*\/\/.*\n)*)([ \t]*(?:var[ \t]+)?\w+[ \t]+(string|\[\]byte|(\w+)\.FS))[ \t]*$/gm;

/** A text of bytes as Go writes it. */
const quoted = (bytes: string): string =>
  `"${bytes.replace(/[^ !#-[\]-~]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;

const matches = (pattern: string, name: string): boolean =>
  new RegExp(
    `^${pattern
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replace(/\*/g, '[^/]*')
      .replace(/\?/g, '[^/]')}$`,
  ).test(name);

/** Files below a folder; those that begin with . or _ only where they are named or asked for by `all:`. */
function* filesOf(root: string, pattern: string): Sys<string[]> {
  const isAll = pattern.startsWith('all:');
  const own = isAll ? pattern.slice(4) : pattern;
  const found: string[] = [];
  const depth = own === '.' ? 0 : own.split('/').length;
  const pending = [''];
  for (let at = pending.pop(); at !== undefined; at = pending.pop()) {
    const entries = yield* sys.attempt(sys.readdir(at === '' ? root : `${root}/${at}`));
    if (entries instanceof SysError) continue;
    for (const { name, type } of entries) {
      const path = at === '' ? name : `${at}/${name}`;
      const parts = path.split('/');
      if (
        !matches(own.split('/').slice(0, parts.length).join('/'), parts.slice(0, depth).join('/'))
      )
        continue;
      if (parts.length > depth && !isAll && /^[._]/.test(name)) continue;
      if (type === 'dir') pending.push(path);
      else if (parts.length >= depth) found.push(path);
    }
  }
  return found;
}

export class EmbedError extends Error {}

/** The text with what its directives ask for. */
export function* embedded(folder: string, name: string, text: string): Sys<string> {
  if (!text.includes('//go:embed ')) return text;
  let made = '';
  let last = 0;
  for (const match of text.matchAll(DIRECTIVE)) {
    const [whole, indent = '', patterns = '', comments = '', head = '', type = '', alias] = match;
    const line = text.slice(0, match.index).split('\n').length;
    const files = new Set<string>();
    for (const [word] of patterns.matchAll(/"[^"]*"|`[^`]*`|\S+/g)) {
      const pattern = word.replace(/^["`]|["`]$/g, '');
      const found = yield* filesOf(folder, pattern);
      if (found.length === 0)
        throw new EmbedError(
          `${name.replace(/^\.\//, '')}:${line}:${indent.length + 12}: pattern ${pattern}: no matching files found`,
        );
      for (const each of found) files.add(each);
    }
    const parts: string[] = [];
    for (const file of [...files].sort()) {
      const bytes = quoted(textOfBytes(yield* sys.readFile(`${folder}/${file}`)));
      if (alias === undefined) parts.push(bytes);
      else parts.push(quoted(file), bytes);
    }
    const value =
      alias !== undefined
        ? `${alias}.Made(${parts.join(', ')})`
        : type === 'string'
          ? parts[0]!
          : `[]byte(${parts[0]!})`;
    made += `${text.slice(last, match.index)}${indent}//\n${comments}${head} = ${value}`;
    last = match.index + whole.length;
  }
  return made + text.slice(last);
}
