/**
 * figlet: text as large ASCII art. Models figlet 2.2.5 with its `standard` font, whose glyphs are smushed
 * together.
 */
import { english } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { textOf } from '../../shell/index.ts';
import { STANDARD } from './figlet-font.ts';
import { eachLine } from './lines.ts';
import type { Context, Tool } from '../tool.ts';

const HARD_BLANK = '$';
const ROWS = 6;
const BORDERS = '|/\\[]{}()<>';
/**
 * Character classes for figlet's "hierarchy smushing" rule: where two characters overlap, the one from the
 * later class wins.
 */
const CLASSES = ['|', '/\\', '[]', '{}', '()', '<>'];
const PAIRS = ['[]', '][', '{}', '}{', '()', ')('];

/** The result of smushing two characters into one cell; undefined if they cannot be smushed. */
function smushed(left: string, right: string): string | undefined {
  if (left === ' ') return right;
  if (right === ' ') return left;
  if (left === HARD_BLANK || right === HARD_BLANK) return undefined;
  if (left === right) return left;
  if (left === '_' && BORDERS.includes(right)) return right;
  if (right === '_' && BORDERS.includes(left)) return left;
  const [a, b] = [left, right].map((sign) => CLASSES.findIndex((each) => each.includes(sign)));
  if (a! >= 0 && b! >= 0 && a !== b) return a! < b! ? right : left;
  return PAIRS.includes(left + right) ? '|' : undefined;
}

type Picture = readonly string[];
const EMPTY: Picture = Array.from({ length: ROWS }, () => '');

const shapeOf = (character: string): Picture => STANDARD[character.charCodeAt(0) - 32] ?? EMPTY;

/** The number of columns by which a glyph can overlap the line so far. */
function overlap(line: Picture, shape: Picture, previous: number): number {
  const width = shape[0]!.length;
  let most = width;
  for (const [row, own] of shape.entries()) {
    const before = line[row]!;
    const edge = before.trimEnd().length - 1;
    const start = own.length - own.trimStart().length;
    const left = before[Math.max(edge, 0)] ?? '';
    const right = own[start] ?? '';
    let amount = start + before.length - 1 - Math.max(edge, 0);
    if (left === '' || left === ' ') amount++;
    else if (right !== '' && previous > 1 && width > 1 && smushed(left, right) !== undefined)
      amount++;
    most = Math.min(most, amount);
  }
  return most;
}

/** Renders glyphs side by side. */
function draw(text: string): Picture {
  let line = EMPTY;
  let previous = 0;
  for (const character of text) {
    const shape = shapeOf(character);
    if (shape === EMPTY) continue;
    const shared = overlap(line, shape, previous);
    line = line.map((before, row) => {
      const own = shape[row]!;
      const kept = Math.max(before.length - shared, 0);
      let middle = '';
      for (let i = 0; i < shared; i++) {
        const left = before[before.length - shared + i];
        middle += left === undefined ? '' : (smushed(left, own[i]!) ?? own[i]!);
      }
      return before.slice(0, kept) + middle + own.slice(shared);
    });
    previous = shape[0]!.length;
  }
  return line;
}

interface Layout {
  readonly width: number;
  readonly side: 'left' | 'centre' | 'right';
}

function* show(tool: Context, text: string, { width, side }: Layout): Sys<void> {
  const picture = draw(text);
  const free = Math.max(width - 1 - picture[0]!.length, 0);
  const margin = ' '.repeat(side === 'left' ? 0 : side === 'right' ? free : Math.floor(free / 2));
  for (const row of picture) yield* tool.print(`${margin}${row.replaceAll(HARD_BLANK, ' ')}\n`);
}

/** Wraps between words, and inside a word that is too long on its own. */
function* showWrapped(tool: Context, text: string, layout: Layout): Sys<void> {
  const fits = (part: string) => draw(part)[0]!.length < layout.width;
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (fits(longer)) {
      line = longer;
      continue;
    }
    if (line !== '') yield* show(tool, line, layout);
    line = '';
    for (const character of word) {
      if (line !== '' && !fits(line + character)) {
        yield* show(tool, line, layout);
        line = '';
      }
      line += character;
    }
  }
  yield* show(tool, line, layout);
}

function* runFiglet(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'cklrstvxoNpnDEILRSWXd:f:m:w:C:',
  });
  const font = values.get('f') ?? 'standard';
  if (!/^standard(\.flf)?$/.test(font))
    yield* sys.notice('figlet -f', english`The text is drawn in the standard font.`);
  const columns = flags.has('t') ? (yield* sys.winsize(1)).cols : 80;
  const layout: Layout = {
    width: Number(values.get('w') ?? columns),
    side: flags.has('c') ? 'centre' : flags.has('r') ? 'right' : 'left',
  };
  const show = function* (text: string): Sys<void> {
    for (const line of text.replaceAll('\t', ' ').split('\n'))
      yield* showWrapped(tool, line, layout);
  };
  if (operands.length > 0) yield* show(operands.join(' '));
  else yield* eachLine(tool, [], {}, (line) => show(textOf(line)));
  return 0;
}

export const figlet: Tool = { name: 'figlet', run: runFiglet };
