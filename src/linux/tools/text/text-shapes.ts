/** fmt, pr, numfmt and envsubst: text formatting tools. Models coreutils 9.1 and gettext's envsubst. */
import { power, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { formatTime, readBytes } from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import { eachLine, eachRun, rewriteLines } from './lines.ts';
import { BY_LINES } from '../stream.ts';
import { linesOf, ToolExit, type Context, type Tool } from '../tool.ts';

/** fmt fills a longer paragraph in parts. */
const PARAGRAPH_WORDS = 1000;
const FILLING = { ...BY_LINES, byte: 0.5 };

/** Reflows paragraphs. Lines with the same indentation form one paragraph. */
function* runFmt(tool: Context): Sys<number> {
  const args = tool.args.map((arg) => arg.replace(/^-(\d+)$/, '-w$1'));
  const { values, operands } = yield* tool.options(
    { short: 'cstuw:g:p:', long: { width: '=w', goal: '=g', 'split-only': 's' } },
    args,
  );
  const width = Number(values.get('w') ?? 75);
  // The goal width is a little below the maximum, so the right margin is less ragged.
  const goal = Number(values.get('g') ?? Math.floor((width * 187) / 200));
  for (const path of operands.length > 0 ? operands : ['-']) {
    const paragraph = { words: [] as string[], indent: '' };
    const flush = function* (): Sys<void> {
      const { words, indent } = paragraph;
      for (const line of filled(words, width - indent.length, goal - indent.length))
        yield* tool.print(`${indent}${line}\n`);
      paragraph.words = [];
    };
    const error = yield* eachRun(
      tool,
      path,
      { states: [paragraph], cost: FILLING },
      function* (run) {
        for (const line of linesOf(readBytes(run))) {
          const indent = /^\s*/.exec(line)![0];
          if (line.trim() === '' || indent !== paragraph.indent) yield* flush();
          if (line.trim() === '') {
            yield* tool.print('\n');
            continue;
          }
          paragraph.indent = indent;
          for (const word of line.trim().split(/\s+/))
            if (paragraph.words.push(word) >= PARAGRAPH_WORDS) yield* flush();
        }
      },
    );
    if (!(yield* tool.inputFailed(path, error))) yield* flush();
  }
  return tool.status;
}

const squared = (x: number) => x * x;

/**
 * Returns the line-wrapping penalty for breaking a line before the word at `at`. It is added to the penalty
 * for the line's length.
 */
function breakCost(words: readonly string[], at: number): number {
  const isSentence = (word: string) => /[.?!][)\]'"]*$/.test(word);
  let cost = squared(70);
  const before = words[at - 1];
  const own = words[at]!;
  if (before !== undefined) {
    if (isSentence(before)) cost += squared(600);
    else if (/[!-/:-@[-`{-~]$/.test(before)) cost -= squared(40);
  }
  if (/^[([`'"]/.test(own)) return cost - squared(40);
  return at === words.length - 1 ? cost + Math.floor(squared(150) / (own.length + 2)) : cost;
}

/** Finds the lowest-cost line breaks: each line close to the goal width and to the length of the next line. */
function filled(words: readonly string[], width: number, goal: number): string[] {
  const costs: number[] = [];
  costs[words.length] = 0;
  const next: number[] = [];
  const lengths: number[] = [];
  for (let i = words.length - 1; i >= 0; i--) {
    let length = -1;
    costs[i] = Infinity;
    for (let k = i + 1; k <= words.length; k++) {
      length += 1 + words[k - 1]!.length;
      if (length >= width && k > i + 1) break;
      let cost = costs[k]!;
      if (k < words.length) cost += squared((goal - length) * 10);
      if (k < words.length && next[k]! < words.length)
        cost += Math.floor(squared((length - lengths[k]!) * 10) / 2);
      if (cost >= costs[i]!) continue;
      costs[i] = cost;
      next[i] = k;
      lengths[i] = length;
    }
    costs[i] = costs[i]! + breakCost(words, i);
  }
  const lines: string[] = [];
  for (let at = 0; at < words.length; at = next[at]!)
    lines.push(words.slice(at, next[at]).join(' '));
  return lines;
}

const PAGE = 66;

function* runPr(tool: Context): Sys<number> {
  const args = tool.args.map((arg) => arg.replace(/^-(\d+)$/, '--columns=$1'));
  const { flags, values, operands } = yield* tool.options(
    {
      short: 'adtTmn::h:l:w:s::o:',
      long: { columns: '=columns', header: '=h', length: '=l', width: '=w', 'omit-header': 't' },
    },
    args,
  );
  const columns = Number(values.get('columns') ?? 1);
  const length = Number(values.get('l') ?? PAGE);
  const isBare = flags.has('t') || flags.has('T') || length <= 10;
  const room = (isBare ? length : length - 10) * columns;
  const width = Math.floor(Number(values.get('w') ?? 72) / columns);
  for (const path of operands.length > 0 ? operands : ['-']) {
    const stat = path === '-' ? undefined : yield* statOrNone(path);
    const date = formatTime('%Y-%m-%d %H:%M', stat?.mtimeUs ?? (yield* sys.clock()).unixUs);
    const title = values.get('h') ?? (path === '-' ? '' : path);
    const state = { lines: [] as string[], count: 0, page: 0 };
    const printPage = function* (): Sys<void> {
      const rows = columnsOf(state.lines.splice(0), columns, width).map((row) => `${row}\n`);
      if (isBare) return yield* tool.print(rows.join(''));
      const number = `Page ${++state.page}`;
      const gap = 72 - date.length - title.length - number.length;
      const left = ' '.repeat(Math.max(1, Math.floor(gap / 2)));
      const right = ' '.repeat(Math.max(1, gap - Math.floor(gap / 2)));
      yield* tool.print(`\n\n${date}${left}${title}${right}${number}\n\n\n`);
      yield* tool.print(rows.join('') + '\n'.repeat(length - 5 - rows.length));
    };
    const error = yield* eachRun(tool, path, { states: [state] }, function* (run) {
      for (const line of linesOf(readBytes(run))) {
        state.lines.push(flags.has('n') ? `${String(++state.count).padStart(5)}\t${line}` : line);
        if (state.lines.length >= room) yield* printPage();
      }
    });
    if (!(yield* tool.inputFailed(path, error)) && state.lines.length > 0) yield* printPage();
  }
  return tool.status;
}

/** Lays out lines in columns, filling each column from top to bottom. */
function columnsOf(lines: readonly string[], columns: number, width: number): string[] {
  if (columns === 1) return [...lines];
  const least = Math.floor(lines.length / columns);
  const more = lines.length % columns;
  // If the lines do not divide evenly, the first columns get one extra line each.
  const startOf = (column: number) => column * least + Math.min(column, more);
  return Array.from({ length: least + (more > 0 ? 1 : 0) }, (_, row) => {
    let text = '';
    for (let column = 0; column < columns; column++) {
      const at = startOf(column) + row;
      if (at >= startOf(column + 1)) break;
      const cell = lines[at]!;
      const start = column * width;
      // Gaps are filled with tabs as far as possible.
      while (text !== '' && Math.floor(widthOf(text) / 8) * 8 + 8 <= start) text += '\t';
      text += ' '.repeat(Math.max(0, start - widthOf(text))) + cell.slice(0, width - 1);
    }
    return text;
  });
}

function widthOf(text: string): number {
  let width = 0;
  for (const character of text) width += character === '\t' ? 8 - (width % 8) : 1;
  return width;
}

const SCALES: Readonly<Record<string, number>> = wordTable({ si: 1000, iec: 1024, 'iec-i': 1024 });
const LETTERS = 'KMGTPEZY';

function scaled(value: number, to: string): string {
  const base = SCALES[to];
  if (base === undefined) return String(value);
  let size = Math.abs(value);
  let power = 0;
  while (size >= base && power < LETTERS.length) {
    size /= base;
    power++;
  }
  // Values below ten get one decimal place, and the result is always rounded up.
  const places = power > 0 && size < 10 ? 10 : 1;
  size = Math.ceil(size * places - 1e-9) / places;
  const letter = power === 0 ? '' : LETTERS[power - 1]! + (to === 'iec-i' ? 'i' : '');
  const text = places === 10 && size < 10 ? size.toFixed(1) : String(size);
  return `${value < 0 ? '-' : ''}${text}${letter}`;
}

function* runNumfmt(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'd:z',
    long: {
      from: '=from',
      to: '=to',
      suffix: '=suffix',
      padding: '=padding',
      field: '=field',
      delimiter: '=d',
      header: '?header',
      grouping: 'grouping',
      invalid: '=invalid',
    },
  });
  const from = values.get('from') ?? 'none';
  const convert = function* (text: string): Sys<string | undefined> {
    const [, number, letter = '', rest = ''] =
      /^\s*(-?\d+(?:\.\d+)?)([KMGTPEZY]?)(i?)$/.exec(text) ?? [];
    if (number === undefined || (letter !== '' && from === 'none')) {
      const why = number === undefined ? 'invalid number' : 'rejecting suffix in input';
      yield* tool.warn(
        `${why}: '${text}'${number === undefined ? '' : ' (consider using --from)'}`,
      );
      tool.status = 2;
      return undefined;
    }
    const base = from === 'auto' ? (rest === 'i' ? 1024 : 1000) : (SCALES[from] ?? 1);
    const value = Number(number) * power(base, LETTERS.indexOf(letter) + (letter === '' ? 0 : 1));
    const shown =
      scaled(letter === '' ? Number(number) : value, values.get('to') ?? 'none') +
      (values.get('suffix') ?? '');
    const padding = Number(values.get('padding') ?? 0);
    return padding < 0 ? shown.padEnd(-padding) : shown.padStart(padding);
  };
  if (operands.length > 0) {
    for (const word of operands) {
      const result = yield* convert(word);
      if (result === undefined) return 2;
      yield* tool.print(`${result}\n`);
    }
    return 0;
  }
  const field = Number(values.get('field') ?? 1) - 1;
  const state = { headers: values.has('header') ? Number(values.get('header') || 1) : 0 };
  yield* eachLine(tool, [], state, function* (line) {
    if (state.headers-- > 0) return yield* tool.print(`${line}\n`);
    const delimiter = values.get('d');
    const parts = delimiter === undefined ? line.split(/(?<=\S)(?=\s)/) : line.split(delimiter);
    const result = yield* convert(parts[field]?.trim() ?? '');
    if (result === undefined) throw new ToolExit(2);
    const own = delimiter === undefined ? /^\s*/.exec(parts[field]!)![0] : '';
    parts[field] = own + result;
    yield* tool.print(`${parts.join(delimiter ?? '')}\n`);
  });
  return 0;
}

function* runEnvsubst(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'v', long: { variables: 'v' } });
  const pattern = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g;
  const only =
    operands[0] === undefined
      ? undefined
      : new Set([...operands[0].matchAll(pattern)].map((m) => m[1] ?? m[2]!));
  if (flags.has('v')) {
    for (const name of only ?? []) yield* tool.print(`${name}\n`);
    return 0;
  }
  yield* rewriteLines(tool, [], (text) =>
    text.replace(pattern, (whole, braced: string | undefined, bare: string | undefined) => {
      const name = (braced ?? bare)!;
      return only && !only.has(name) ? whole : (tool.env[name] ?? '');
    }),
  );
  return 0;
}

export const SHAPE_TOOLS: readonly Tool[] = [
  {
    name: 'fmt',
    gnuUsage: 'Usage: fmt [-WIDTH] [OPTION]... [FILE]...',
    only: 'gnu',
    authors: 'Ross Paterson',
    run: runFmt,
  },
  {
    name: 'pr',
    gnuUsage: 'Usage: pr [OPTION]... [FILE]...',
    only: 'gnu',
    authors: 'Pete TerMaat and Roland Huebner',
    run: runPr,
  },
  {
    name: 'numfmt',
    gnuUsage: 'Usage: numfmt [OPTION]... [NUMBER]...',
    only: 'gnu',
    authors: 'Assaf Gordon',
    run: runNumfmt,
  },
];
/** envsubst, which is provided by the gettext-base package. */
export const envsubst: Tool = { name: 'envsubst', run: runEnvsubst };
