/**
 * unzip. Models Info-ZIP's unzip 6.0 and BusyBox `unzip.c`.
 *
 * Known differences: times are in UTC, and the archive's name is never a pattern.
 */
import type { Sys } from '../../kernel/index.ts';
import { compilePattern } from '../../shell/index.ts';
import { Extractor, makeTarget, type Job } from './unzip-extract.ts';
import { Listing, type Totals } from './unzip-list.ts';
import { announce, eachEntry, openArchive } from './unzip-read.ts';
import type { ZipEntry } from './zip-format.ts';
import { ToolExit, type Context, type Options, type Tool } from '../tool.ts';

const VERSION = 'UnZip 6.00 of 20 April 2009, by Debian. Original by Info-ZIP.';
const NOT_FOUND = 11;

interface Words {
  readonly options: Options;
  readonly included: readonly string[];
  readonly excluded: readonly string[];
  readonly folder: string | undefined;
}

/** The operands after `-x` are excluded, except for the archive's name. */
function* busyboxWords(tool: Context): Sys<Words> {
  const spec = { short: 'lnojpqtvxd:' };
  const options = yield* tool.options(spec);
  const at = tool.args.findIndex((arg) => /^-[^d]*x/.test(arg));
  const before = at < 0 ? options : yield* tool.options(spec, [...tool.args.slice(0, at), '-x']);
  const cut = Math.max(1, before.operands.length);
  const { operands, values } = options;
  return {
    options,
    included: operands.slice(1, cut),
    excluded: operands.slice(cut),
    folder: values.get('d'),
  };
}

/** After the archive's name, every word but `-x` and `-d` is a pattern. */
function* infoZipWords(tool: Context): Sys<Words> {
  const options = yield* tool.options({
    short: 'lvtpcufnoqjCDKxd:hZ::abBLMP:TUVWXz',
    refused: 'ZabBLMPTUVWXz',
    posix: true,
  });
  const words = {
    options,
    included: [] as string[],
    excluded: [] as string[],
    folder: options.values.get('d'),
  };
  let list = words.included;
  const rest = options.operands.slice(1);
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '-x') list = words.excluded;
    else if (!word.startsWith('-d') || words.folder !== undefined) list.push(word);
    else words.folder = word.slice(2) || (rest.shift() ?? (yield* missingFolder(tool)));
  }
  return words;
}

function* missingFolder(tool: Context): Sys<never> {
  yield* tool.say('error:  must specify directory to which to extract with -d option\n');
  throw new ToolExit(10);
}

/** The entries that the patterns select. */
class Selection {
  readonly words: Words;
  /** `matched` has the patterns that have selected or excluded an entry. */
  readonly state = { count: 0, size: 0, packed: 0, matched: new Set<string>() };
  private readonly patterns = new Map<string, RegExp>();

  constructor(words: Words) {
    this.words = words;
    for (const text of [...words.included, ...words.excluded])
      this.patterns.set(text, compilePattern(text, false, words.options.flags.has('C')));
  }

  takes({ name, size, packed }: ZipEntry): boolean {
    const { state, words } = this;
    const matches = (texts: readonly string[]) => {
      const text = texts.find((own) => this.patterns.get(own)!.test(name));
      if (text !== undefined) state.matched.add(text);
      return text !== undefined;
    };
    if ((words.included.length > 0 && !matches(words.included)) || matches(words.excluded))
      return false;
    state.count++;
    state.size += size;
    state.packed += packed;
    return true;
  }
}

function* list({ tool, options, archive, quietness }: Job, selection: Selection): Sys<void> {
  const listing = new Listing(tool.busybox, options.flags.has('v'));
  const all = { count: 0 };
  if (quietness < 2) yield* tool.print(listing.header);
  yield* eachEntry(tool, archive, [selection.state, all], function* (entry) {
    all.count++;
    if (selection.takes(entry)) yield* tool.print(listing.row(entry));
  });
  // BusyBox also counts the entries that it doesn't list.
  const totals: Totals = { ...selection.state, ...(tool.busybox && all) };
  if (quietness < 2) yield* tool.print(listing.footer(totals));
  if (totals.count === 0 && !tool.busybox) tool.status = NOT_FOUND;
}

