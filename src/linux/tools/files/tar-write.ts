/** Creation of a tar archive and appending to one, a file at a time. */
import { gnuHeaders, type TarEntry } from '../../../lib/go-compat/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { ByteInput, ByteOutput, openOutput, SAVING_BYTES } from './byte-streams.ts';
import { groupName, readNames, userName, type Names } from './owners.ts';
import { joinPath, statOrNone } from './paths.ts';
import { complain, enterDirectory, fatal, opened, type Job } from './tar-job.ts';
import { requirePacker, startUnpacking } from './tar-packing.ts';
import { BLOCK_BYTES, eachMember } from './tar-read.ts';
import { repeat } from '../stream.ts';

/** An archive is padded to a whole record. */
const RECORD_BYTES = 20 * BLOCK_BYTES;

class TarWriter {
  private readonly job: Job;
  private readonly names: Names;
  private readonly output: ByteOutput;
  private readonly archive: FileStat;
  readonly state = {
    /** The paths that are left, with the next one last. */
    paths: [] as string[],
    /** True once the warning about removing leading slashes has been printed. */
    isStripped: false,
  };

  constructor(job: Job, names: Names, output: ByteOutput, archive: FileStat) {
    this.job = job;
    this.names = names;
    this.output = output;
    this.archive = archive;
  }

  /** Adds the next path. Returns false if none is left. */
  *step(): Sys<boolean> {
    const path = this.state.paths.pop();
    if (path === undefined) return false;
    const { tool, options, excluded, packer } = this.job;
    if (excluded.some((e) => e.test(path) || e.test(path.replace(/^.*\//, '')))) return true;
    const stat = yield* statOrNone(path, options.flags.has('h'));
    if (!stat) {
      const reason = `${tool.busybox ? '' : 'Cannot stat: '}No such file or directory`;
      yield* complain(tool, `${path}: ${reason}`);
    } else if (stat.dev !== this.archive.dev || stat.ino !== this.archive.ino)
      yield* this.add(path, stat);
    else if (tool.busybox) yield* tool.say(`tar: ${path}: file is the archive; skipping\n`);
    else if (!packer) yield* tool.say(`tar: ${path}: file is the archive; not dumped\n`);
    return true;
  }

  private *add(path: string, stat: FileStat): Sys<void> {
    const { tool, options, archive } = this.job;
    const { type } = stat;
    if (type !== 'file' && type !== 'dir' && type !== 'symlink')
      return yield* complain(tool, `${path}: socket ignored`);
    const name = type === 'dir' ? `${path.replace(/\/+$/, '')}/` : path;
    const stored = options.flags.has('P') ? name : name.replace(/^\/+/, '');
    if (stored !== name && !this.state.isStripped) {
      this.state.isStripped = true;
      const words = tool.busybox ? "removing leading '/'" : "Removing leading `/'";
      yield* sys.write(2, `tar: ${words} from member names\n`);
    }
    const fd = type === 'file' ? yield* sys.attempt(sys.open(path, { read: true })) : undefined;
    if (fd instanceof SysError) return yield* this.cannotOpen(path, fd);
    if (options.flags.has('v')) yield* sys.write(archive === '-' ? 2 : 1, `${name}\n`);
    const entry: TarEntry = {
      name: stored,
      type,
      mode: stat.mode,
      uid: stat.uid,
      gid: stat.gid,
      mtimeSeconds: Math.floor(stat.mtimeUs / 1e6),
      linkname: type === 'symlink' ? yield* sys.readlink(path) : '',
      uname: userName(this.names, stat.uid),
      gname: groupName(this.names, stat.gid),
    };
    if (stored !== '')
      for (const block of gnuHeaders(entry, fd === undefined ? 0 : stat.size))
        yield* this.output.write(block);
    if (fd !== undefined) yield* this.output.writeFile(fd, stat.size, this.job.packer?.packingCost);
    yield* this.output.padTo(BLOCK_BYTES);
    const entries = type === 'dir' ? yield* sys.attempt(sys.readdir(path)) : [];
    if (entries instanceof SysError) return yield* this.cannotOpen(path, entries);
    for (const { name: own } of entries.toReversed()) this.state.paths.push(joinPath(path, own));
  }

  private cannotOpen(path: string, error: SysError): Sys<void> {
    const { tool } = this.job;
    const what = tool.busybox ? `can't open '${path}'` : `${path}: Cannot open`;
    return complain(tool, `${what}: ${errnoText(error.errno)}`);
  }
}

/** Moves to the end of an archive's last member, and returns that offset. */
function* seekEnd({ tool, archive }: Job, fd: number): Sys<number> {
  const input = new ByteInput(tool, fd);
  if (yield* startUnpacking(tool, undefined, input, archive))
    yield* fatal(tool, 'Cannot update compressed archives');
  return yield* sys.lseek(fd, yield* eachMember(tool, input, {}), 'set');
}

export function* writeArchive(job: Job): Sys<void> {
  const { tool, archive, packer } = job;
  const appends = job.options.flags.has('r');
  if (appends && archive === '-')
    yield* tool.usage("Options '-Aru' are incompatible with '-f -'", 2);
  if (appends && packer) yield* tool.usage('Cannot update compressed archives', 2);
  if (packer) yield* requirePacker(tool, packer);
  const opening = appends
    ? sys.open(archive, { read: true, write: true, create: true })
    : openOutput(archive);
  const fd = yield* opened(job, yield* sys.attempt(opening));
  const output = new ByteOutput(tool, fd, packer?.packing());
  if (appends) output.state.offset = yield* seekEnd(job, fd);
  const writer = new TarWriter(job, yield* readNames(), output, yield* sys.fstat(fd));
  writer.state.paths = job.operands.toReversed();
  yield* enterDirectory(job);
  const how = { states: [writer.state, output.state], cost: { byte: 0 }, everyBytes: SAVING_BYTES };
  yield* repeat(tool, { ...how, progress: () => output.state.offset }, () => writer.step());
  yield* output.write(new Uint8Array(2 * BLOCK_BYTES));
  yield* output.padTo(RECORD_BYTES);
  yield* output.end();
}
