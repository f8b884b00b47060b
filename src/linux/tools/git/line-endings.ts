/** Line ending conversion, by `core.autocrlf`, `core.eol` and `.gitattributes`. Models git 2.39 `convert.c`. */
import { bytesOfText, textOfBytes } from '../../../lib/base/index.ts';
import type { Sys } from '../../kernel/index.ts';
import { matchesPattern } from './ignore.ts';
import { readLine, setting, type Repository } from './repository.ts';

export interface Conversion {
  /** Whether only files that look like text are converted. */
  readonly isAuto: boolean;
  /** The line ending in the working tree. The repository always gets LF. */
  readonly eol: 'lf' | 'crlf';
}

/** The attributes `text` and `eol`. Later lines, and files in deeper directories, win. */
function* attributesOf(repo: Repository, path: string): Sys<ReadonlyMap<string, string>> {
  const folders = ['', ...[...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))];
  const found = new Map<string, string>();
  for (const [file, folder] of [
    ...folders.map((each) => [`${repo.top}/${each}.gitattributes`, each] as const),
    [`${repo.gitDir}/info/attributes`, ''] as const,
  ])
    for (const line of ((yield* readLine(file)) ?? '').split('\n')) {
      const [pattern = '', ...words] = line.trim().split(/\s+/);
      if (!matchesPattern(pattern, folder, path)) continue;
      for (const word of words) {
        const [, sign, name, value = 'set'] =
          /^([-!]?)(text|eol)(?:=(.*))?$/.exec(word === 'binary' ? '-text' : word) ?? [];
        if (name === undefined) continue;
        if (sign === '!') found.delete(name);
        else found.set(name, sign === '-' ? 'unset' : value);
      }
    }
  return found;
}

/** Undefined for a file that keeps its bytes. */
export function* conversionOf(repo: Repository, path: string): Sys<Conversion | undefined> {
  const attributes = yield* attributesOf(repo, path);
  const text = attributes.get('text');
  const eol = attributes.get('eol');
  if (text === 'unset') return undefined;
  if (eol === 'lf' || eol === 'crlf') return { isAuto: text === 'auto', eol };
  const autocrlf = ((yield* setting(repo.tool, 'core.autocrlf', repo)) ?? '').toLowerCase();
  const isAuto = text !== 'set';
  if (/^(true|yes|on|1)$/.test(autocrlf)) return { isAuto, eol: 'crlf' };
  if (autocrlf === 'input') return { isAuto, eol: 'lf' };
  if (text === undefined) return undefined;
  return { isAuto, eol: (yield* setting(repo.tool, 'core.eol', repo)) === 'crlf' ? 'crlf' : 'lf' };
}

const isBinary = (text: string) => text.includes('\0') || /\r(?!\n)/.test(text);

/** `staged` is the file's content in the index. Automatic conversion leaves a file that has CRLF there. */
export function toRepository(bytes: Uint8Array, { isAuto }: Conversion, staged?: Uint8Array) {
  const text = textOfBytes(bytes);
  if (isAuto && (isBinary(text) || (staged && textOfBytes(staged).includes('\r\n')))) return bytes;
  return bytesOfText(text.replaceAll('\r\n', '\n'));
}

export function toWorkTree(bytes: Uint8Array, { isAuto, eol }: Conversion): Uint8Array {
  if (eol === 'lf') return bytes;
  const text = textOfBytes(bytes);
  return isAuto && /[\0\r]/.test(text) ? bytes : bytesOfText(text.replace(/\r?\n/g, '\r\n'));
}
