/**
 * Package examples with the real packages' output. Line format of `e2e/packages/*.txt`:
 *   = NAME           an example
 *   pip WORDS        packages that pip installs in a Python container; without this line it runs on Node
 *   image NAME       an image other than the default
 *   needs SERVER...  postgres, mysql, mongo, redis: at $SERVERS, on default ports, with password "secret"
 *   + PATH           a file; the indented lines below are its contents
 *   $ COMMAND        the indented lines below are its full output, plus `[exit N]` if it fails
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const FOLDER = fileURLToPath(new URL('../../e2e/packages/', import.meta.url));

export interface Example {
  readonly name: string;
  readonly settings: Map<string, string>;
  readonly files: Map<string, string>;
  /** The output of each command, by command line. */
  readonly commands: Map<string, string>;
}

export function readExamples(text: string): Example[] {
  const examples: Example[] = [];
  for (const [, kind = '', rest = '', below = ''] of text.matchAll(
    /^(\S+) (.*)\n((?: {2}.*\n|\n)*)/gm,
  )) {
    const body = below.replace(/^ {2}/gm, '').trimEnd();
    if (kind === '=')
      examples.push({ name: rest, settings: new Map(), files: new Map(), commands: new Map() });
    else if (kind === '+') examples.at(-1)!.files.set(rest, `${body}\n`);
    else if (kind === '$') examples.at(-1)!.commands.set(rest, body);
    else examples.at(-1)!.settings.set(kind, rest);
  }
  return examples;
}

const block = (head: string, body: string) =>
  `${`${head}\n${body.replace(/^(?=.)/gm, '  ')}`.trimEnd()}\n`;

export const writeExamples = (examples: readonly Example[]): string =>
  examples
    .map(({ name, settings, files, commands }) =>
      [
        `= ${name}\n`,
        ...[...settings].map(([kind, rest]) => `${kind} ${rest}\n`),
        ...[...files].map(([path, text]) => block(`+ ${path}`, text)),
        ...[...commands].map(([line, text]) => block(`$ ${line}`, text)),
      ].join(''),
    )
    .join('\n');

/** All examples, by file name. */
export const allExamples = (): readonly (readonly [file: string, examples: Example[]])[] =>
  readdirSync(FOLDER)
    .filter((name) => name.endsWith('.txt'))
    .map((name) => [name, readExamples(readFileSync(`${FOLDER}${name}`, 'utf8'))]);

/** A command's output, without the parts that vary between runs or computers. */
export const steady = (text: string, exitCode: number): string =>
  `${text}${exitCode === 0 ? '' : `${/(^|\n)$/.test(text) ? '' : '\n'}[exit ${exitCode}]`}`
    .replace(/[ \r]+$/gm, '')
    .replace(/0x[0-9a-f]{8,}/g, '0xADDRESS')
    .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/g, 'TIME')
    .replace(/\b(in|since|no key) \d+\.\d+(?:e-\d+)?s\b/g, '$1 SECONDS')
    .replace(/^=+( .* SECONDS )=+$/gm, '===$1===')
    .replace(/(errors\.pydantic\.dev\/2)\.\d+/g, '$1')
    .replace(/Python 3\.\d+\.\d+/g, 'Python 3')
    .replace(/[\w/.]*\/lib\/python3\.\d+/g, 'LIBRARY')
    .trimEnd();
