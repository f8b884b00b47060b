/**
 * Realistic Compose projects in a plain-text format. Each has a `### NAME` line, a line of environment variables
 * and command arguments, then `=== FILE` and the contents of each file. The file "-" is stdin; "crlf" after a
 * file name gives the file Windows line endings.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ConfigCase } from './run-config.ts';

export interface NamedCase extends ConfigCase {
  readonly name: string;
}

function parseCase(text: string): NamedCase {
  const [head = '', ...parts] = text.split(/^=== /m);
  const [name = '', typed = ''] = head.split('\n');
  const words = typed.split(' ').filter((word) => word !== '');
  const isVariable = (word: string) => /^[A-Z_]+=/.test(word);
  const files: Record<string, string> = {};
  for (const part of parts) {
    const end = part.indexOf('\n');
    const [file = '', lineEnds] = part.slice(0, end).split(' ');
    const body = part.slice(end + 1);
    files[file] = lineEnds === 'crlf' ? body.replaceAll('\n', '\r\n') : body;
  }
  const { '-': stdin, ...rest } = files;
  const args = words.filter((word) => !isVariable(word));
  return {
    name,
    files: rest,
    args: args.length === 0 ? ['config'] : args,
    env: Object.fromEntries(
      words.filter(isVariable).map((word) => word.split(/=(.*)/s).slice(0, 2)),
    ),
    ...(stdin === undefined ? {} : { stdin }),
  };
}

export function ordinaryCases(folder: string): NamedCase[] {
  return readdirSync(folder)
    .filter((file) => /^ordinary.*\.txt$/.test(file))
    .toSorted()
    .flatMap((file) => readFileSync(join(folder, file), 'utf8').split(/^### /m).slice(1))
    .map(parseCase);
}
