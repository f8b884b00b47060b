/**
 * A lab's Markdown in pieces: headings of steps, prose, and fenced blocks that have a meaning for labs. Blocks of
 * any other language are prose.
 */
import { checkFences, type Heading, type MarkdownNode } from './markdown-nodes';
import { splitMarkdown, type Prose } from './markdown-split';
import { nearest } from './near';
import type { Problems } from './problems';

const BLOCKS = [
  'run',
  'type',
  'file',
  'check',
  'hint',
  'solution',
  'question',
  'predict',
  'setup',
  'chaos',
  'picture',
] as const;
type BlockKind = (typeof BLOCKS)[number];

interface Step {
  readonly kind: 'heading';
  readonly line: number;
  readonly text: string;
}

export interface Block {
  readonly kind: 'block';
  /** Line of its fence; its text begins on the next one. */
  readonly line: number;
  readonly block: BlockKind;
  /** What follows the kind: "node1 app.py". */
  readonly rest: string;
  readonly lines: readonly string[];
}

/** Near to a block's name, and yet meant. */
const LANGUAGES = new Set(['text', 'txt', 'sh', 'make', 'rust', 'ruby', 'tree']);

export const isBlock = (word: string): word is BlockKind => BLOCKS.some((each) => each === word);

/** `title` is the `#` heading above the first step. The page shows it by itself, so a leading one is no prose. */
export function piecesOf(
  lines: readonly string[],
  nodes: readonly MarkdownNode[],
  problems: Problems,
): { title: string | undefined; pieces: (Step | Block | Prose)[] } {
  const headings = nodes.filter((node): node is Heading => node.kind === 'heading' && !node.parent);
  const second = headings.filter(({ level }) => level === 2);
  // Next to `##` headings, a line `---` below a paragraph is more often meant as a rule.
  const marked = second.filter(({ isUnderlined }) => !isUnderlined);
  const steps = marked.length > 0 ? marked : second;
  const isStep = new Set<MarkdownNode>(steps);
  const title = headings.find(
    ({ level, text, start }) => level === 1 && text !== '' && start < (steps[0]?.start ?? 0),
  );
  const firstProse = nodes.find(
    (node) =>
      node.kind !== 'comment' && !(node.kind === 'fence' && isBlock(node.word.toLowerCase())),
  );
  const pieces = splitMarkdown<Step | Block>(lines, nodes, (node) => {
    const line = node.start + 1;
    checkFences(node, lines, isBlock, problems);
    if (node.kind === 'fence') {
      const block = kindOf(node.word, line, problems);
      return block && [{ kind: 'block', line, block, rest: node.rest, lines: node.lines }];
    }
    if (node === title && node === firstProse) return [];
    if (node.kind === 'heading' && isStep.has(node)) {
      if (node.text === '') problems.advise(line, 'this step has no title');
      return [{ kind: 'heading', line, text: node.text }];
    }
    adviseOnHeading(node, lines, problems);
    return undefined;
  });
  return { title: title?.text, pieces };
}

/** For what looks like the heading of a step, and is none. */
function adviseOnHeading(node: MarkdownNode, lines: readonly string[], problems: Problems): void {
  if (node.kind === 'heading' && node.level === 2 && node.parent?.kind !== 'quote') {
    const advice = node.isUnderlined
      ? 'this line makes the text above it a heading, but starts no step: write "## Title" for a step, or put a blank line above it for a rule'
      : 'this heading is inside a list, so it starts no step: remove its indentation';
    problems.advise(node.end, advice);
  }
  if (node.kind !== 'paragraph') return;
  for (let i = node.start; i < node.end; i++) {
    if (/^ {0,3}##[^# \t]/.test(lines[i]!))
      problems.advise(i + 1, 'the heading of a step needs a plain space after ##');
  }
}

function kindOf(word: string, line: number, problems: Problems): BlockKind | undefined {
  const name = word.toLowerCase();
  if (isBlock(name)) return name;
  const meant = name === '' || LANGUAGES.has(name) ? undefined : nearest(name, BLOCKS);
  if (meant) problems.error(line, `there is no block "${word}"; is "${meant}" meant?`);
  return undefined;
}
