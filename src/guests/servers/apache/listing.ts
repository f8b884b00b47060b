/**
 * What lies in a folder, as `mod_autoindex.c` writes it: a plain list, with `FancyIndexing` columns, and
 * with `HTMLTable` a table. Differs: there are no icons.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { refusal } from './access.ts';
import { doctype, escaped, signature, type Page } from './pages.ts';
import { localOf } from './routing.ts';
import type { Visit } from './visit.ts';

interface Entry {
  /** With a slash where it is a folder. */
  readonly name: string;
  readonly isFolder: boolean;
  readonly size: number;
  readonly mtimeUs: number;
}

const NAME_WIDTH = 23;
const UNITS = ['K', 'M', 'G', 'T'];

/** In four letters: "  2 ", "4.9K", " 12M". */
function sizeText(bytes: number): string {
  if (bytes < 973) return `${String(bytes).padStart(3)} `;
  let size = bytes;
  for (const unit of UNITS) {
    const rest = size % 1024;
    size = Math.floor(size / 1024);
    if (size >= 973) continue;
    if (size > 9 || (size === 9 && rest >= 973))
      return `${String(size + (rest >= 512 ? 1 : 0)).padStart(3)}${unit}`;
    const tenth = Math.floor((rest * 5 + 256) / 512);
    return tenth >= 10 ? `${size + 1}.0${unit}` : `${size}.${tenth}${unit}`;
  }
  return '****';
}

const timeText = (us: number) =>
  new Date(Math.floor(us / 1000)).toISOString().slice(0, 16).replace('T', ' ');

/** What may not be read is not told of. */
function* entriesOf(visit: Visit): Sys<Entry[]> {
  const folder = visit.file.replace(/\/$/, '');
  const found: Entry[] = [];
  for (const { name } of yield* sys.readdir(folder)) {
    const own: Visit = { ...visit, uri: visit.uri + name, file: `${folder}/${name}` };
    own.local = yield* localOf(own, false);
    if (yield* refusal(own)) continue;
    const { type, size, mtimeUs } = yield* sys.stat(own.file);
    const isFolder = type === 'dir';
    found.push({ name: isFolder ? `${name}/` : name, isFolder, size, mtimeUs });
  }
  return found;
}

interface Order {
  readonly key: string;
  readonly isDown: boolean;
}
/** `?C=S;O=D` */
function orderOf(args: string): Order {
  const key = /(?:^|[;&])C=([NMSD])/.exec(args)?.[1] ?? 'N';
  return { key, isDown: /(?:^|[;&])O=D/.test(args) };
}

function inOrder(entries: readonly Entry[], { key, isDown }: Order, options: readonly string[]) {
  const name = (one: Entry) => (options.includes('ignorecase') ? one.name.toLowerCase() : one.name);
  const byName = (a: Entry, b: Entry) => compareText(name(a), name(b));
  const value = (one: Entry) =>
    key === 'M' ? one.mtimeUs : key === 'S' && !one.isFolder ? one.size : 0;
  return [...entries].sort((a, b) => {
    if (options.includes('foldersfirst') && a.isFolder !== b.isFolder) return a.isFolder ? -1 : 1;
    return (value(a) - value(b) || byName(a, b)) * (isDown ? -1 : 1);
  });
}

/** Columns beside the name, by the letter that sorts by them. */
const COLUMNS = [
  ['M', 'Last modified', 'suppresslastmodified'],
  ['S', 'Size', 'suppresssize'],
  ['D', 'Description', 'suppressdescription'],
] as const;

function heads({ key, isDown }: Order, options: readonly string[]): readonly string[] {
  const shown = COLUMNS.filter(([, , without]) => !options.includes(without));
  return [['N', 'Name'] as const, ...shown].map(([letter, title]) => {
    const next = letter === key && !isDown ? 'D' : 'A';
    const isPlain = options.includes('suppresscolumnsorting');
    return isPlain ? title : `<a href="?C=${letter};O=${next}">${title}</a>`;
  });
}

const cut = (name: string, width: number) =>
  name.length > width ? `${name.slice(0, width - 3)}..&gt;` : escaped(name);

