/** CSV files as people save them: with any common separator and encoding, and with rows above the header. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js';
import Papa from 'papaparse';
import { english } from '../../i18n/index.ts';

export const SHEET_MAX_BYTES = 10_000_000;
const MAX_ROWS = 10_000;
const MAX_COLUMNS = 500;
const ROWS_ABOVE_HEADER = 30;
const TOO_LARGE = english`A grade sheet can have up to ${SHEET_MAX_BYTES / 1e6} MB, ${MAX_ROWS} rows and ${MAX_COLUMNS} columns.`;

export interface Table {
  readonly header: readonly string[];
  /** The rows that aren't empty, each as wide as the header. `row` is the number that a spreadsheet shows. */
  readonly lines: readonly { readonly row: number; readonly cells: readonly string[] }[];
  /** For a file that isn't Unicode: the encoding that was assumed, and some text that depends on it. */
  readonly guess: { readonly encoding: string; readonly sample: string } | undefined;
}

/** Statistical detectors such as jschardet take Chinese names among English columns for Windows-1252. */
function decode(bytes: Uint8Array) {
  const [first, second] = bytes;
  if ((first === 0x50 && second === 0x4b && bytes[2] === 3) || (first === 0xd0 && second === 0xcf))
    throw new Error(english`This file is a workbook. Save it as CSV, and add that file.`);
  const encoding =
    second === 0 ? 'utf-16le' : first === 0 ? 'utf-16be' : (getBOMEncoding(bytes) ?? 'utf-8');
  const unicode = strictly(encoding, bytes);
  if (unicode !== undefined) return { text: unicode, guess: undefined };
  const chinese = strictly('gb18030', bytes);
  const [name, text] =
    chinese !== undefined && looksChinese(chinese)
      ? ['GBK', chinese]
      : ['Windows-1252', legacyHookDecode(bytes, 'windows-1252')];
  const sample =
    text.split(/["\t\r\n;]|,(?! )/).findLast((field) => /\P{ASCII}/u.test(field)) ?? '';
  return { text, guess: { encoding: name, sample: sample.slice(0, 40) } };
}

function strictly(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Accented Latin letters can be valid GBK too, but they give single characters in the middle of Latin words. */
function looksChinese(text: string): boolean {
  const words = text.match(/[a-z\P{ASCII}]+/giu) ?? [];
  const foreign = words.filter((word) => /\P{ASCII}/u.test(word));
  return 2 * foreign.filter((word) => /^\p{sc=Han}+$/u.test(word)).length > foreign.length;
}

/** Returns undefined if no row is a header. Throws an error for the teacher. */
export function readTable(
  bytes: Uint8Array,
  isHeader: (cells: readonly string[]) => boolean,
): Table | undefined {
  if (bytes.length > SHEET_MAX_BYTES) throw new Error(TOO_LARGE);
  const { text, guess } = decode(bytes);
  const plain = text.replace(/\r\r?\n|\r/g, '\n');
  for (const delimiter of [',', ';', '\t', '|', ':']) {
    const parse = (preview: number) => Papa.parse(plain, { delimiter, newline: '\n', preview });
    const top = parse(ROWS_ABOVE_HEADER).data.findIndex((cells) =>
      isHeader(cells.slice(0, MAX_COLUMNS)),
    );
    if (top < 0) continue;
    const { data, errors } = parse(MAX_ROWS + 1);
    const header = data[top]!.map((cell) => cell.trim());
    if (data.length > MAX_ROWS || header.length > MAX_COLUMNS) throw new Error(TOO_LARGE);
    if (errors[0])
      throw new Error(
        english`Row ${errors[0].row + 1} of the sheet has an unmatched quotation mark.`,
      );
    // Spreadsheets add columns without a heading, which Canvas would take for assignments.
    const kept = [...header.keys()].filter((i) => header[i] !== '');
    const lines = data.flatMap((cells, i) => {
      if (i <= top || cells.every((cell) => cell.trim() === '')) return [];
      if (cells.length > header.length)
        throw new Error(english`Row ${i + 1} of the sheet has more fields than the header.`);
      return { row: i + 1, cells: kept.map((column) => cells[column] ?? '') };
    });
    return { header: kept.map((i) => header[i]!), lines, guess };
  }
  return undefined;
}

/**
 * Quotes only where needed, as Canvas's own export does: Ruby's CSV reader rejects a quote
 * after a byte order mark.
 */
export const writeTable = (rows: readonly (readonly string[])[]): string =>
  `\ufeff${Papa.unparse(rows)}\r\n`;
