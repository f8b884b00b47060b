/** Extraction and testing of a zip archive's entries. */
import { concatBytes, decodeUtf8 } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { inBytes, readBytes } from '../../shell/index.ts';
import { ByteOutput } from './byte-streams.ts';
import { joinPath, statOrNone } from './paths.ts';
import { copyData, hex, type Archive } from './unzip-read.ts';
import {
  DEFLATED,
  ENCRYPTED,
  modeOf,
  modifiedUs,
  seekData,
  STORED,
  TYPE_BITS,
  type ZipEntry,
} from './zip-format.ts';
import { ToolExit, type Context, type Options } from '../tool.ts';

export interface Job {
  readonly tool: Context;
  readonly options: Options;
  readonly archive: Archive;
  /** The number of `-q` options. */
  readonly quietness: number;
  /** The directory of `-d`, for Info-ZIP. BusyBox changes into it instead. */
  readonly folder: string | undefined;
}

const PATH_BYTES = 4096;
const TYPE_MASK = 0o170000;

const padded = (name: string) => inBytes(name).padEnd(22);

/**
 * An entry's path inside the target directory. As Info-ZIP does, drops leading slashes and `../`, and renames a
 * file called `.` or `..` to `_` or `__`.
 */
function confinedPath(name: string): string {
  const parts = name.split('/');
  const file = parts.pop()!.replace(/^\.\.?$/, (dots) => '_'.repeat(dots.length));
  return [...parts.filter((part) => part !== '' && part !== '..'), file].join('/');
}

export class Extractor {
  private readonly job: Job;
  readonly state = {
    overwrites: 'ask' as 'ask' | 'all' | 'none',
    /** Links are made last, so that no entry is written through one. */
    links: [] as (readonly [path: string, target: string])[],
    /** Directories get their modes and times last, after everything has been extracted into them. */
    folders: [] as (readonly [path: string, entry: ZipEntry])[],
  };

  constructor(job: Job) {
    this.job = job;
    const { options, archive } = job;
    if (options.flags.has('o')) this.state.overwrites = 'all';
    if (options.flags.has('n') || (archive.path === '-' && !options.flags.has('o')))
      this.state.overwrites = 'none';
  }

  private has(letter: string): boolean {
    return this.job.options.flags.has(letter);
  }

  private *report(text: string): Sys<void> {
    if (this.job.quietness > 0) return;
    yield* this.job.tool.print(text);
    yield* this.job.tool.flush();
  }

  /** Prints a problem, to stdout when testing, and raises the exit status. */
  *complain(text: string, status: number): Sys<void> {
    const { tool } = this.job;
    yield* tool.flush();
    yield* this.has('t') ? tool.print(text) : tool.say(text);
    tool.status = Math.max(tool.status, status);
  }

  *extract(entry: ZipEntry): Sys<void> {
    const { tool, archive } = this.job;
    if (entry.flags & ENCRYPTED)
      yield* tool.busybox
        ? tool.fail('zip flag 1 (encryption) is not supported')
        : tool.notSimulated('with encrypted files');
    if (entry.method !== STORED && entry.method !== DEFLATED)
      yield* tool.notSimulated('with compression other than deflate');
    if (archive.directory && !(yield* seekData(archive.input, entry))) {
      if (tool.busybox) yield* tool.fail('invalid zip magic');
      const number = archive.directory.entries.indexOf(entry) + 1;
      return yield* this.complain(
        `file #${number}:  bad zipfile offset (local header sig):  ${entry.offset}\n`,
        2,
      );
    }
    if (this.has('t')) {
      yield* this.report(`    testing: ${padded(entry.name)}  `);
      if (yield* this.copy(entry, entry.name)) yield* this.report(' OK\n');
    } else if (this.has('p') || this.has('c')) {
      yield* this.begin(entry, entry.name);
      yield* this.report('\n');
      if (yield* this.copy(entry, entry.name, new ByteOutput(tool, 1))) yield* this.report('\n');
    } else yield* this.place(entry);
  }

  private begin(
    { method }: ZipEntry,
    path: string,
    verb = method === STORED ? 'extracting' : 'inflating',
  ): Sys<void> {
    return this.report(
      this.job.tool.busybox ? `  inflating: ${path}\n` : `${verb.padStart(11)}: ${padded(path)}  `,
    );
  }

