/**
 * Extracts from the source what the simulator rejects as not simulated. Four forms count: a call to
 * `notSimulated`, a string containing "not simulated: ...", a list or pattern below a comment that ends with "not
 * simulated", and the `refused` letters of a tool's option table.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { normalizePath, parseSync } from 'vite';

export interface NotSimulatedEntry {
  /** Path relative to `src`. */
  readonly file: string;
  readonly text: string;
}

interface AstNode {
  readonly type: string;
  readonly start: number;
  readonly [key: string]: unknown;
}

function* sources(folder: string): Generator<string> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && entry.name !== 'testdata') yield* sources(path);
    else if (/(?<!\.test)\.ts$/.test(entry.name)) yield path;
  }
}

const isNode = (value: unknown): value is AstNode =>
  typeof value === 'object' && value !== null && 'type' in value;

function* childrenOf(node: AstNode): Generator<AstNode> {
  for (const value of Object.values(node))
    for (const child of Array.isArray(value) ? (value as unknown[]) : [value])
      if (isNode(child)) yield child;
}

/** The text that replaces the parts of an error message that are known only at run time. */
export const GAP = '...';

type Numbers = ReadonlyMap<string, number>;

/** The text of a string node as the user sees it; undefined for other nodes. */
function textOf(node: unknown, numbers: Numbers): string | undefined {
  if (!isNode(node)) return undefined;
  if (node.type === 'Literal') return typeof node['value'] === 'string' ? node['value'] : undefined;
  if (node.type === 'BinaryExpression') {
    const left = textOf(node['left'], numbers);
    const right = textOf(node['right'], numbers);
    return left === undefined || right === undefined ? undefined : left + right;
  }
  if (node.type === 'Identifier') return String(numbers.get(String(node['name'])) ?? GAP);
  if (node.type !== 'TemplateLiteral') return GAP;
  const parts = node['quasis'] as readonly { readonly value: { readonly cooked: string } }[];
  const put = node['expressions'] as readonly AstNode[];
  return parts
    .map(({ value }, i) => value.cooked + (put[i] ? (textOf(put[i], numbers) ?? GAP) : ''))
    .join('');
}

/** Extracts the words from the syntax node of a list, a table or a regular expression. */
function wordsOf(node: AstNode): string[] {
  const split = (text: string) => text.split(/[|\s]+/).filter(Boolean);
  if (node.type === 'Property') {
    const key = node['key'] as AstNode;
    return [String(key['name'] ?? key['value'])];
  }
  const regex = node['regex'] as { readonly pattern: string } | undefined;
  if (regex) {
    const [, sign = '', words = '', dot = ''] =
      /^\^(\\\$)?\((?:\?:)?([^()]*)\)(\\\.)?/.exec(regex.pattern) ?? [];
    const end = dot === '' ? '' : '.*';
    return split(words).map((word) => `${sign.slice(1)}${word.replace(/\\w\+$/, '*')}${end}`);
  }
  if (node.type === 'Literal') return typeof node['value'] === 'string' ? split(node['value']) : [];
  if (node.type === 'TemplateLiteral') return split(textOf(node, new Map()) ?? '');
  return [...childrenOf(node)].flatMap(wordsOf);
}

const SENTENCE_MAX = 400;
/** Matches phrases such as "that option" or "here", which make no sense outside their original message. */
const POINTS = /^(that|this|such|so)\b|\b(of that|here|in that way)$/;

/**
 * Extracts the name of the unsupported feature from a "not simulated" message. Returns undefined if the name
 * is known only at run time.
 */
function subjectIn(text: string): string | undefined {
  // A string this long is not a message but the source of a whole program, which merely contains the phrase
  // "not simulated".
  if (text.length > SENTENCE_MAX) return undefined;
  const [, behind] = /not simulated: ([^\n]+)/i.exec(text) ?? [];
  const [, before] = /(?:^|[\n>])(?:ERR )?([^\n<>.]+?) (?:is|are) not simulated/i.exec(text) ?? [];
  const found = (behind ?? before ?? '')
    .trim()
    .replace(/(?<!\.)[.:]$|(?<!\.)\. .*|;.*/g, '')
    .replace(/^(\w+: )?\.\.\.: /, '');
  if (POINTS.test(found)) return undefined;
  if (!found.includes(GAP)) return found === '' ? undefined : found;
  return (found.replaceAll(GAP, '').match(/[a-z]+/gi) ?? []).length > 2 ? found : undefined;
}

export function refusalsOf(root: string): NotSimulatedEntry[] {
  const found: NotSimulatedEntry[] = [];
  for (const path of sources(root)) {
    const source = readFileSync(path, 'utf8');
    if (!/not ?simulated|refused: '/i.test(source)) continue;
    const file = normalizePath(relative(root, path));
    for (const text of new Set(refusalsIn(path, source))) found.push({ file, text });
  }
  return found;
}

function refusalsIn(path: string, source: string): string[] {
  const { program, comments } = parseSync(path, source);
  const found: string[] = [];
  const numbers = new Map<string, number>();
  const isBelowMark = ({ start }: AstNode) =>
    comments.some(
      ({ end, value }) =>
        end < start &&
        /^\s*(export\s*)?$/.test(source.slice(end, start)) &&
        /not\s+simulated\.?\s*$/.test(value),
    );
  const visit = (node: AstNode): void => {
    if (node.type === 'VariableDeclaration') {
      const [{ id, init }] = node['declarations'] as [{ id: AstNode; init: unknown }];
      if (isNode(init) && typeof init['value'] === 'number')
        numbers.set(String(id['name']), init['value']);
      if (isNode(init) && isBelowMark(node)) return void found.push(...wordsOf(init));
    }
    if (node.type === 'Property' && (node['key'] as AstNode)['name'] === 'refused') {
      const letters = /^[A-Za-z]+$/.exec(textOf(node['value'], numbers) ?? '')?.[0];
      if (letters !== undefined && /linux.tools/.test(path)) return void found.push(`-${letters}`);
    }
    if (node.type === 'CallExpression') {
      const callee = node['callee'] as AstNode;
      const name = callee.type === 'MemberExpression' ? callee['property'] : callee;
      if (isNode(name) && name['name'] === 'notSimulated') {
        const text = textOf((node['arguments'] as AstNode[])[0], numbers) ?? GAP;
        const subject = subjectIn(`not simulated: ${text}`);
        if (subject !== undefined) found.push(subject);
        return;
      }
    }
    if (/^(Literal|TemplateLiteral|BinaryExpression)$/.test(node.type)) {
      const subject = subjectIn(textOf(node, numbers) ?? '');
      if (subject !== undefined) return void found.push(subject);
    }
    for (const child of childrenOf(node)) visit(child);
  };
  visit(program as unknown as AstNode);
  return found;
}