interface Row {
  readonly place: string;
  readonly name: string;
  /** None of the folder above. */
  readonly entry: Entry | undefined;
}

function columns(rows: readonly Row[], order: Order, options: readonly string[]): string {
  const widest = Math.max(NAME_WIDTH, ...rows.map(({ name }) => name.length));
  const given = options.find((one) => one.startsWith('namewidth='))?.slice(10);
  const width = given === '*' ? widest : Number(given ?? NAME_WIDTH);
  const has = (column: string) => !options.includes(`suppress${column}`);
  const [first, ...others] = heads(order, options);
  const gaps: Readonly<Record<string, string>> = { Last: '      ', Size: '  ' };
  const titles = others.map((one) => one + (gaps[/>?(Last|Size)/.exec(one)?.[1] ?? ''] ?? ''));
  const lines = rows.map(({ place, name, entry }) => {
    const shown = `<a href="${place}">${cut(name, width)}</a>${' '.repeat(Math.max(0, width - name.length))} `;
    const time = entry ? `${timeText(entry.mtimeUs)}  ` : ' '.repeat(19);
    const size = entry && !entry.isFolder ? sizeText(entry.size) : '  - ';
    return `      ${shown}${has('lastmodified') ? time : ''}${has('size') ? `${size}  ` : ''}\n`;
  });
  const gap = ' '.repeat(width - 4 + 1);
  return `<pre>      ${first}${gap}${titles.join('')}<hr>${lines.join('')}<hr></pre>\n`;
}

function table(rows: readonly Row[], order: Order, options: readonly string[]): string {
  const titles = heads(order, options).map((one) => `<th>${one}</th>`);
  const line = `   <tr><th colspan="${titles.length + 1}"><hr></th></tr>\n`;
  const has = (column: string) => !options.includes(`suppress${column}`);
  const lines = rows.map(({ place, name, entry }) => {
    const time = entry ? `<td align="right">${timeText(entry.mtimeUs)}  </td>` : '<td>&nbsp;</td>';
    const size = entry && !entry.isFolder ? sizeText(entry.size) : '  - ';
    const cells = [
      `<td valign="top">&nbsp;</td><td><a href="${place}">${escaped(name)}</a></td>`,
      ...(has('lastmodified') ? [time] : []),
      ...(has('size') ? [`<td align="right">${size}</td>`] : []),
      ...(has('description') ? ['<td>&nbsp;</td>'] : []),
    ];
    return `<tr>${cells.join('')}</tr>\n`;
  });
  const head = `   <tr><th valign="top">&nbsp;</th>${titles.join('')}</tr>\n`;
  return `  <table>\n${head}${line}${lines.join('')}${line}</table>\n`;
}

export function* folderPage(visit: Visit): Sys<Page> {
  const { uri, running, local } = visit;
  const options = local.indexOptions;
  const order = orderOf(visit.args);
  const isFancy = options.includes('fancyindexing') || options.includes('htmltable');
  const entries = inOrder(yield* entriesOf(visit), order, options);
  const above = { place: escaped(uri.replace(/[^/]+\/$/, '')), name: 'Parent Directory' };
  const rows: readonly Row[] = [
    ...(uri === '/' ? [] : [{ ...above, entry: undefined }]),
    ...entries.map((entry) => ({ place: encodeURI(entry.name), name: entry.name, entry })),
  ];
  const list = () =>
    `<ul>${rows.map(({ place, name }) => `<li><a href="${place}"> ${escaped(name)}</a></li>\n`).join('')}</ul>\n`;
  const title = `Index of ${escaped(uri.replace(/(.)\/$/, '$1'))}`;
  const shown = !isFancy
    ? list()
    : (options.includes('htmltable') ? table : columns)(rows, order, options);
  const text =
    `${doctype(running.version, 'W3C//DTD HTML 3.2 Final')}\n<html>\n <head>\n` +
    `  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n` +
    `${shown}${signature(visit)}</body></html>\n`;
  const charset = options.find((one) => one.startsWith('charset='))?.slice(8) ?? 'ISO-8859-1';
  return { status: 200, lines: [], body: encodeUtf8(text), type: `text/html;charset=${charset}` };
}
