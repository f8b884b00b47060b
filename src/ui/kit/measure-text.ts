/** Text measurement for layouts that are computed before they are drawn. */

/** 'text' is semibold Inter, which is also an upper bound for the lighter weights. */
type Face = 'text' | 'code';

const SAMPLE_PX = 100;
// untranslated: font names
const FONTS: Readonly<Record<Face, string>> = {
  text: `600 ${SAMPLE_PX}px 'Inter Variable', system-ui, sans-serif`,
  code: `${SAMPLE_PX}px 'JetBrains Mono Variable', ui-monospace, monospace`,
};
/** A canvas has neither the page's font features nor the hinting of small text. */
const MARGINS: Readonly<Record<Face, number>> = { text: 1.04, code: 1.005 };
const FULL_WIDTH = /[\u2e80-\ud7ff\uf900-\ufaff\uff00-\uff60\u{1f000}-\u{3ffff}]/u;
const MAX_CACHED = 5000;

const cache = new Map<string, number>();
let pen: CanvasRenderingContext2D | null | undefined;

function estimateEms(accented: string, face: Face): number {
  if (FULL_WIDTH.test(accented)) return 1;
  const character = accented.normalize('NFD').replace(/\p{M}/gu, '');
  if (character === '') return 0;
  if (face === 'code') return 0.604;
  if (/[iljI.,:·' ]/.test(character)) return 0.3;
  if (/[frt()/-]/.test(character)) return 0.43;
  if (/[mwMW…%]/.test(character)) return 0.95;
  if (/[a-z_]/.test(character)) return 0.6;
  return /[A-Z]/.test(character) ? 0.75 : 0.66;
}

/** The width in em. It is an estimate in Node, and until the font has loaded. */
export function textEms(given: string, face: Face = 'text'): number {
  // All digits count as wide ones, so that a layout stays still while a number changes.
  const text = given.replace(/\d/g, '0');
  const known = cache.get(face + text);
  if (known !== undefined) return known;
  // Fonts load in subsets, so the answer depends on the text. Every subset has the space.
  const hasFont = globalThis.document?.fonts?.check(FONTS[face], `a${text.replace(/\s/g, '')}`);
  if (hasFont) pen ??= document.createElement('canvas').getContext('2d');
  if (!hasFont || !pen) return [...text].reduce((sum, one) => sum + estimateEms(one, face), 0);
  pen.font = FONTS[face];
  const ems = (MARGINS[face] * pen.measureText(text).width) / SAMPLE_PX;
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(face + text, ems);
  return ems;
}

export const textWidth = (text: string, px = 12): number => Math.ceil(textEms(text) * px);
export const codeWidth = (text: string, px = 12): number => Math.ceil(textEms(text, 'code') * px);

/** Chinese breaks next to any character, except after opening and before closing punctuation. */
const LINE_BREAK = new RegExp(
  String.raw`(?= )|(?<![ \p{Ps}\p{Pi}])(?![\p{Pe}\p{Pf}\p{Po}])(?:(?<=${FULL_WIDTH.source})|(?=${FULL_WIDTH.source}))`,
  'u',
);

/** Splits a text wherever a line may break. A space belongs to the piece after it. */
export const unbreakable = (text: string): string[] =>
  text.trim().replace(/\s+/g, ' ').split(LINE_BREAK).filter(Boolean);

type Measure = (text: string) => number;

/** Cuts off the end of a text, so that it has at most `length` characters. */
export function shorten(text: string, length: number): string {
  const characters = [...text];
  if (characters.length <= length) return text;
  const kept = characters.slice(0, length - 1).join('');
  return `${kept.trimEnd()}…`;
}

/** Like `shorten`, but leaves out the rest of a short word that would be cut. */
export function shortenByWords(text: string, length: number): string {
  const short = shorten(text, length);
  return text[short.length - 1] === ' ' ? short : short.replace(/(?<=\w\S*) \S{1,8}…$/, '…');
}

/** The longest form of a text that is at most `width` wide. `cut` shortens it to a number of characters. */
export function fitText(
  text: string,
  width: number,
  measure: Measure = textWidth,
  cut: (text: string, length: number) => string = shorten,
): string {
  if (measure(text) <= width) return text;
  let fits = 1;
  let tooLong = text.length;
  while (tooLong - fits > 1) {
    const middle = (fits + tooLong) >> 1;
    if (measure(cut(text, middle)) <= width) fits = middle;
    else tooLong = middle;
  }
  return cut(text, fits);
}

/** The first choice that fits in a width in em. If none does, the last one is shortened. */
export function firstFitting(choices: readonly string[], ems: number): string {
  const choice = choices.find((one) => textEms(one) <= ems) ?? choices.at(-1) ?? '';
  const text = fitText(choice, ems, textEms);
  return text === '…' ? '' : text;
}
