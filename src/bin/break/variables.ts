/** Stand-ins for the values of `--env`, which a run's link contains. The rule for env files decides about them. */
import type { FolderFile } from '../../labs/folders/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';

const HAS_PLACEHOLDER = /(?<!\$)\{(\w+\}|(peers|nodes):)/;
/** Placeholders and a URL's scheme, which stay. The group is a word between them. */
const PARTS = /\{(?:peers|nodes):|\{\w+\}|\w+:\/\/|([\p{L}\p{N}][^\s,;:=@&?{}]*)/gu;

/**
 * Changes the private parts of a `NAME=VALUE`, each of which `change` gets with a name. That is the whole value,
 * unless it has placeholders.
 */
function mapParts(variable: string, change: (name: string, text: string) => string): string {
  const [, name = '', value = ''] = /^([^=]*)=([^]*)$/.exec(variable)!;
  if (!HAS_PLACEHOLDER.test(value)) return `${name}=${change(name, value)}`;
  const changed = value.replace(PARTS, (whole, word: string | undefined, at: number) => {
    if (word === undefined) return whole;
    const before = value.slice(0, at);
    const isPassword =
      /\/\/[^\s/,{}]*:[^\s/,{}]*$/.test(before) && /^[^\s,{}]*@/.test(value.slice(at));
    const key = isPassword ? 'password' : /(\w+)=$/.exec(before)?.[1];
    return change(key ? `${name}_${key}` : name, word);
  });
  return `${name}=${changed}`;
}

/** Escapes what can't be written between single quotes on one line. */
const quotable = (text: string) =>
  text.replace(/['\\\r\n\u2028\u2029]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);

/** One env file for each private part. */
export function filesOfVariables(env: readonly string[]): FolderFile[] {
  const files: FolderFile[] = [];
  for (const variable of env)
    mapParts(variable, (name, text) => {
      const data = encodeUtf8(`${name.replace(/\W/g, '_') || '_'}='${quotable(text)}'\n`);
      files.push({ path: `\0variables/${files.length}/.env`, data });
      return text;
    });
  return files;
}

/** `files` are the contents of `filesOfVariables`, once they have their stand-ins. */
export function variablesFrom(env: readonly string[], files: readonly (Uint8Array | undefined)[]) {
  const texts = files.map((data) => /='(.*)'\n$/s.exec(decodeUtf8(data!))![1]!);
  return env.map((variable) =>
    mapParts(variable, (_name, text) => {
      const safe = texts.shift()!;
      return safe === quotable(text) ? text : safe;
    }),
  );
}
