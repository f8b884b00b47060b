/**
 * Parsers for a lab's fenced blocks, such as commands, files and checks, and for the node that each targets.
 * Untranslated: its messages are for lab authors.
 */
import { isLarge } from '../../api/index.ts';
import { parseCheck, plainSentence, similarSentence } from './check.ts';
import type { Check, LabAct, LabCommand, LabFile } from '../lab/lab.ts';
import { commandCheck } from '../checks/script.ts';
import { storeRuleFor } from '../checks/store-sentence.ts';
import { absolute, fileNamed } from './paths.ts';
import type { Block } from './pieces.ts';
import { adviseOnCharacters } from './plain-text.ts';
import type { Problems } from './problems.ts';
import { parseSeconds, shellOf } from '../../sim/script/index.ts';

/** Kinds of checks that don't work in a large cluster, where the page doesn't receive every node's state. */
const NEEDS_ALL_NODES = new Set([
  '3 managers have committed the label color=blue',
  'service web answered a request',
  'service web calls service db',
  'tasks of web on 3 nodes answered requests',
]);

export interface Reading {
  readonly problems: Problems;
  /** The contents of the files in the lab's folder, keyed by path. */
  readonly beside: ReadonlyMap<string, string>;
  /** Number of nodes in the lab. */
  readonly nodes: number;
  readonly format: number;
  /** The shells that the lab's solutions have named so far. */
  readonly shells: string[];
}

/**
 * Splits a block's arguments into the leading node name and the rest. The name is optional in a single-node
 * lab.
 */
function placeOf({ rest }: Block, { nodes }: Reading): { node: string; words: string } | undefined {
  const [, name, words = ''] = /^(node\d+|manager\d+|worker\d+)\b\s*([^]*)$/i.exec(rest) ?? [];
  if (name !== undefined) return { node: name.toLowerCase(), words };
  return nodes === 1 ? { node: 'node1', words: rest } : undefined;
}

/**
 * Patterns that find node names in a block's lines, by block type. Command and file blocks aren't checked,
 * because they may mention any name.
 */
