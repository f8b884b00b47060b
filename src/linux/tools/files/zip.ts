/**
 * zip. Models Info-ZIP's zip 3.0.
 *
 * Known differences: MS-DOS times are in UTC, a directory's files are added in sorted order, and an interrupted
 * zip leaves its temporary file behind.
 */
import { NO_BYTES, wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { bytesOf, compilePattern, readBytes } from '../../shell/index.ts';
import { ByteInput, SAVING_BYTES } from './byte-streams.ts';
import { baseName, joinPath, statOrNone } from './paths.ts';
import { replaceFile, sibling } from './replace.ts';
import {
  dosStamp,
  readDirectory,
  seekData,
  stampUs,
  STORED,
  type ZipDirectory,
  type ZipEntry,
} from './zip-format.ts';
import { ZipWriter } from './zip-write.ts';
import { openInput, repeat, SHORT_BYTES } from '../stream.ts';
import { linesOf, ToolExit, type Context, type Options, type Tool } from '../tool.ts';

interface Job {
  readonly tool: Context;
  readonly options: Options;
  /** The archive's path, or `-`. */
  readonly archive: string;
}

interface OldArchive extends ZipDirectory {
  readonly input: ByteInput;
  readonly stat: FileStat;
}

interface Source {
  /** The name in the archive. */
  readonly name: string;
  readonly path: string;
  readonly stat: FileStat;
}

/** A file to add, an entry to keep, or an entry to replace with a file or to delete. */
type Step =
  | { readonly verb: '  adding' | 'updating' | 'freshening'; readonly source: Source }
  | { readonly verb: 'keeping' | 'deleting'; readonly entry: ZipEntry };

const NOTHING_TO_DO = 12;
const PACKED_SUFFIX = /\.(Z|zip|zoo|arc|lzh|arj)$/;

/** Messages go to stdout, unless the archive does. */
function* tell({ tool, archive }: Job, text: string): Sys<void> {
  yield* archive === '-' ? tool.say(text) : tool.print(text);
  yield* tool.flush();
}

function* report(job: Job, line: string): Sys<void> {
  if (!job.options.flags.has('q')) yield* tell(job, `${line}\n`);
}

const warn = (job: Job, text: string) => report(job, `\tzip warning: ${text}`);

function* fail(job: Job, text: string, status: number): Sys<never> {
  yield* tell(job, `\nzip error: ${text}\n`);
  throw new ToolExit(status);
}

const misuse = (job: Job, text: string) => fail(job, `Invalid command arguments (${text})`, 16);
const damaged = (job: Job) => fail(job, `Zip file structure invalid (${job.archive})`, 3);

const innerName = (path: string) => path.replace(/^\/*(\.\/+)*/, '');
const patternOf = (text: string) => compilePattern(innerName(text), false);

/** The test of `-i` and `-x`. */
function filterOf({ all }: Options): (name: string) => boolean {
  const patterns = (letter: string) =>
    all.filter(([own]) => own === letter).map(([, text]) => patternOf(text!));
  const included = patterns('i');
  const excluded = patterns('x');
  return (name) =>
    (included.length === 0 || included.some((pattern) => pattern.test(name))) &&
    !excluded.some((pattern) => pattern.test(name));
}

function* openOld(job: Job): Sys<OldArchive | undefined> {
  const { tool, options, archive } = job;
  const fd = archive === '-' ? undefined : yield* openInput(archive);
  if (typeof fd !== 'number') {
    if (['d', 'f', 'u'].some((letter) => options.flags.has(letter)))
      yield* warn(job, `${archive} not found or empty`);
    return undefined;
  }
  const input = new ByteInput(tool, fd);
  const directory = yield* readDirectory(input);
  if (directory) return { ...directory, input, stat: yield* sys.fstat(fd) };
  yield* warn(job, 'missing end signature--probably not a zip file (did you');
  yield* warn(job, 'remember to use binary mode when you transferred it?)');
  yield* warn(job, '(if you are trying to read a damaged archive try -F)');
  return yield* damaged(job);
}

/** The names of the entries that a pattern matches. Warns if there are none. */
function* entriesMatching(job: Job, old: OldArchive | undefined, text: string): Sys<string[]> {
  const pattern = patternOf(text);
  const names = (old?.entries ?? []).map(({ name }) => name).filter((name) => pattern.test(name));
  if (names.length === 0) yield* warn(job, `name not matched: ${text}`);
  return names;
}

/** The files under the given paths. A path that doesn't exist is a pattern for the archive's entries. */
function* filesOf(
  job: Job,
  old: OldArchive | undefined,
  given: readonly string[],
): Sys<Omit<Source, 'name'>[]> {
  const { flags } = job.options;
  const statOf = (path: string) => statOrNone(path, !flags.has('y'));
  const files: Omit<Source, 'name'>[] = [];
  const open = given.toReversed();
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    const stat = path === '-' ? yield* sys.fstat(0) : yield* statOf(path);
    if (!stat) {
      for (const name of yield* entriesMatching(job, old, path)) {
        const own = yield* statOf(name);
        if (own) files.push({ path: name, stat: own });
      }
    } else if (stat.type === 'dir') {
      files.push({ path: joinPath(path, ''), stat });
      const entries = flags.has('r') ? yield* sys.attempt(sys.readdir(path)) : [];
      if (entries instanceof SysError) continue;
      for (const name of entries
        .map((entry) => entry.name)
        .sort()
        .reverse())
        open.push(path === '.' && name !== '-' ? name : joinPath(path, name));
    } else if (path === '-' || stat.type === 'file' || stat.type === 'symlink')
      files.push({ path, stat });
    else if (stat.type === 'fifo')
      yield* warn(job, `ignoring FIFO (Named Pipe) - use -FI to read: ${path}`);
    else yield* warn(job, `ignoring special file: ${path}`);
  }
  return files;
}

