/**
 * The talk reader. A talk is Markdown whose slides are separated by lines `---`. A `cluster` block is a live
 * cluster: first what is typed before the slide is shown, then its moments, each below a line `> caption`.
 */
import {
  checkFences,
  firstContent,
  markdownNodes,
  nearest,
  plainText,
  Problems,
  settingValue,
  splitMarkdown,
  type Fence,
  type LabProblem,
} from '../../labs/markdown';
import { readAttributes } from './cluster-attributes';

export interface Moment {
  readonly caption: string;
  /** As the attribute `commands` has them. */
  readonly commands: string;
}

export interface StageCluster {
  readonly attributes: Readonly<Record<string, string>>;
  readonly moments: readonly Moment[];
}

/** A slide is prose and clusters, in their order. */
export type Piece = string | StageCluster;

export interface Talk {
  readonly title: string;
  readonly slides: readonly (readonly Piece[])[];
  readonly problems: readonly LabProblem[];
}

type Cut =
  | { readonly kind: 'break' }
  | { readonly kind: 'cluster'; readonly cluster: StageCluster };

const BREAK = /^ {0,3}-{3,}\s*$/;
const isCluster = (word: string): boolean => word === 'cluster';

export function readTalk(source: string): Talk {
  const problems = new Problems('');
  const lines = plainText(source, problems).split('\n');
  const top = firstContent(lines);
  let title = BREAK.test(lines[top] ?? '')
    ? takeFrontMatter(lines, top, true, problems)
    : undefined;
  // Slidev has front matter for single slides too. Only the parser knows which lines `---` are in code.
  for (const { end, parent, kind } of markdownNodes(lines, new Problems(''))) {
    if (!parent && (kind === 'rule' || kind === 'heading') && BREAK.test(lines[end - 1]!))
      takeFrontMatter(lines, end - 1, false, problems);
  }
  const nodes = markdownNodes(lines, problems);
  const pieces = splitMarkdown<Cut | { kind: 'prose'; markdown: string }>(lines, nodes, (node) => {
    const { start, end, kind, parent } = node;
    if (!checkFences(node, lines, isCluster, problems)) return undefined;
    if (kind === 'fence') return clusterOf(node, problems);
    const isBreak =
      !parent && (kind === 'rule' || kind === 'heading') && BREAK.test(lines[end - 1]!);
    if (!isBreak) {
      if (kind === 'heading') title ||= node.text;
      return undefined;
    }
    if (kind === 'rule') return [{ kind: 'break' }];
    const advice = 'this line ends the slide; other Markdown viewers need a blank line above it';
    problems.advise(end, advice);
    return [{ kind: 'prose', markdown: lines.slice(start, end - 1).join('\n') }, { kind: 'break' }];
  });
  const slides: Piece[][] = [[]];
  for (const piece of pieces) {
    if (piece.kind === 'break') slides.push([]);
    else slides.at(-1)!.push(piece.kind === 'prose' ? piece.markdown : piece.cluster);
  }
  return {
    title: title || 'Talk',
    slides: slides.filter((slide) => slide.length > 0),
    problems: problems.all.toSorted((a, b) => a.line - b.line),
  };
}

const KEY = /^([a-z_][\w-]*) *:(?:\s([^]*))?$/i;

/**
 * Removes the front matter (Marp, Slidev) below the line `---` at `mark`, and returns its title. Further down than
 * the top, a slide such as "Question: why?" is more likely, so there the names are lowercase and follow at once.
 */
function takeFrontMatter(lines: string[], mark: number, isTop: boolean, problems: Problems) {
  const keys: { name: string; value: string; line: number }[] = [];
  let end = mark + 1;
  for (; end < lines.length && !BREAK.test(lines[end]!); end++) {
    const line = lines[end]!;
    const [, name, value = ''] = KEY.exec(line) ?? [];
    const isFirst = keys.length === 0;
    if (name === undefined) {
      const isPart = /^(#|\s*$)/.test(line) ? isTop : !isFirst && /^(\s|- )/.test(line);
      if (!isPart) return undefined;
    } else if (isFirst && /^[A-Z]/.test(name) && !(isTop && end === mark + 1)) return undefined;
    else keys.push({ name: name.toLowerCase(), value, line: end + 1 });
  }
  if (keys.length === 0) return undefined;
  if (end === lines.length) {
    if (isTop) problems.advise(mark + 1, 'if this is front matter, its second line --- is missing');
    return undefined;
  }
  lines.fill('', mark + 1, end + 1);
  const title = isTop ? keys.find(({ name }) => name === 'title') : undefined;
  const unused = keys.filter((key) => key !== title);
  if (unused.length > 0) {
    const names = unused.map(({ name }) => name).join(', ');
    problems.advise(unused[0]!.line, `this front matter has no effect here: ${names}`);
  }
  return (
    title && settingValue(title.value, 'sentence', (text) => problems.advise(title.line, text))
  );
}

function clusterOf({ word, rest, start, lines }: Fence, problems: Problems): Cut[] | undefined {
  const name = word.toLowerCase();
  if (!isCluster(name)) {
    if (nearest(name, ['cluster']) || name.startsWith('cluster'))
      problems.error(start + 1, `unknown block type "${word}"; did you mean "cluster"?`);
    return undefined;
  }
  const attributes = readAttributes(rest, (text) => problems.error(start + 1, text));
  // A saved run brings its own nodes.
  const nodes = 'run' in attributes ? Infinity : Number(attributes['nodes'] ?? 3);
  const moments = [{ caption: '', commands: '' }];
  for (const [i, line] of lines.entries()) {
    if (line.startsWith('>')) moments.push({ caption: line.replace(/^> ?/, ''), commands: '' });
    else moments.at(-1)!.commands += `${line}\n`;
    const advice = line.startsWith('>') ? undefined : adviceOn(line.trim(), nodes);
    if (advice !== undefined) problems.advise(start + i + 2, advice);
  }
  const [first, ...later] = moments;
  const commands = first!.commands.trim() === '' ? {} : { commands: first!.commands };
  return [
    { kind: 'cluster', cluster: { attributes: { ...attributes, ...commands }, moments: later } },
  ];
}

/** For a line of a cluster that would fail in front of the audience. */
function adviceOn(line: string, nodes: number): string | undefined {
  if (line.startsWith('$ ')) return 'remove the prompt "$", or name the node: node1$';
  if (line.startsWith('> ')) return 'this line is typed as a command; a caption is not indented';
  const number = Number(/^node(\d+)[$&] /.exec(line)?.[1] ?? 1);
  return number > nodes ? `there is no node${number}: this cluster has nodes=${nodes}` : undefined;
}