const NODE_NAMES: Partial<Record<Block['block'], RegExp>> = {
  check: /(?<=^[^"]{0,200})\bnode(\d+)\b/gi,
  chaos: /(?<=^[^#]{0,200})\bnode(\d+)\b/gi,
  solution: /(?:^|(?<=^(?:chaos|wait) [^"]{0,200}))\bnode(\d+)\b/gi,
  show: /^\s*inside: *node(\d+)\b/gi,
  question: /^\s*=\s*node(\d+)\$/gi,
  predict: /^\s*=\s*node(\d+)\$/gi,
};

/**
 * Warns if a block refers to a node that the lab doesn't have. This is not an error, because a learner can
 * add nodes and the page's URL can request more.
 */
export function adviseOnNodes({ block, line, rest, lines }: Block, reading: Reading): void {
  const { nodes, problems } = reading;
  const look = (text: string, pattern: RegExp, at: number) => {
    const numbers = [...text.slice(0, 250).matchAll(pattern)].map(([, number]) => Number(number));
    const number = numbers.find((each) => each < 1 || each > nodes);
    if (number === undefined) return;
    const has = nodes === 1 ? 'only node1' : `node1 to node${nodes}`;
    problems.advise(at, `there is no node${number}: this lab has ${has} (the "nodes" setting)`);
  };
  look(rest, /^node(\d+)\b/gi, line);
  const pattern = rest === '' || block !== 'check' ? NODE_NAMES[block] : undefined;
  if (pattern) for (const [i, text] of lines.entries()) look(text, pattern, line + 1 + i);
}

/** Splits off the `from FILE:LINE` that ends the arguments of an imported block. */
function withoutSource(block: Block, { format }: Reading) {
  const found = format >= 2 ? /(?:^| )from (.{1,500}):(\d+)$/.exec(block.rest) : null;
  if (!found) return { block };
  const source = { file: found[1]!, line: Number(found[2]) };
  return { block: { ...block, rest: block.rest.slice(0, found.index) }, source };
}

/** The words that can follow a command's node. */
const MARKS = new Map<string, Partial<LabCommand>>([
  ['fails', { fails: true }],
  ['template', { isTemplate: true }],
  ['outside', { place: 'outside' }],
  ['inside', { place: 'inside' }],
  ['prompt', { place: 'prompt' }],
  ['opens', { opens: true }],
  ['unsure', { isUnsure: true }],
  ['skip', { isSkipped: true, byHand: true }],
]);

export function readCommand(written: Block, reading: Reading): LabCommand | undefined {
  const { block, source } = withoutSource(written, reading);
  const { problems } = reading;
  const place = placeOf(block, reading);
  const text = block.lines.join('\n').trim();
  if (!place) {
    problems.error(block.line, `this block needs a node name, for example: ${block.block} node1`);
    return undefined;
  }
  if (text === '') problems.error(block.line, 'this block is empty: add a command');
  const [, number, words = ''] = /^(?::([1-9])\b)?\s*([^]*)$/.exec(place.words)!;
  const marks = words
    .split(/\s+/)
    .map((word) => (reading.format >= 2 ? MARKS.get(word) : undefined));
  const isMarked = marks.every(Boolean);
  if (words.startsWith(':'))
    problems.advise(
      block.line,
      'invalid shell number: use node1:2 to node1:9 for additional shells',
    );
  else if (words !== '' && !isMarked)
    problems.advise(block.line, `"${words}" is ignored: put the command on the next line`);
  adviseOnScript(block, problems);
  return {
    ...shellOf(place.node, number),
    text,
    ...(isMarked && marks.reduce((all, mark) => ({ ...all, ...mark }))),
    ...(source && { source }),
    ...(block.block === 'type' ? { byHand: true } : {}),
  };
}

function adviseOnScript({ line, lines }: Block, problems: Problems): void {
  adviseOnCharacters(lines, line + 1, problems);
  // Warn about a pasted `$` prompt only on the first command. A later line that starts with `$` may be part
  // of a here-document.
  const first = lines.findIndex((text) => text.trim() !== '' && !text.trimStart().startsWith('#'));
  const prompt = /^\s*((?:node\d+)?\$) /.exec(lines[first] ?? '')?.[1];
  if (prompt !== undefined)
    problems.advise(
      line + 1 + first,
      `remove the prompt "${prompt}": the shell would run it as a command`,
    );
}

export function readFile(written: Block, reading: Reading): LabFile | undefined {
  const { block, source } = withoutSource(written, reading);
  const place = placeOf(block, reading);
  const name = place?.words.trim() ?? '';
  if (!place || name === '' || name.includes(' ')) {
    reading.problems.error(
      block.line,
      'a file block needs a node name and a path, for example: file node1 app.py',
    );
    return undefined;
  }
  const { node } = place;
  const isEmpty = block.lines.every((line) => line.trim() === '');
  const text = isEmpty ? fileNamed(reading.beside, name) : undefined;
  if (isEmpty && text === undefined)
    reading.problems.advise(
      block.line,
      `${name} will be empty: this block has no text, and the file is not in the lab's folder`,
    );
  return {
    node,
    path: absolute(name),
    text: text ?? `${block.lines.join('\n')}\n`,
    ...(source && { source }),
  };
}

/**
 * Maximum number of suggestions. Finding a similar sentence is slow, and nobody reads more messages than
 * this.
 */
const SUGGESTIONS_MAX = 100;

/** Matches a check that starts with the text shown to the learner: `[nginx answered] node1 printed "Welcome"`. */
const GOAL = /^\s*(?:[-*+] +)?\[([^\]]+)\]([^]*)$/;

/**
 * Parses a lab's `check` block. It holds conditions written as sentences or, if it names a node, a script
 * that exits with code 0 once the check passes.
 */
export function readChecks(block: Block, reading: Reading): Check[] {
  const { problems } = reading;
  if (block.rest !== '') {
    const place = placeOf(block, reading);
    if (!place) {
      problems.error(
        block.line,
        'a check script needs a node name, for example: check node1 The file exists',
      );
      return [];
    }
    adviseOnScript(block, problems);
    const script = block.lines.join('\n').trim();
    if (script === '') problems.error(block.line, 'this block is empty: add a script');
    const title = place.words === '' ? script.split('\n')[0]!.replace(/^#\s*/, '') : place.words;
    const sentence = title.replaceAll('`', '');
    return [{ ...commandCheck({ node: place.node, text: script }, sentence), line: block.line }];
  }
  return block.lines.flatMap((written, i) => {
    const [, goal, rest = written] = GOAL.exec(written) ?? [];
    const sentence = plainSentence(rest);
    if (sentence === '' && goal === undefined) return [];
    const line = block.line + 1 + i;
    const check = parseCheck(sentence, Math.max(2, reading.format));
    if (check && !parseCheck(sentence, reading.format))
      problems.error(line, 'this check needs "format: 2" in the front matter');
    const kinds = [check, check?.proviso].flatMap((each) => each?.statement?.kind ?? []);
    if (isLarge(reading.nodes) && kinds.some((kind) => NEEDS_ALL_NODES.has(kind)))
      problems.tolerate(line, 'this check is not available in a large cluster');
    if (check) return [{ ...check, ...(goal === undefined ? {} : { goal: goal.trim() }), line }];
    const similar = problems.all.length < SUGGESTIONS_MAX ? similarSentence(sentence) : undefined;
    const like = similar === undefined ? '' : `. A similar valid check: ${similar}`;
    const rule = storeRuleFor(sentence);
    problems.error(line, `unknown check: ${written.trim()}${rule ? `. ${rule}` : ''}${like}`);
    return [];
  });
}

const LATER =
  /^(?:at|after)\s+(\d+(?:\.\d+)?)(?:\s*(ms|s|m|h|min|seconds?|minutes?))?(?:\s*:)?\s+(\S[^]*)$/i;

export function readAct(block: Block, reading: Reading): LabAct[] {
  if (block.block === 'chaos') {
    return block.lines.flatMap((line): LabAct[] => {
      const text = line.trim().replace(/^chaos /, '');
      if (text === '' || text.startsWith('#')) return [];
      const [, count = '0', unit = 's', fault = text] = LATER.exec(text) ?? [];
      const after = parseSeconds(count + unit.toLowerCase()) ?? Infinity;
      return [{ kind: 'chaos', after, line: fault }];
    });
  }
  const place = placeOf(block, reading);
  if (!place) {
    reading.problems.error(block.line, 'a setup block needs a node name, for example: setup node1');
    return [];
  }
  if (place.words !== '') {
    const file = readFile(block, reading);
    return file ? [{ kind: 'file', file }] : [];
  }
  adviseOnScript(block, reading.problems);
  return [{ kind: 'script', node: place.node, text: block.lines.join('\n').trim() }];
}