/** The files that the options select, by their names in the archive. */
function* sourcesOf(
  job: Job,
  old: OldArchive | undefined,
  given: readonly string[],
): Sys<Map<string, Source>> {
  const { flags } = job.options;
  const isWanted = filterOf(job.options);
  const sources = new Map<string, Source>();
  for (const { path, stat } of yield* filesOf(job, old, given)) {
    const full = innerName(path);
    if (full === '' || !isWanted(full) || (stat.dev === old?.stat.dev && stat.ino === old.stat.ino))
      continue;
    if (stat.type === 'dir' && (flags.has('j') || flags.has('D'))) continue;
    const name = flags.has('j') ? baseName(full) : full;
    const first = sources.get(name)?.path ?? path;
    if (first !== path) {
      const lines = [
        `  first full name: ${first}`,
        ` second full name: ${path}`,
        `name in zip file repeated: ${name}`,
      ];
      if (flags.has('j')) lines.push('this may be a result of using -j');
      yield* warn(job, lines.join(`\n${' '.repeat(21)}`));
      yield* misuse(job, 'cannot repeat names in zip file');
    }
    sources.set(name, { name, path, stat });
  }
  return sources;
}

function* deletions(job: Job, old: OldArchive | undefined, given: readonly string[]): Sys<Step[]> {
  const isWanted = filterOf(job.options);
  const names = new Set<string>();
  for (const text of given)
    for (const name of yield* entriesMatching(job, old, text)) names.add(name);
  return (old?.entries ?? []).map((entry) => ({
    verb: names.has(entry.name) && isWanted(entry.name) ? 'deleting' : 'keeping',
    entry,
  }));
}

/** Replaced entries keep their places, and new ones follow. */
function additions(
  { options: { flags } }: Job,
  entries: readonly ZipEntry[],
  sources: ReadonlyMap<string, Source>,
): Step[] {
  const steps = entries.map((entry): Step => {
    const source = sources.get(entry.name);
    if (
      !source ||
      ((flags.has('u') || flags.has('f')) && dosStamp(source.stat.mtimeUs) <= entry.stamp)
    )
      return { verb: 'keeping', entry };
    return { verb: flags.has('f') ? 'freshening' : 'updating', source };
  });
  const known = new Set(entries.map(({ name }) => name));
  for (const source of sources.values())
    if (!flags.has('f') && !known.has(source.name)) steps.push({ verb: '  adding', source });
  return steps;
}

function levelFor({ all }: Options, name: string): number {
  const level = Number(all.findLast(([letter]) => /^\d$/.test(letter))?.[0] ?? 6);
  return level < 9 && PACKED_SUFFIX.test(name) ? 0 : level;
}

/** Adds a file. Returns false if it can't be read. */
function* addFile(
  job: Job,
  writer: ZipWriter,
  verb: string,
  { name, path, stat }: Source,
): Sys<boolean> {
  let data: number | Uint8Array | SysError = NO_BYTES;
  if (stat.type === 'symlink') data = bytesOf(yield* sys.readlink(path));
  else if (stat.type !== 'dir') data = yield* openInput(path);
  if (data instanceof SysError) {
    yield* report(job, `${verb}: ${name}`);
    yield* job.tool.say(`zip warning: ${errnoText(data.errno)}\n`);
    yield* warn(job, `could not open for reading: ${name}`);
    return false;
  }
  const { method, size, packed } = yield* writer.add(name, stat, data, levelFor(job.options, name));
  if (typeof data === 'number' && path !== '-') yield* sys.close(data);
  const saved = Math.trunc((1 + Math.trunc((200 * (size - packed)) / size)) / 2);
  yield* report(job, `${verb}: ${name} (${method === STORED ? 'stored 0' : `deflated ${saved}`}%)`);
  return true;
}

