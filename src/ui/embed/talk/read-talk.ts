/**
 * The talk reader. A talk is Markdown whose slides are separated by lines `---`. A `cluster` block is a live
 * cluster: first what is typed before the slide is shown, then its moments, each below a line `> caption`.
 * A `picture` block is a diagram. A cluster with controls is a figure, and an article is a talk with only figures.
 * Untranslated: syntax errors are for authors.
 */
import { IMPLIED } from '../../../api/versions/index.ts';
import {
  checkFences,
  firstContent,
  formatNamed,
  isKnown,
  markdownNodes,
  namesOf,
  nearest,
  newerName,
  plainText,
  Problems,
  settingValue,
  splitMarkdown,
  type Fence,
  type LabProblem,
  type Name,
} from '../../../labs/markdown.ts';
import { mistakesIn, type Surroundings } from '../../../labs/format/talk-script.ts';
import { figureWordOf, readFigure, type FigureBlock } from '../figure/read-figure.ts';
import { readAttributes } from './cluster-attributes.ts';
import { readDiagram, type Diagram } from './read-diagram.ts';
import { adviseOnUnrendered } from './unrendered.ts';

export interface Moment {
  readonly caption: string;
  /** As the attribute `commands` has them. */
  readonly commands: string;
  /** The line of its caption. */
  readonly line: number;
  /** Its first error, which keeps it from playing. */
  readonly mistake?: { readonly line: number; readonly text: string };
}

export interface StageCluster {
  readonly attributes: Readonly<Record<string, string>>;
  readonly moments: readonly Moment[];
  /** The line that opens its block. */
  readonly line: number;
  /** Set if the cluster is a figure, which has no moments. */
  readonly block?: FigureBlock;
}

/** A slide is prose, clusters and diagrams, in their order. */
export type Piece = string | StageCluster | Diagram;

export const isCluster = (piece: Piece): piece is StageCluster =>
  typeof piece !== 'string' && 'moments' in piece;

export interface Talk {
  readonly title: string;
  readonly format: number;
  readonly slides: readonly (readonly Piece[])[];
  readonly problems: readonly LabProblem[];
  /** Set if the file has `type: article`. */
  readonly article?: { readonly summary: string; readonly language: string };
}

export const figuresOf = ({ slides }: Talk): FigureBlock[] =>
  slides.flat().flatMap((piece) => (isCluster(piece) && piece.block) || []);

interface Dialect {
  readonly format: number;
  readonly isInCourse: boolean;
  readonly isArticle: boolean;
}

type Cut =
  | { readonly kind: 'break' }
  | { readonly kind: 'block'; readonly block: StageCluster | Diagram };

/** Unlike talks, articles are newer than this version. */
const ARTICLE_ENGINE = '29';
const BREAK = /^ {0,3}-{3,}\s*$/;
/** Quarto's front matter has a `format` too, which names the kind of output or is followed by a list of them. */
const QUARTO_FORMAT = /^(([\w-]+-)?(revealjs|beamer|pptx|html|pdf)|)$/i;