  /** Copies an entry's data. Returns false after printing an error. */
  private *copy(
    entry: ZipEntry,
    path: string,
    output?: Parameters<typeof copyData>[3],
  ): Sys<boolean> {
    const { tool, archive, quietness } = this.job;
    const result = yield* copyData(tool, archive.input, entry, output);
    // BusyBox doesn't verify stored files.
    if (
      result === entry.crc ||
      (tool.busybox && entry.method === STORED && typeof result === 'number')
    )
      return true;
    if (tool.busybox) {
      if (typeof result === 'number') yield* tool.fail('crc error');
      if (entry.method === STORED) yield* tool.fail('short read');
      yield* tool.warn(result === 'corrupt' ? 'corrupted data' : 'unexpected end of file');
      yield* tool.fail('inflate error');
    }
    const invalid = '  error:  invalid compressed data to inflate';
    const named = quietness > 0 ? `${padded(path)} ` : '';
    if (typeof result === 'number')
      yield* this.complain(`${named} bad CRC ${hex(result)}  (should be ${hex(entry.crc)})\n`, 2);
    else yield* this.complain(quietness > 0 ? `${invalid} ${path}\n` : `\n${invalid}\n`, 2);
    return false;
  }

  private *pathOf({ name }: ZipEntry): Sys<string | undefined> {
    const { tool, folder, quietness } = this.job;
    if (!tool.busybox && name.startsWith('/'))
      yield* this.complain(`warning:  stripped absolute path spec from ${name}\n`, 1);
    if (!tool.busybox && quietness === 0 && !this.has('j') && /(^|\/)\.\.\//.test(name)) {
      yield* this.report(`warning:  skipped "../" path component(s) in ${name}\n`);
      tool.status ||= 1;
    }
    const inner = this.has('j') ? confinedPath(name).replace(/^.*\//, '') : confinedPath(name);
    if (inner === '') return undefined;
    return folder === undefined ? inner : joinPath(folder, inner);
  }

  private *place(entry: ZipEntry): Sys<void> {
    const { tool } = this.job;
    const wanted = yield* this.pathOf(entry);
    if (wanted === undefined) return;
    const isFolder = wanted.endsWith('/');
    const path = isFolder ? wanted : yield* this.choosePath(entry, wanted);
    if (path === undefined || (isFolder && (this.has('f') || (yield* sys.exists(path))))) return;
    const parentError = yield* sys.attempt(sys.makeParents(path));
    if (parentError) {
      const parent = path.replace(/\/[^/]*$/, '');
      const reason = errnoText(parentError.errno);
      if (tool.busybox) yield* tool.fail(`can't create directory '${parent}': ${reason}`);
      const lines = [
        `checkdir error:  cannot create ${parent}`,
        reason,
        `unable to process ${entry.name}.\n`,
      ];
      return yield* this.complain(lines.join(`\n${' '.repeat(17)}`), 2);
    }
    if (!isFolder) return yield* this.create(entry, path);
    this.state.folders.push(Object.freeze([path, entry] as const));
    yield* this.report(`   creating: ${path}\n`);
  }

  /** The path to write, which the user may change, or undefined to skip the entry. */
  private *choosePath(entry: ZipEntry, wanted: string): Sys<string | undefined> {
    const { state } = this;
    const { tool } = this.job;
    for (let path = wanted; ;) {
      const old = yield* statOrNone(path, false);
      if (!old) return this.has('f') ? undefined : path;
      if (old.type === 'symlink' && !tool.busybox && state.overwrites !== 'all')
        yield* this.report(`${path} exists and is a symbolic link.\n`);
      if (this.isCurrent(entry, old) || state.overwrites === 'none') return undefined;
      if (tool.busybox && old.type !== 'file')
        yield* tool.fail(`'${path}' exists but is not a regular file`);
      if (state.overwrites === 'all') return path;
      const answer = yield* this.ask(`replace ${path}? [y]es, [n]o, [A]ll, [N]one, [r]ename: `);
      const [letter] = answer;
      if (letter === 'A' || letter === 'N') state.overwrites = letter === 'A' ? 'all' : 'none';
      else if (letter === 'y' || letter === 'Y') return path;
      else if (letter === 'n') return undefined;
      else if (letter === 'r') {
        const name = yield* this.ask('new name: ');
        path = (yield* this.pathOf({ ...entry, name })) ?? path;
      } else
        yield* this.prompt(
          `error: ${tool.busybox ? '' : ' '}invalid response [${answer || '{ENTER}'}]\n`,
        );
    }
  }

  /** Whether `-u` or `-f` leaves a file as it is. */
  private isCurrent(entry: ZipEntry, old: FileStat): boolean {
    return (this.has('u') || this.has('f')) && old.mtimeUs >= modifiedUs(entry);
  }

  private *prompt(text: string): Sys<void> {
    const { tool } = this.job;
    yield* tool.flush();
    yield* tool.busybox ? tool.print(text) : tool.say(text);
    yield* tool.flush();
  }

  private *ask(question: string): Sys<string> {
    const { tool } = this.job;
    yield* this.prompt(question);
    const line = decodeUtf8(yield* sys.readTo(0, 10));
    if (line !== '') return line.replace(/\n$/, '');
    if (tool.busybox) yield* tool.fail("can't read standard input");
    yield* this.complain(' NULL\n(EOF or read error, treating as "[N]one" ...)\n', 1);
    return 'N';
  }

  private *create(entry: ZipEntry, path: string): Sys<void> {
    const { tool } = this.job;
    const removal = tool.busybox ? undefined : yield* sys.attempt(sys.unlink(path));
    if (removal && removal.errno !== 'ENOENT')
      return yield* this.cannot('delete old', path, removal);
    if ((modeOf(entry) & TYPE_MASK) === TYPE_BITS.symlink)
      return yield* this.deferLink(entry, path);
    const flags = { write: true, create: true, truncate: true };
    const fd = yield* sys.attempt(sys.open(path, flags, modeOf(entry) & 0o777 || 0o666));
    if (fd instanceof SysError) return yield* this.cannot('create', path, fd);
    yield* this.begin(entry, path);
    const output = new ByteOutput(tool, fd);
    const isWhole = yield* this.copy(entry, path, output);
    yield* output.end();
    if (tool.busybox) return;
    yield* this.restore(path, entry, 2);
    if (isWhole) yield* this.report('\n');
  }

  private *cannot(action: string, path: string, { errno }: SysError): Sys<void> {
    const { tool } = this.job;
    if (tool.busybox) yield* tool.fail(`can't open '${path}': ${errnoText(errno)}`);
    yield* this.complain(`error:  cannot ${action} ${path}\n        ${errnoText(errno)}\n`, 50);
  }

  private *deferLink(entry: ZipEntry, path: string): Sys<void> {
    const { tool } = this.job;
    const state = { bytes: new Uint8Array(0) as Uint8Array };
    const write = function* (bytes: Uint8Array): Sys<void> {
      state.bytes = concatBytes([state.bytes, bytes]);
      if (state.bytes.length > PATH_BYTES)
        yield* tool.fail(`${path}: ${errnoText('ENAMETOOLONG')}`);
    };
    yield* this.begin(entry, path, 'linking');
    if (!(yield* this.copy(entry, path, { state, write }))) return;
    const target = readBytes(state.bytes);
    this.state.links.push(Object.freeze([path, target] as const));
    if (!tool.busybox) yield* this.report(`-> ${target} \n`);
  }

  /** Restores the mode, and the time unless `-D` was given `timeless` times. */
  private *restore(path: string, entry: ZipEntry, timeless: number): Sys<void> {
    const { tool, options } = this.job;
    const mode = modeOf(entry);
    if (mode !== 0) yield* sys.attempt(sys.chmod(path, mode & (this.has('K') ? 0o7777 : 0o777)));
    if (tool.busybox || options.all.filter(([letter]) => letter === 'D').length >= timeless) return;
    yield* sys.attempt(sys.utimes(path, modifiedUs(entry), modifiedUs(entry)));
  }

  *finish(): Sys<void> {
    const { links, folders } = this.state;
    const { tool } = this.job;
    if (links.length > 0 && !tool.busybox)
      yield* this.report('finishing deferred symbolic links:\n');
    for (const [path, target] of links) {
      if (!tool.busybox) yield* this.report(`  ${padded(path)} -> ${target}\n`);
      const error = yield* sys.attempt(sys.symlink(target, path));
      if (error) yield* this.cannot('create', path, error);
    }
    for (const [path, entry] of folders.toReversed()) yield* this.restore(path, entry, 1);
  }
}

/** Creates the directory of `-d`, but not its parents. */
export function* makeTarget(tool: Context, folder: string): Sys<void> {
  const made = yield* sys.attempt(sys.mkdir(folder));
  const error = tool.busybox ? yield* sys.attempt(sys.chdir(folder)) : made;
  if (!error || error.errno === 'EEXIST') return;
  const reason = errnoText(error.errno);
  if (tool.busybox) yield* tool.fail(`can't change directory to '${folder}': ${reason}`);
  yield* tool.flush();
  yield* tool.say(
    `checkdir:  cannot create extraction directory: ${folder}\n           ${reason}\n`,
  );
  throw new ToolExit(2);
}