interface Outcome {
  /** The names of the files that couldn't be read. */
  unread: string[];
  entries: readonly ZipEntry[];
}

function* writeSteps(
  job: Job,
  old: OldArchive | undefined,
  steps: readonly Step[],
  fd: number,
): Sys<Outcome> {
  const { tool, options } = job;
  const writer = new ZipWriter(
    tool,
    fd,
    (yield* sys.fstat(fd)).type === 'file',
    !options.flags.has('X'),
  );
  const state = { done: 0, unread: [] as string[] };
  const keep = function* (entry: ZipEntry | undefined): Sys<void> {
    if (!entry || !old) return;
    if (!(yield* seekData(old.input, entry)) || !(yield* writer.copy(entry, old.input)))
      yield* damaged(job);
  };
  const how = {
    states: [state, writer.state, old?.input.state ?? {}],
    cost: { byte: 0 },
    // Each file adds as much to the journal as a chunk of data does.
    progress: () => writer.state.offset + state.done * SHORT_BYTES,
    everyBytes: SAVING_BYTES,
  };
  yield* repeat(tool, how, function* () {
    const step = steps[state.done++];
    if (!step) return false;
    if (!('source' in step))
      yield* step.verb === 'keeping'
        ? keep(step.entry)
        : report(job, `deleting: ${step.entry.name}`);
    else if (!(yield* addFile(job, writer, step.verb, step.source))) {
      state.unread.push(step.source.name);
      yield* keep(old?.entries.find(({ name }) => name === step.source.name));
    }
    return true;
  });
  yield* writer.end(old?.comment ?? NO_BYTES);
  return { unread: state.unread, entries: writer.state.entries };
}

function* writeArchive(
  job: Job,
  old: OldArchive | undefined,
  steps: readonly Step[],
): Sys<Outcome> {
  const { archive } = job;
  if (archive === '-') return yield* writeSteps(job, old, steps, yield* sys.dup(1, 3));
  let outcome: Outcome = { unread: [], entries: [] };
  const write = function* (fd: number): Sys<void> {
    outcome = yield* writeSteps(job, old, steps, fd);
  };
  const failure = yield* replaceFile(archive, write, sibling(archive, 'zi'));
  if (!failure) return outcome;
  yield* tell(job, `zip I/O error: ${failure.reason}`);
  return failure.step === 'write'
    ? yield* fail(job, 'Output file write failure (write error on zip file)', 14)
    : yield* fail(job, `Could not create output file (${archive})`, 15);
}

/** `-m`. A directory is removed only if it has become empty. */
function* removeSources(job: Job, sources: readonly Source[]): Sys<void> {
  for (const { path, stat } of sources.toReversed()) {
    if (stat.type === 'dir') yield* sys.attempt(sys.rmdir(path));
    else if (path !== '-' && (yield* sys.attempt(sys.unlink(path))))
      yield* warn(job, `error deleting ${path}`);
  }
}

/** `-o`: makes the archive as old as its newest file. */
function* backdate({ archive }: Job, entries: readonly ZipEntry[]): Sys<void> {
  const newest = entries.reduce(
    (most, { name, stamp }) => (name.endsWith('/') ? most : Math.max(most, stamp)),
    0,
  );
  if (newest > 0 && archive !== '-') yield* sys.utimes(archive, stampUs(newest), stampUs(newest));
}

const LIST_OPTIONS: Readonly<Record<string, string>> = wordTable({
  '--exclude': 'x',
  '--include': 'i',
});

/** `-x` and `-i` take every word up to the next option. Repeats the option for each of them. */
function spreadLists(args: readonly string[]): string[] {
  let letter: string | undefined;
  let isFirst = false;
  return args.flatMap((arg) => {
    const isMember = letter !== undefined && !isFirst && !arg.startsWith('-');
    if (isMember) return [`-${letter}`, arg];
    if (!isFirst) letter = /^-[rjqyDXm\d]*([xi])$/.exec(arg)?.[1] ?? LIST_OPTIONS[arg];
    isFirst = !isFirst && letter !== undefined;
    return [arg];
  });
}

