/**
 * A lab's Markdown split into pieces: step headings, prose, and fenced blocks with a lab-specific meaning.
 * Blocks in any other language are prose.
 */
import { checkFences, type Heading, type MarkdownNode } from './markdown-nodes';
import { splitMarkdown, type Prose } from './markdown-split';
import { distance, nearest } from './near';
import type { Problems } from './problems';

/** A fence whose type is spelled almost like one of these is reported as a typo. */
const SPELL_CHECKED = [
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
/**
 * All lab block types. Only those in `SPELL_CHECKED` are used to detect typos, because the rest resemble the names
 * of code languages: `bash` would be reported as a typo of `task`.
 */
export const BLOCKS = [
  ...SPELL_CHECKED,
  'show',
  'task',
  'recap',
  'whatif',
  'evidence',
  'accept',
  'reject',
] as const;
/** Only failure demos have `play` blocks. */
type BlockKind = (typeof BLOCKS)[number] | 'play';

interface Step {
  readonly kind: 'heading';
  readonly line: number;
  readonly text: string;
}

export interface Block {
  readonly kind: 'block';
  /** Line number of the opening fence; the content starts on the next line. */
  readonly line: number;
  readonly block: BlockKind;
  /** The text after the block kind: "node1 app.py". */
  readonly rest: string;
  readonly lines: readonly string[];
}

/** Code fence languages that are spelled almost like a lab block type, but must not be reported as typos. */
const LANGUAGES = new Set(['text', 'txt', 'sh', 'make', 'rust', 'ruby', 'tree']);

export const isBlock = (word: string): word is BlockKind => BLOCKS.some((each) => each === word);

/**
 * `title` is the `#` heading above the first step. The page shows it separately, so a leading title is not
 * part of the prose.
 */
export function piecesOf(
  lines: readonly string[],
  nodes: readonly MarkdownNode[],
  problems: Problems,
  isDemo = false,
): { title: string | undefined; pieces: (Step | Block | Prose)[] } {
  const headings = nodes.filter((node): node is Heading => node.kind === 'heading' && !node.parent);
  const second = headings.filter(({ level }) => level === 2);
  // If the text has `##` headings, a `---` line below a paragraph is more likely meant as a horizontal rule than
  // as the underline of a heading.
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
  const isPlay = (word: string) => isDemo && word.toLowerCase() === 'play';
  const pieces = splitMarkdown<Step | Block>(lines, nodes, (node) => {
    const line = node.start + 1;
    checkFences(node, lines, (word) => isBlock(word) || isPlay(word), problems);
    if (node.kind === 'fence') {
      const block = isPlay(node.word) ? 'play' : kindOf(node.word, line, problems);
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

/** Warns about text that looks like a step heading but isn't one. */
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
  const meant = name === '' || LANGUAGES.has(name) ? undefined : nearest(name, SPELL_CHECKED);
  if (meant) problems.error(line, `unknown block type "${word}"; did you mean "${meant}"?`);
  const near = meant
    ? undefined
    : BLOCKS.find((kind) => name.length < 8 && distance(name, kind) === 1);
  if (near && !LANGUAGES.has(name))
    problems.advise(line, `a "${word}" block is only displayed; did you mean "${near}"?`);
  return undefined;
}