/** The last line of `-t`. */
function verdict(
  { tool, archive: { path }, quietness }: Job,
  { words, state: { count } }: Selection,
): string {
  if (tool.status > 1) return `At least one error was detected in ${path}.\n`;
  if (count === 0) return `Caution:  zero files tested in ${path}.\n`;
  if (quietness > 1) return '';
  return words.included.length + words.excluded.length === 0
    ? `No errors detected in compressed data of ${path}.\n`
    : `No errors detected in ${path} for the ${count} file${count === 1 ? '' : 's'} tested.\n`;
}

function* extract(job: Job, selection: Selection, extractor: Extractor): Sys<void> {
  const { tool, options, archive } = job;
  yield* eachEntry(tool, archive, [selection.state, extractor.state], function* (entry) {
    if (selection.takes(entry)) yield* extractor.extract(entry);
  });
  yield* extractor.finish();
  if (tool.busybox) return;
  const { words, state } = selection;
  for (const text of words.included)
    if (!state.matched.has(text))
      yield* extractor.complain(`caution: filename not matched:  ${text}\n`, NOT_FOUND);
  for (const text of words.excluded)
    if (!state.matched.has(text))
      yield* extractor.complain(`caution: excluded filename not matched:  ${text}\n`, 0);
  if (options.flags.has('t')) yield* tool.print(verdict(job, selection));
  if (state.count === 0) tool.status = NOT_FOUND;
}

/** Info-ZIP's warnings about the archive as a whole. Returns false if it is empty. */
function* checkArchive({ archive: { path, directory } }: Job, extractor: Extractor): Sys<boolean> {
  const { entries, prefixBytes } = directory!;
  const warn = (text: string) => extractor.complain(`warning [${path}]:  ${text}\n`, 1);
  const extra = `${prefixBytes} extra byte${prefixBytes === 1 ? '' : 's'}`;
  if (prefixBytes > 0)
    yield* warn(`${extra} at beginning or within zipfile\n  (attempting to process anyway)`);
  if (entries.length === 0) yield* warn('zipfile is empty');
  return entries.length > 0;
}

function* withoutArchive(tool: Context, { flags }: Options): Sys<number> {
  if (tool.busybox) return yield* tool.usage();
  if (!flags.has('v'))
    return yield* tool.args.length === 0 || flags.has('h') ? tool.help() : tool.usage();
  yield* tool.print(`${VERSION}\n`);
  return 0;
}

function* runUnzip(tool: Context): Sys<number> {
  const { busybox } = tool;
  const words = yield* busybox ? busyboxWords(tool) : infoZipWords(tool);
  const { options, folder } = words;
  const has = (letters: string) => [...letters].some((letter) => options.flags.has(letter));
  const [name] = options.operands;
  if (name === undefined || has('h') || (name === '-' && !busybox))
    return yield* withoutArchive(tool, options);
  const writesFiles = !has('lvtpc');
  if (!busybox && has('n') && has('o'))
    yield* tool.say('caution:  both -n and -o specified; ignoring -o\n');
  if (!busybox && !writesFiles && folder !== undefined)
    yield* tool.say('caution:  not extracting; -d ignored\n');
  const quietness = has(busybox ? 'pt' : 'p')
    ? 2
    : options.all.filter(([letter]) => letter === 'q').length;
  const archive = yield* openArchive(tool, name, quietness > 0);
  const job: Job = { tool, options, archive, quietness, folder: busybox ? undefined : folder };
  const extractor = new Extractor(job);
  if (folder !== undefined && busybox) yield* makeTarget(tool, folder);
  if (quietness === 0) yield* announce(tool, archive);
  if (!busybox && !(yield* checkArchive(job, extractor))) return tool.status;
  if (folder !== undefined && !busybox && writesFiles && !has('f')) yield* makeTarget(tool, folder);
  const selection = new Selection(words);
  yield* has('lv') ? list(job, selection) : extract(job, selection, extractor);
  return tool.status;
}

export const unzip: Tool = {
  name: 'unzip',
  usage: 'unzip [-lnojpq] FILE[.zip] [FILE]... [-x FILE]... [-d DIR]',
  gnuUsage: `${VERSION}\n\nUsage: unzip [-Z] [-opts[modifiers]] file[.zip] [list] [-x xlist] [-d exdir]`,
  helpOnError: true,
  usageStatus: 10,
  run: runUnzip,
};
