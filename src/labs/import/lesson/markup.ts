/**
 * The markup of site generators (Hugo, Jekyll, Docusaurus, Starlight, MkDocs, remark), reduced to Markdown.
 * Untranslated: it has only patterns.
 */
import { fenceAfter, type OpeningFence } from '../../format/fences.ts';
import type { BoxKind } from '../../lab/document.ts';
import { withoutTags } from '../lab-text.ts';
import { fenceFor } from '../markdown.ts';
import type { Box } from './boxes.ts';

const COMPONENTS = 'Tabs?|TabItem|Steps?|Aside|Card|CardGrid|CodeGroup|Note|Tip|Warning|details';
/** A line that opens or closes a tab, a note or a similar container. */
const MARKER = new RegExp(
  String.raw`^(?:\{\{[<%][^{}]*\}\}|\{%[^{}]*\}|</?(?:${COMPONENTS})\b[^<>]*>|\{\{ *#(?:end)?tabs?\b[^{}]*\}\}|:{3,}.*|/{3,}(?: \w.*)?|(?:!!!|\?\?\?\+?) \w.*|===[!+]* ".*")$`,
);
const CLOSING = /^(\{\{[<%] *\/|\{(%-? *|\{ *#)end|<\/|[:/]+$)/;
/** Containers that end with their indentation. */
const INDENTED = /^[!?=]/;
/** The names of shortcodes and components that hold a note, or fold their content. */
const NOTE = /^(aside|note|notice|tip|warning|hint|alert|callout|admonition|important|info)$/;
const FOLDED = /^(\?|details|expand|accordion|collapse|spoiler|solution)/;
const SUMMARY = /^(<details\b[^<>]*>)? *<summary\b[^<>]*>(.*)<\/summary>$/;
/** Hugo's pictures: {{< figure src="a.png" >}} */
const FIGURE = /\{\{[<%] *(?:figure|img|image)\b([^{}]*)[>%]\}\}/g;
/** MDX imports, and the slide properties and separators of remark. */
const HIDDEN =
  /^(import .* from ['"].*|(class|layout|count|name): [\w, -]+|--|\?\?\?|\.[\w.-]+\[|\]|:(EN|FR):.*)$/;

/** Whether a shortcode, tag or component of this name is a container that Drydock reads. */
export const isContainer = (name: string): boolean =>
  new RegExp(`^(?:${COMPONENTS}|tab-?pane)$`, 'i').test(name) ||
  kindOf(name, name.toLowerCase()) !== undefined;

export const hasSiteMarkup = (text: string): boolean =>
  /^ *(\{\{[<%#]|\{%|:::|!!! |-+8<-)/m.test(text);

export const indentOf = (line: string): number => line.length - line.trimStart().length;

export const outdented = (line: string, width: number): string =>
  line.slice(Math.min(width, indentOf(line)));

export function attributeOf(tag: string, name: string): string | undefined {
  const value = new RegExp(String.raw`(?<![\w-])(?:${name})=(?:"([^"]*)"|'([^']*)'|([^\s<>{]+))`);
  return value.exec(tag)?.slice(1).join('');
}

interface Container {
  readonly indent: number;
  /** How much deeper its content is indented, once its first line is known. */
  extra?: number;
  /** Its box, if that ends with its indentation. */
  readonly box: Box | undefined;
}

/**
 * Replaces containers with their labels, and outdents their content, which Markdown would read as code. Every
 * line keeps its number.
 */
export function withoutContainers(source: readonly string[]) {
  const open: Container[] = [];
  const boxes = new Boxes();
  let fence: OpeningFence | undefined;
  const leave = (indent: number, i: number) => {
    while (indent <= (open.at(-1)?.indent ?? -1)) {
      const { box } = open.pop()!;
      if (box) box.end = i;
    }
  };
  const lines = source.map((whole, i) => {
    const text = whole.trim();
    if (text === '') return '';
    const indent = indentOf(whole);
    const isCode = fence !== undefined;
    if (!isCode) leave(indent, i);
    const inner = open.at(-1);
    if (inner) inner.extra ??= indent - inner.indent;
    const width = open.reduce((sum, { extra = 0 }) => sum + extra, 0);
    let line = outdented(whole, width);
    fence = fenceAfter(fence, whole);
    if (isCode !== (fence !== undefined)) boxes.takeFence(text, i);
    if (isCode) return line;
    if (HIDDEN.test(whole.trimEnd())) return '';
    line = line.replace(FIGURE, '<img $1>');
    if (!MARKER.test(line.trim()) && !SUMMARY.test(text)) return line;
    const label = labelOf(text);
    const box = boxes.take(text, label, i);
    if (!CLOSING.test(text)) open.push({ indent, box: INDENTED.test(text) ? box : undefined });
    // A heading, unlike a paragraph, can't absorb the line below it.
    return label && `${line.slice(0, indentOf(line))}###### ${label}`;
  });
  leave(0, source.length);
  return { lines, boxes: boxes.all };
}

/** Pairs the markers that open and close boxes. */
class Boxes {
  readonly all: Box[] = [];
  /** The markers that wait for their closing one, by name. Every `:::` has the same name, as has `///`. */
  private readonly pending = new Map<string, (Box | undefined)[]>();
  /** VitePress makes a tab of each code block in a group: ```sh [Linux] */
  private codeTab: Box | undefined;

  take(marker: string, label: string, i: number): Box | undefined {
    const word = /^\W*(?:end(?=\w))?([\w-]*)/.exec(marker)![1]!.toLowerCase();
    const name = /^[:/]/.exec(marker)?.[0] ?? word;
    if (word === 'summary') {
      const details = this.pending.get('details')?.at(-1);
      return void (details && Object.assign(details, { label, labelAt: i }));
    }
    const stack = this.pending.get(name) ?? [];
    this.pending.set(name, stack);
    if (CLOSING.test(marker)) {
      const box = stack.pop();
      if (box) box.end = i;
      return undefined;
    }
    const kind = kindOf(marker, word);
    const box = kind && { kind, label, start: i, labelAt: i };
    if (box) this.all.push(box);
    if (!INDENTED.test(marker)) stack.push(box);
    return box;
  }

  takeFence(text: string, i: number): void {
    if (this.codeTab) this.codeTab.end = i + 1;
    const label = / \[([^[\]]+)\]$/.exec(text)?.[1];
    this.codeTab = label === undefined ? undefined : { kind: 'tab', label, start: i };
    if (this.codeTab) this.all.push(this.codeTab);
  }
}

function kindOf(marker: string, word: string): BoxKind | undefined {
  if (marker.startsWith('=') || /^tab(-?item)?$/.test(word)) return 'tab';
  if (FOLDED.test(marker) || FOLDED.test(word)) return 'details';
  if (/group|^tab(s|-set)$|^v-pre$/.test(word) || !(NOTE.test(word) || /^[:!/]/.test(marker)))
    return undefined;
  if (/\b(warning|caution|danger|important|attention|error|failure|bug)\b/i.test(marker))
    return 'warning';
  return /\b(tip|success)\b/i.test(marker) ? 'tip' : 'note';
}

function labelOf(marker: string): string {
  const summary = SUMMARY.exec(marker)?.[2];
  if (summary !== undefined) return summary;
  if (/^:+\W*(?:[\w-]*group|tabs|tab-set)|^<Tabs/.test(marker)) return '';
  const named =
    attributeOf(marker, 'title|label|header|name') ??
    /(?:\b(?:tab|details|expand) |^===\S* )["']([^"']+)/.exec(marker)?.[1] ??
    /^\{% *tab [\w-]+ ([^%]*[^%\s])/.exec(marker)?.[1] ??
    (marker.startsWith('<TabItem') ? attributeOf(marker, 'value') : undefined);
  const [, kind = '', title = ''] = /^[:!?+/]{3,} *\{?([\w-]+)(?: *\|)?(.*)/.exec(marker) ?? [];
  return named ?? (title.replace(/["[\]{}]/g, '').trim() || capitalized(kind));
}

export const capitalized = (word: string): string =>
  word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase();

/** Shortcodes, Liquid tags, attribute lists, JSX comments and empty components. */
const INLINE_MARKUP =
  /\{\{[<%][^{}]*\}\}|\{[%:#][^{}]*\}|\{\/\*[^{}]*\}|<[A-Z][a-z]\w*\s[^<]*\/>|<\/?(?:kbd|em|strong|iframe|video|figure|figcaption|table|t[rdh])\b[^<>]*>/g;
/** A link that `convert` didn't keep leads nowhere. */
const LOCAL_LINK = /(?<!!)\[([^[\]]+)\](?:\((?!https?:)[^()]*\)|\[[^[\]]*\])/g;
/** A private-use character that replaces a code span while the text around it is cleaned. */
const SPAN = /\ue000(\d+);/g;

/** Rewrites text whose code spans are masked. `keep` masks a further piece. */
type Convert = (masked: string, keep: (piece: string) => string) => string;

/** Removes markup from a paragraph or heading, except in its code spans and in what `convert` keeps. */
export function plainInline(text: string, convert: Convert = (masked) => masked): string {
  const spans: string[] = [];
  const unmasked = (piece: string) => piece.replace(SPAN, (_, i: string) => spans[Number(i)] ?? '');
  const keep = (piece: string) => `\ue000${spans.push(unmasked(piece)) - 1};`;
  const masked = convert(text.replaceAll('\ue000', '').replace(/`[^`]+`/g, keep), keep);
  const plain = withoutTags(masked.replace(INLINE_MARKUP, ''))
    .replace(/\[!([A-Z]+)\]/g, (_, kind: string) => `**${capitalized(kind)}**`)
    .replace(/(?<!\S)\.[\w-]+\[([^[\]]*)\]/g, '$1')
    .replace(LOCAL_LINK, '$1');
  return unmasked(plain);
}

export const asCode = (text: string, info = ''): string =>
  [fenceFor(text) + info, text, fenceFor(text)].join('\n');
