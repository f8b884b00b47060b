/** Sanitizing of third-party Markdown, so that it can go between a lab's blocks. */
import { fenceLike, openingFence } from '../format/fences.ts';
import { markdownNodes, type MarkdownNode } from '../format/markdown-nodes.ts';
import { Problems } from '../format/problems.ts';

/** Parses Markdown. Throws an error with a readable message if the text exceeds the parser's limits. */
export function nodesOf(lines: readonly string[]): MarkdownNode[] {
  const problems = new Problems('');
  const nodes = markdownNodes(lines, problems);
  const limit = problems.all.find(({ isError }) => isError);
  if (limit) throw new Error(`${limit.text}: ${lines[limit.line - 1]!.slice(0, 60)}`);
  return nodes;
}

/** Returns the Markdown text with each block replaced by the lines that `rewrite` returns for it, if any. */
export function rewritten(
  text: string,
  rewrite: (node: MarkdownNode, own: readonly string[]) => readonly string[] | undefined,
): string {
  const lines = text.split('\n');
  const result: (string | undefined)[] = [...lines];
  for (const node of nodesOf(lines)) {
    const own = rewrite(node, lines.slice(node.start, node.end));
    if (!own) continue;
    result.fill(undefined, node.start, node.end);
    result[node.start] = own.join('\n');
  }
  return result.filter((line) => line !== undefined).join('\n');
}

/** Returns a code fence that is longer than any fence in the text, so that the text can't close it. */
export function fenceFor(text: string, sign = '`'): string {
  const marks: string[] = text.match(new RegExp(`${sign}{3,}`, 'g')) ?? [];
  return sign.repeat(marks.reduce((most, { length }) => Math.max(most, length), 2) + 1);
}

/**
 * Rewrites prose so that it cannot affect the lab around it. Its headings rank below step headings, its code
 * blocks and comments end within it, and its code blocks lose their language tag, because `file` or `setup`
 * has a meaning in a lab. `keptInfo` returns what may stay of it.
 */
export function asProse(text: string, keptInfo = (_info: string) => ''): string {
  return rewritten(text.trim(), (node, own) => {
    if (node.kind === 'heading' && node.level <= 2 && !node.parent) return [`### ${node.text}`];
    if (node.kind === 'paragraph' || node.kind === 'heading') {
      const closed = own.findLastIndex((line) => line.includes('-->'));
      return own.map((line, i) =>
        i > closed ? line.replace(/^([\s>\d.)*+-]*)<!--/, '$1\\<!--') : line,
      );
    }
    if (node.kind !== 'fence') return undefined;
    const head = own[0]!.slice(0, own[0]!.indexOf(node.mark));
    const indent = head.replace(/[^\s>]/g, ' ').replace(/>$/, '> ');
    const mark = fenceFor(node.lines.join('\n'), node.mark[0]);
    return [
      head + mark + keptInfo(`${node.word} ${node.rest}`),
      ...[...node.lines, mark].map((line) => (line === '' ? indent.trimEnd() : indent + line)),
    ];
  });
}

/** Commands and headings in a comment are not part of the lesson. */
export const withoutComments = (text: string): string =>
  rewritten(text, (node, [first = '']) =>
    node.kind === 'comment' ? [first.slice(0, first.indexOf('<!--')) + node.text] : undefined,
  );

/**
 * Splits the text at each heading that starts with `start`. The first item is the text before the first such
 * heading.
 */
export function byHeadings(text: string, start: string): string[] {
  const lines = text.split('\n');
  const cuts = nodesOf(lines).flatMap((node) =>
    node.kind === 'heading' && lines[node.start]!.startsWith(start) ? node.start : [],
  );
  return [0, ...cuts].map((from, i) => lines.slice(from, cuts[i]).join('\n'));
}

interface Fenced {
  readonly start: number;
  readonly end: number;
  readonly indent: number;
  readonly info: string;
  readonly inside: string;
}

/**
 * Finds fenced code blocks leniently, as tutorial authors write them: a closing fence may be at the end of any
 * line. Only an opening fence whose info matches `wanted` starts a block.
 */
export function* fencesOf(text: string, wanted = /^/): Generator<Fenced> {
  const lines = text.split('\n');
  let length = 0;
  const starts = [0, ...lines.map((line) => (length += line.length + 1))];
  // Without this cache, each further fence that isn't closed would rescan the rest of the text.
  const unclosed = new Set<string>();
  for (let first = 0; first < lines.length; first++) {
    const fence = openingFence(lines[first]!);
    if (!fence || fence.before.trim() !== '' || !wanted.test(fence.info)) continue;
    const { before, mark, info } = fence;
    let last = unclosed.has(mark) ? lines.length : first + 1;
    while (last < lines.length && !lines[last]!.trimEnd().endsWith(mark)) last++;
    if (last === lines.length) {
      unclosed.add(mark);
      continue;
    }
    const closing = lines[last]!.trimEnd();
    let cut = closing.length - mark.length;
    while (closing[cut - 1] === mark[0]) cut--;
    const rest = closing.slice(0, cut).trimEnd();
    const inside = [...lines.slice(first + 1, last), ...(rest === '' ? [] : [rest])].join('\n');
    yield {
      start: starts[first]!,
      end: starts[last + 1]! - 1,
      indent: before.length,
      info,
      inside,
    };
    first = last;
  }
}

/** Replaces each block that `fencesOf` finds, including its fences. */
export function replaceFences(
  text: string,
  wanted: RegExp,
  change: (whole: string, block: Fenced) => string,
): string {
  let changed = '';
  let at = 0;
  for (const block of fencesOf(text, wanted)) {
    changed += text.slice(at, block.start) + change(text.slice(block.start, block.end), block);
    at = block.end;
  }
  return changed + text.slice(at);
}

/** The info of each line that can open a block, whether or not it is inside another. */
export const fenceInfos = (text: string): string[] =>
  text.split(/\r\n?|\n/).flatMap((line) => fenceLike(line)?.info ?? []);
