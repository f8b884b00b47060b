/** The comments of template languages, which a site generator removes before anyone sees the page. */
import { nearest } from '../../../lib/base/index.ts';
import { fenceAfter, type OpeningFence } from '../../format/fences.ts';

export const RAW = /\{%-? *(end)?raw *-?%\}/g;
/** A Flask or Django template has Liquid's syntax. */
export const IS_TEMPLATE = /^\W*(?:html|jinja|django|twig|liquid)/;

interface Kind {
  readonly open: RegExp;
  readonly close: RegExp;
  /** A tag is read in code blocks too, and can be nested. Unless it is closed, it hides the rest of the page. */
  readonly isTag?: true;
}

const KINDS: readonly Kind[] = [
  // Liquid
  { open: /\{%-? *comment\b[^{}%]*%\}/, close: /\{%-? *endcomment *-?%\}/, isTag: true },
  { open: /\{%-? *#/, close: /%\}/ },
  // Hugo
  { open: /\{\{[<%] *comment *[>%]\}\}/, close: /\{\{[<%] *\/ *comment *[>%]\}\}/, isTag: true },
  { open: /\{\{-? *\/\*/, close: /\*\/ *-?\}\}/ },
  // MDX. Drydock's own comments are read later.
  { open: /\{ *\/\*(?!\s*drydock\s*:)/i, close: /\*\/ *\}/ },
  // Jinja, but not a heading's {#id}, mdBook's {{#include}} or a shell's ${#name}
  { open: /(?<![{$])\{#(?![\w-][^{}#]*\})/, close: /#\}/ },
];
const SIGN = new RegExp(
  [String.raw`\x60[^\x60]+\x60`, RAW.source.replace('(end)', '(?:end)')]
    .concat(KINDS.map(({ open }) => `(${open.source})`))
    .join('|'),
  'gi',
);

/** Every line keeps its number. */
export function withoutTemplateComments(lines: readonly string[]): string[] {
  const lastCloses = KINDS.map(({ close }) => lines.findLastIndex((line) => close.test(line)));
  let fence: OpeningFence | undefined;
  let isRaw = false;
  let open: Kind | undefined;
  let depth = 0;

  /** The index after the open comment, or the line's length if the comment goes on. */
  const skip = (line: string, from: number, kind: Kind) => {
    const nested = kind.isTag ? `|${kind.open.source}` : '';
    const signs = new RegExp(`(${kind.close.source})${nested}`, 'g');
    signs.lastIndex = from;
    for (let sign = signs.exec(line); sign; sign = signs.exec(line)) {
      depth += sign[1] === undefined ? 1 : -1;
      if (depth > 0) continue;
      open = undefined;
      return signs.lastIndex;
    }
    return line.length;
  };

  return lines.map((line, i) => {
    let at = open ? skip(line, 0, open) : 0;
    let kept = '';
    const signs = new RegExp(SIGN);
    signs.lastIndex = at;
    for (let sign = signs.exec(line); sign; sign = signs.exec(line)) {
      const index = sign.slice(1).findIndex(Boolean);
      const kind = KINDS[index];
      if (!kind) for (const [, end] of sign[0].matchAll(RAW)) isRaw = end === undefined;
      if (!kind || isRaw) continue;
      const isClosed = lastCloses[index]! >= i;
      // An indented line may be code, unless the comment starts it.
      const isIndented = /^( {4}|\t)/.test(line) && line.slice(0, sign.index).trim() !== '';
      const isComment =
        fence === undefined
          ? (kind.isTag ?? (isClosed && !isIndented))
          : kind.isTag && isClosed && !IS_TEMPLATE.test(fence.info);
      if (!isComment) continue;
      kept += line.slice(at, sign.index);
      open = kind;
      depth = 1;
      at = skip(line, signs.lastIndex, kind);
      signs.lastIndex = at;
    }
    kept += line.slice(at);
    fence = fenceAfter(fence, kept);
    return at === 0 ? line : kept.trimEnd();
  });
}

export function textWithoutTemplateComments(text: string): string {
  const lines = text.split(/\r\n?|\n/);
  const kept = withoutTemplateComments(lines);
  return kept.every((line, i) => line === lines[i]) ? text : kept.join('\n');
}

/** The start of a comment in any syntax, also as a word processor would change it, and its first word. */
const ANY_COMMENT =
  /(<!?[-–—]+|<!|\{ *\/\*+|\{#\s|\{% *(?:#|comment *%\})|^\[[^\]]*\]: *(?:#|<>) *[("'])[\s@!#[-]*(dry[ _-]dock|\p{L}+)/giu;
const OWN_COMMENT = /^(?:<!--|\{\/\*)\s*drydock\s*:/i;

/** The indexes of the lines with a comment that looks like one of Drydock's, but isn't. */
export function nearMissesIn(lines: readonly string[]): number[] {
  let fence: OpeningFence | undefined;
  return lines.flatMap((line, i) => {
    const isCode = fence !== undefined;
    fence = fenceAfter(fence, line);
    if (isCode) return /^\s*(?:#|\/\/) *drydock *:/i.test(line) ? i : [];
    const own = line.replace(/`[^`]*`/g, '');
    const text = `${own}\n${lines[i + 1] ?? ''}`;
    const isMiss = [...text.matchAll(ANY_COMMENT)].some(
      ({ index, 2: word }) =>
        index < own.length &&
        /^d/i.test(word!) &&
        !/^docker/i.test(word!) &&
        nearest(word!.toLowerCase(), ['drydock']) !== undefined &&
        !OWN_COMMENT.test(text.slice(index)),
    );
    return isMiss ? i : [];
  });
}
