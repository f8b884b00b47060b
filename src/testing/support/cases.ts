/** Parser for the option tests in e2e/support, whose README describes the format. */
import { readFileSync, readdirSync } from 'node:fs';

const FOLDER = new URL('../../../e2e/support/', import.meta.url);
const RESULT = /^(?:(stored|passed|fails|refused|warns|ignored|notice)(?: (\w+))?(?:: |$))?(.*)$/;

export type Status =
  | 'simulated'
  | 'stored'
  | 'passed'
  | 'fails'
  | 'refused'
  | 'warns'
  | 'ignored'
  | 'notice';

export interface Option {
  /** A flag, a flag and one of its fields, or the path of a key. */
  readonly name: string;
  /** The option as it is written in the test case. */
  readonly text: string;
  /** The test case's command without this option, which must fail the test. */
  readonly control: string;
}

export interface Case {
  readonly line: number;
  readonly scope: string;
  readonly command: string;
  readonly options: readonly Option[];
  readonly status: Status;
  readonly notice: string | undefined;
  /** The patterns for the output or, if the status is `ignored`, the reason. */
  readonly expected: string;
}

export interface Suite {
  readonly file: string;
  readonly settings: { nodes: number; engineVersion?: string };
  readonly functions: string[];
  readonly setup: string[];
  readonly cases: Case[];
}

export const readSuites = (): Suite[] =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith('.txt'))
    .sort()
    .map(readSuite);

function readSuite(file: string): Suite {
  const suite: Suite = { file, settings: { nodes: 1 }, functions: [], setup: [], cases: [] };
  let scopes: string[] = [];
  for (const [i, text] of readFileSync(new URL(file, FOLDER), 'utf8').split(/\r?\n/).entries()) {
    const [word = ''] = text.split(' ', 1);
    const rest = text.slice(word.length + 1);
    if (text === '' || word === '#') continue;
    if (word === '==') scopes = rest.split(', ');
    else if (word === 'nodes:') suite.settings.nodes = Number(rest);
    else if (word === 'engine-version:') suite.settings.engineVersion = rest;
    else if (word === '$') suite.setup.push(rest);
    else if (word.endsWith('()')) suite.functions.push(text);
    else if (!/«.*».* => ./.test(text)) throw new Error(`${file}:${i + 1}: invalid case`);
    else suite.cases.push(...scopes.map((scope) => ({ line: i + 1, scope, ...readCase(text) })));
  }
  return suite;
}

const unmarked = (text: string) => text.replace(/[«»]/g, '');

function readCase(line: string): Omit<Case, 'line' | 'scope'> {
  const [command = '', result = ''] = line.split(' => ');
  const [, status = 'simulated', notice, expected = ''] = RESULT.exec(result)!;
  const options = [...command.matchAll(/«(.*?)»/g)].map(({ 0: whole, 1: text = '', index }) => {
    const before = unmarked(command.slice(0, index));
    const after = unmarked(command.slice(index + whole.length));
    const control = after.startsWith(',')
      ? before + after.slice(1)
      : before.replace(/, ?$/, '') + after;
    return { name: nameOf(text, before), text, control };
  });
  return { command: unmarked(command), options, status: status as Status, notice, expected };
}

function nameOf(text: string, before: string): string {
  const word = /[\w.-]+/.exec(text)![0];
  if (word.startsWith('--')) return word;
  if (!text.startsWith(`${word}: `)) return `${before.match(/--[\w-]+/g)!.at(-1)} ${word}`;
  const quote = before.lastIndexOf("'");
  const path = before.endsWith('TOP=', quote) ? [] : ['services', 'a'];
  for (const [token, key = ''] of before.slice(quote).matchAll(/(?:(\w+): )?[[{]|[\]}]/g))
    if (/[\]}]/.test(token)) path.pop();
    else path.push(key);
  return [...path.filter(Boolean), word].join('.');
}