/** `isInCourse`: the caller fills in the diagrams that come from labs. */
export function readTalk(source: string, isInCourse = false): Talk {
  const problems = new Problems('');
  const lines = plainText(source, problems).split('\n');
  const top = firstContent(lines);
  const keys = BREAK.test(lines[top] ?? '') ? takeFrontMatter(lines, top, true, problems) : [];
  const settings = settingsOf(keys, problems);
  if (!settings) return { title: 'Talk', format: 1, slides: [], problems: problems.all };
  const { format, article } = settings;
  const dialect = { format, isInCourse, isArticle: article !== undefined };
  let { title } = settings;
  const isLive = (word: string) => isKnown('talkBlock', word, format);
  // Slidev has front matter for single slides too. Only the parser knows which lines `---` are in code.
  for (const { end, parent, kind } of markdownNodes(lines, new Problems(''))) {
    if (!parent && (kind === 'rule' || kind === 'heading') && BREAK.test(lines[end - 1]!))
      adviseOnUnused(takeFrontMatter(lines, end - 1, false, problems), problems);
  }
  const nodes = markdownNodes(lines, problems);
  const pieces = splitMarkdown<Cut | { kind: 'prose'; markdown: string }>(lines, nodes, (node) => {
    const { start, end, kind, parent } = node;
    if (!checkFences(node, lines, isLive, problems)) return undefined;
    adviseOnUnrendered(node, problems);
    if (kind === 'fence') {
      const block = blockOf(node, dialect, problems);
      return block && [{ kind: 'block', block }];
    }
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
    else slides.at(-1)!.push(piece.kind === 'prose' ? piece.markdown : piece.block);
  }
  return {
    title: title || 'Talk',
    format,
    slides: slides.filter((slide) => slide.length > 0),
    problems: problems.all.toSorted((a, b) => a.line - b.line),
    ...(article && { article }),
  };
}

interface Key {
  readonly name: string;
  readonly value: string;
  readonly line: number;
}

const KEY = /^([a-z_][\w-]*) *:(?:\s([^]*))?$/i;

/**
 * Removes the front matter (Marp, Slidev) below the line `---` at `mark`, and returns its keys. Further down than
 * the top, a slide such as "Question: why?" is more likely, so there the names are lowercase and follow at once.
 */
function takeFrontMatter(lines: string[], mark: number, isTop: boolean, problems: Problems): Key[] {
  const keys: Key[] = [];
  let end = mark + 1;
  for (; end < lines.length && !BREAK.test(lines[end]!); end++) {
    const line = lines[end]!;
    const [, name, value = ''] = KEY.exec(line) ?? [];
    const isFirst = keys.length === 0;
    if (name === undefined) {
      const isPart = /^(#|\s*$)/.test(line) ? isTop : !isFirst && /^(\s|- )/.test(line);
      if (!isPart) return [];
    } else if (isFirst && /^[A-Z]/.test(name) && !(isTop && end === mark + 1)) return [];
    else keys.push({ name: name.toLowerCase(), value, line: end + 1 });
  }
  if (keys.length === 0) return [];
  if (end === lines.length) {
    if (isTop) problems.advise(mark + 1, 'if this is front matter, its second line --- is missing');
    return [];
  }
  lines.fill('', mark + 1, end + 1);
  return keys;
}

/** Reads the front matter at the top. Returns undefined if this release can't read the talk's format. */
function settingsOf(keys: readonly Key[], problems: Problems) {
  const textOf = ({ value, line }: Key, kind: 'word' | 'sentence') =>
    settingValue(value, kind, (text) => problems.advise(line, text));
  const own = keys.filter(
    (key) => key.name !== 'format' || !QUARTO_FORMAT.test(textOf(key, 'word')),
  );
  const find = (wanted: Name<'talkSetting'> | Name<'articleSetting'>) =>
    own.find(({ name }) => name === wanted);
  const version = find('format');
  const format = version ? formatNamed(textOf(version, 'word'), version.line, problems) : 1;
  if (format === undefined) return undefined;
  const type = find('type');
  const wantsArticle = type !== undefined && textOf(type, 'word').toLowerCase() === 'article';
  const tooOld = wantsArticle && newerName('articleSetting', 'type', format);
  if (tooOld) problems.advise(type.line, tooOld);
  const isArticle = wantsArticle && !tooOld;
  const names = [
    ...namesOf('talkSetting', format),
    ...(isArticle ? namesOf('articleSetting') : []),
  ];
  const used = new Map(names.map((name) => [name, find(name)]));
  const unused = keys.filter((key) => ![...used.values()].includes(key));
  for (const { name, line } of unused) {
    const newer = newerName('talkSetting', name, format);
    if (newer) problems.advise(line, newer);
  }
  adviseOnUnused(unused, problems);
  const title = used.get('title');
  const summary = used.get('summary');
  const lang = used.get('lang');
  const language = lang ? textOf(lang, 'word') : 'en';
  if (lang && !/^[a-z]{2,3}(-[a-z\d]{2,8})*$/i.test(language))
    problems.error(lang.line, 'lang must be a language tag, such as es or pt-BR');
  const article = { summary: summary ? textOf(summary, 'sentence') : '', language };
  return { format, title: title && textOf(title, 'sentence'), ...(isArticle && { article }) };
}

function adviseOnUnused(keys: readonly Key[], problems: Problems): void {
  const names = keys.map(({ name }) => name).join(', ');
  if (keys[0]) problems.advise(keys[0].line, `this front matter has no effect here: ${names}`);
}

function blockOf(fence: Fence, dialect: Dialect, problems: Problems) {
  const { format, isInCourse, isArticle } = dialect;
  const { word, start } = fence;
  const name = word.toLowerCase();
  if (isArticle && name === 'picture')
    problems.error(start + 1, 'an article has no diagrams; use a figure or an image');
  if (isKnown('talkBlock', name, format))
    return name === 'picture'
      ? readDiagram(fence, isInCourse, problems)
      : clusterOf(fence, dialect, problems);
  const newer = newerName('talkBlock', name, format);
  const misspelled = (meant: string) => `unknown block type "${word}"; did you mean "${meant}"?`;
  if (newer) problems.advise(start + 1, newer);
  if (nearest(name, ['cluster']) || name.startsWith('cluster'))
    problems.error(start + 1, misspelled('cluster'));
  else if (!newer && nearest(name, ['picture'])) problems.advise(start + 1, misspelled('picture'));
  return undefined;
}

function clusterOf(fence: Fence, { format, isArticle }: Dialect, problems: Problems): StageCluster {
  const { rest, start, lines } = fence;
  // Every cluster names its engine, so that it doesn't follow the default of embeds.
  const attributes: Record<string, string> = {
    engine: isArticle ? ARTICLE_ENGINE : IMPLIED,
    ...readAttributes(rest, format, (text) => problems.error(start + 1, text)),
  };
  const word = lines.map(figureWordOf).find(Boolean);
  const newer = word && newerName('figureLine', word, format);
  if (newer) problems.advise(start + 1, newer);
  else if (word || isArticle)
    return {
      attributes,
      moments: [],
      line: start + 1,
      block: readFigure(fence, attributes, problems),
    };
  if ('show' in attributes) problems.error(start + 1, 'show needs a cluster with controls');
  // A saved run brings its own nodes.
  const nodes = 'run' in attributes ? Infinity : Number(attributes['nodes'] ?? 3);
  const moments = [{ caption: '', commands: '', line: start + 1 }];
  for (const [i, line] of lines.entries()) {
    if (line.startsWith('>'))
      moments.push({ caption: line.replace(/^> ?/, ''), commands: '', line: start + i + 2 });
    else moments.at(-1)!.commands += `${line}\n`;
    const advice = line.startsWith('>')
      ? undefined
      : adviceOn(line.trim().replace(/^fails +/, ''), nodes);
    if (advice !== undefined) problems.advise(start + i + 2, advice);
  }
  const around = { format, nodes, lines: 'run' in attributes ? undefined : lines };
  const [first, ...later] = moments.map((moment) => checked(moment, around, problems));
  const commands = first!.commands.trim() === '' ? {} : { commands: first!.commands };
  return { attributes: { ...attributes, ...commands }, moments: later, line: start + 1 };
}

function checked(moment: Moment, around: Surroundings, problems: Problems): Moment {
  let mistake: Moment['mistake'];
  for (const { at, text, isError } of mistakesIn(moment.commands, around)) {
    const line = moment.line + 1 + at;
    problems[isError ? 'error' : 'advise'](line, text);
    if (isError) mistake ??= { line, text };
  }
  return mistake ? { ...moment, mistake } : moment;
}

/** For a line of a cluster that would fail in front of the audience. */
function adviceOn(line: string, nodes: number): string | undefined {
  if (line.startsWith('$ ')) return 'remove the prompt "$", or name the node: node1$';
  if (line.startsWith('> ')) return 'this line is typed as a command; a caption is not indented';
  const number = Number(/^node(\d+)[$&] /.exec(line)?.[1] ?? 1);
  return number > nodes ? `there is no node${number}: this cluster has nodes=${nodes}` : undefined;
}
