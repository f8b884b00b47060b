/**
 * A lab's Markdown split into pieces: step headings, prose, and fenced blocks with a lab-specific meaning.
 * Blocks in any other language are prose.
 * Untranslated: its messages are for lab authors.
 */
import { distance, nearest } from '../../lib/base/index.ts';
import { checkFences, type Heading, type MarkdownNode } from './markdown-nodes.ts';
import { splitMarkdown, type Prose } from './markdown-split.ts';
import { AS_CODE, Problems } from './problems.ts';
import { formatOf, isKnown, LATEST_FORMAT, namesOf, newerName, type Name } from './vocabulary.ts';

/**
 * A fence whose type is spelled almost like one of these is reported as a typo. The later types resemble the names
 * of code languages: `bash` would be reported as a typo of `task`.
 */
const SPELL_CHECKED = namesOf('block', 0);
type BlockKind = Name<'block'>;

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
  /** Whether the first labs showed such a fence as code, which is what a lenient reading does if it is invalid. */
  readonly wasCode: boolean;
}

export interface Dialect {
  readonly format: number;
  readonly isDemo?: boolean;
  /** The line numbers of blocks to leave in the prose. */
  readonly asCode?: ReadonlySet<number>;
}

/** Code fence languages that are spelled almost like a lab block type, but must not be reported as typos. */
const LANGUAGES = new Set(['text', 'txt', 'sh', 'make', 'rust', 'ruby', 'tree']);

/** Only failure demos have `play` blocks, and only labs have `vary` blocks. */
export const isBlock = (word: string, format = LATEST_FORMAT, isDemo = false): word is BlockKind =>
  isKnown('block', word, format) && word !== (isDemo ? 'vary' : 'play');

/** All block types of labs. */
export const BLOCKS = namesOf('block').filter((name) => name !== 'play');

/**
 * `title` is the `#` heading above the first step. The page shows it separately, so a leading title is not
 * part of the prose.
 */
export function piecesOf(
  lines: readonly string[],
  nodes: readonly MarkdownNode[],
  dialect: Dialect,
  problems: Problems,
): { title: string | undefined; pieces: (Step | Block | Prose)[] } {
  const isLive = (word: string) => isBlock(word.toLowerCase(), dialect.format, dialect.isDemo);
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
    (node) => node.kind !== 'comment' && !(node.kind === 'fence' && isLive(node.word)),
  );
  const pieces = splitMarkdown<Step | Block>(lines, nodes, (node) => {
    const line = node.start + 1;
    if (node.kind === 'fence') {
      // The first labs had no blocks in quotes or in the indented part of a list.
      const isNested = !/^ {0,3}[`~]/.test(lines[node.start]!);
      const own = isNested ? new Problems('') : problems;
      checkFences(node, lines, isLive, own);
      const block = kindOf(node.word, line, dialect, own);
      if (isNested && !problems.adopt(own, AS_CODE)) return undefined;
      if (!block || dialect.asCode?.has(line)) return undefined;
      const wasCode = isNested || formatOf('block', block) !== 0;
      return [{ kind: 'block', line, block, rest: node.rest, lines: node.lines, wasCode }];
    }
    checkFences(node, lines, isLive, problems);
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

function kindOf(
  word: string,
  line: number,
  { format, isDemo }: Dialect,
  problems: Problems,
): BlockKind | undefined {
  const name = word.toLowerCase();
  if (isBlock(name, format, isDemo)) return name;
  const newer = newerName('block', name, format);
  if (newer) problems.advise(line, newer);
  const meant = name === '' || LANGUAGES.has(name) ? undefined : nearest(name, SPELL_CHECKED);
  if (meant) problems.error(line, `unknown block type "${word}"; did you mean "${meant}"?`);
  const near =
    meant || newer
      ? undefined
      : BLOCKS.find((kind) => name.length < 8 && distance(name, kind) === 1);
  if (near && !LANGUAGES.has(name))
    problems.advise(line, `a "${word}" block is only displayed; did you mean "${near}"?`);
  return undefined;
}