function* readOptions(tool: Context): Sys<Options> {
  // The other options of two letters contain a refused letter.
  const pair = tool.args.find((arg) => /^-(dd|du|fd|mm)$/.test(arg));
  if (pair !== undefined) yield* tool.notSimulated(pair);
  const options = yield* tool.options(
    {
      short: 'rjqufdmyoDX@0123456789x:i:hAb:BcCeEFgIJklLMn:O:pP:Rs::St:TUvwzZ:',
      long: {
        'recurse-paths': 'r',
        'junk-paths': 'j',
        quiet: 'q',
        update: 'u',
        freshen: 'f',
        delete: 'd',
        move: 'm',
        symlinks: 'y',
        'latest-time': 'o',
        'no-dir-entries': 'D',
        'no-extra': 'X',
        'names-stdin': '@',
        exclude: '=x',
        include: '=i',
        encrypt: 'e',
        password: '=P',
        filesync: 'F',
        grow: 'g',
        test: 'T',
        verbose: 'v',
      },
      refused: 'AbBcCeEFgJklLMnOpPRsStTUvwzZI',
    },
    spreadLists(tool.args),
  );
  if (options.all.some(([, value]) => value?.startsWith('@')))
    yield* tool.notSimulated('with patterns from a file');
  if (options.flags.has('h') || (tool.args.length === 0 && (yield* sys.isatty(1))))
    yield* tool.help();
  return options;
}

/** The operands after the archive, and the lines of stdin for `-@`. */
function* namesOf({ options: { flags, operands } }: Job): Sys<string[]> {
  const listed = flags.has('@') ? linesOf(readBytes(yield* sys.readAll(0, { isHeld: true }))) : [];
  if (operands.length === 0 && !flags.has('@')) return ['-'];
  return [...listed.filter((line) => line !== ''), ...operands.slice(1)];
}

function* checkAction(job: Job): Sys<void> {
  const actions = ['d', 'f', 'u'].filter((letter) => job.options.flags.has(letter));
  if (actions.length > 1) yield* misuse(job, 'specify just one action');
  if (job.archive !== '-') return;
  if (actions.length > 0) yield* misuse(job, "can't use -d, -f, -u, -U, or -g on stdout\n");
  if (yield* sys.isatty(1)) yield* misuse(job, 'cannot write zip file to terminal');
}

function* nothingToDo(job: Job): Sys<never> {
  const { flags, operands } = job.options;
  const { args } = job.tool;
  const at = args.indexOf(operands[1] ?? '');
  const hint = ['try: zip', ...args.slice(0, at), '. -i', ...args.slice(at)].join(' ');
  return yield* fail(
    job,
    `Nothing to do! (${flags.has('r') && at > 0 ? hint : job.archive})`,
    NOTHING_TO_DO,
  );
}

function* runZip(tool: Context): Sys<number> {
  const options = yield* readOptions(tool);
  const { flags } = options;
  const [named = '-'] = options.operands;
  const archive = named === '-' || baseName(named).includes('.') ? named : `${named}.zip`;
  const job = { tool, options, archive };
  yield* checkAction(job);
  const old = yield* openOld(job);
  const names = yield* namesOf(job);
  const isUpdate = flags.has('u') || flags.has('f');
  if (names.length === 0 && old && isUpdate)
    for (const { name } of old.entries) if (yield* sys.exists(name)) names.push(name);
  const sources = yield* sourcesOf(job, old, flags.has('d') ? [] : names);
  const steps = flags.has('d')
    ? yield* deletions(job, old, names)
    : additions(job, old?.entries ?? [], sources);
  const isIdle = steps.every(({ verb }) => verb === 'keeping');
  if (isIdle && !isUpdate && !flags.has(old ? 'o' : 'i')) yield* nothingToDo(job);
  const { entries, unread } =
    isIdle && isUpdate
      ? { entries: old?.entries ?? [], unread: [] }
      : yield* writeArchive(job, old, steps);
  if (entries.length === 0 && !isUpdate) yield* warn(job, 'zip file empty');
  if (flags.has('o')) yield* backdate(job, entries);
  const archived = new Set(entries.map(({ name }) => name));
  for (const name of unread) archived.delete(name);
  if (flags.has('m'))
    yield* removeSources(
      job,
      [...sources.values()].filter(({ name }) => archived.has(name)),
    );
  if (unread.length === 0) return isIdle && isUpdate ? NOTHING_TO_DO : 0;
  yield* report(job, '\nzip warning: Not all files were readable');
  return 18;
}

export const zip: Tool = {
  name: 'zip',
  gnuUsage:
    'Zip 3.0 (July 5th 2008). Usage:\nzip [-options] [-b path] [-t mmddyyyy] [-n suffixes] [zipfile list] [-xi list]',
  usageStatus: 16,
  run: runZip,
};
