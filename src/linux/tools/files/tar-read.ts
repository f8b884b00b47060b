/** Listing and extraction of a tar archive, a member at a time. */
import { NO_BYTES, concatBytes, PackingError } from '../../../lib/base/index.ts';
import {
  ArchiveError,
  readTarHead,
  type ReadEntry,
  type TarHead,
} from '../../../lib/go-compat/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import { ByteInput, ByteOutput, openOutput, SAVING_BYTES } from './byte-streams.ts';
import { permissionText } from './mode.ts';
import { statOrNone } from './paths.ts';
import { complain, enterDirectory, fatal, opened, type Job } from './tar-job.ts';
import { failUnpacking, startUnpacking } from './tar-packing.ts';
import { openInput, repeat } from '../stream.ts';
import { ToolExit, type Context } from '../tool.ts';

export const BLOCK_BYTES = 512;

const endedEarly = (tool: Context) =>
  fatal(tool, tool.busybox ? 'short read' : 'Unexpected EOF in archive');

function* rejectHeader(tool: Context, isFirst: boolean): Sys<undefined> {
  if (isFirst && tool.busybox) return yield* tool.fail('invalid tar magic');
  if (!isFirst) return void (yield* complain(tool, 'Skipping to next header'));
  yield* tool.warn('This does not look like a tar archive');
  yield* sys.write(2, 'tar: Exiting with failure status due to previous errors\n');
  throw new ToolExit(2);
}

/** Reads the next member's headers. Returns undefined at the end of the archive, or of its valid part. */
function* nextHead(tool: Context, input: ByteInput): Sys<TarHead | undefined> {
  const isFirst = input.state.offset === 0;
  let bytes = NO_BYTES;
  for (;;) {
    let head: ReturnType<typeof readTarHead>;
    try {
      head = readTarHead(bytes);
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      return yield* rejectHeader(tool, isFirst);
    }
    if (typeof head !== 'number') return head;
    bytes = concatBytes([bytes, yield* input.take(head - bytes.length)]);
    if (bytes.length === head) continue;
    if (bytes.length >= BLOCK_BYTES) return yield* endedEarly(tool);
    // tar reads whole blocks, so a truncated header is ignored after the first.
    return isFirst && bytes.length > 0 ? yield* rejectHeader(tool, true) : undefined;
  }
}

/**
 * Passes each member to `handle`, which may read its data. `state` has everything that `handle` changes. Returns
 * the offset after the last member.
 */
export function* eachMember(
  tool: Context,
  input: ByteInput,
  state: object,
  handle?: (head: TarHead) => Sys<void>,
): Sys<number> {
  const last = { end: 0 };
  const how = { states: [input.state, state, last], cost: { byte: 0 }, everyBytes: SAVING_BYTES };
  yield* repeat(tool, { ...how, progress: () => last.end }, function* () {
    const head = yield* nextHead(tool, input);
    if (!head) return false;
    last.end = input.state.offset + head.size + head.padding;
    if (handle) yield* handle(head);
    const missing = yield* input.copy(last.end - input.state.offset);
    return missing > head.padding ? yield* endedEarly(tool) : true;
  });
  return last.end;
}

function longLine(tool: Context, head: TarHead): string {
  const m = head.entry;
  const letters: Partial<Record<string, string>> = { dir: 'd', symlink: 'l', link: 'h' };
  const letter = letters[m.type] ?? '-';
  const time = formatTime(
    tool.busybox ? '%Y-%m-%d %H:%M:%S' : '%Y-%m-%d %H:%M',
    m.mtimeSeconds * 1e6,
  );
  const owner = `${m.uname || m.uid}/${m.gname || m.gid}`;
  const size = String(m.data.length + head.size);
  const links: Partial<Record<string, string>> = { symlink: ' -> ', link: ' link to ' };
  const link = links[m.type] === undefined ? '' : links[m.type] + m.linkname;
  const cells = tool.busybox
    ? `${owner} ${size.padStart(9)}`
    : `${owner} ${size.padStart(Math.max(9, 19 - 1 - owner.length))}`;
  return `${letter}${permissionText(m.mode)} ${cells} ${time} ${m.name}${link}\n`;
}

function* copyData(tool: Context, input: ByteInput, head: TarHead, path: string): Sys<void> {
  const output = new ByteOutput(tool, yield* openOutput(path));
  yield* output.write(head.entry.data);
  yield* input.copy(head.size, output);
  yield* output.end();
}

function* place(job: Job, input: ByteInput, head: TarHead): Sys<void> {
  const m = head.entry;
  const strip = Number(job.options.values.get('strip') ?? 0);
  let name = job.options.flags.has('P') ? m.name : m.name.replace(/^\/+/, '');
  for (let i = 0; i < strip; i++) name = name.includes('/') ? name.replace(/^[^/]*\//, '') : '';
  if (name === '') return;
  const path = name.replace(/\/$/, '');
  yield* sys.makeParents(path);
  const old = yield* statOrNone(path, false);
  if (m.type === 'dir') {
    if (!old) yield* sys.mkdir(path, m.mode);
    yield* sys.chmod(path, m.mode);
    return;
  }
  if (old && job.options.flags.has('k')) return;
  if (old) yield* sys.unlink(path);
  const timeUs = m.mtimeSeconds * 1e6;
  if (m.type === 'symlink') {
    yield* sys.symlink(m.linkname, path);
    if (!job.tool.busybox && !job.options.flags.has('m'))
      yield* sys.utimes(path, timeUs, timeUs, false);
    return;
  }
  if (m.type === 'link') return yield* sys.link(m.linkname, path);
  yield* copyData(job.tool, input, head, path === '-' ? './-' : path);
  yield* sys.chmod(path, m.mode);
  const { uid } = yield* sys.getuid();
  if (uid === 0 && !job.options.flags.has('o')) yield* sys.chown(path, m.uid, m.gid, false);
  if (!job.options.flags.has('m')) yield* sys.utimes(path, timeUs, timeUs);
}

function* extract(job: Job, input: ByteInput, head: TarHead): Sys<void> {
  const { tool, options } = job;
  const { name } = head.entry;
  if (options.flags.has('v')) yield* tool.print(`${name}\n`);
  if (options.flags.has('O')) return yield* copyData(tool, input, head, '-');
  const done = yield* sys.attempt(place(job, input, head));
  if (done instanceof SysError)
    yield* complain(tool, `${name}: Cannot open: ${errnoText(done.errno)}`);
}

/** The operand that selects a member, if there is one. */
function operandFor({ operands }: Job, member: ReadEntry): string | undefined {
  const name = `${member.name.replace(/\/$/, '')}/`;
  return operands.find((operand) => name.startsWith(`${operand.replace(/\/$/, '')}/`));
}

function* readMembers(job: Job, input: ByteInput): Sys<void> {
  const { tool, options, operands } = job;
  const { flags, values } = options;
  const state = { found: new Set<string>(), folders: [] as (readonly [string, number])[] };
  yield* eachMember(tool, input, state, function* (head) {
    const { name, type, mtimeSeconds } = head.entry;
    if (job.excluded.some((pattern) => pattern.test(name))) return;
    const operand = operandFor(job, head.entry);
    if (operand !== undefined) state.found.add(operand);
    else if (operands.length > 0) return;
    if (flags.has('t'))
      return yield* tool.print(flags.has('v') ? longLine(tool, head) : `${name}\n`);
    yield* extract(job, input, head);
    if (type === 'dir' && !flags.has('O') && !values.has('strip'))
      state.folders.push(Object.freeze([name, mtimeSeconds * 1e6] as const));
  });
  // The rest is read too, so that a compressor checks its trailer and a writer doesn't get SIGPIPE.
  yield* input.copy(Infinity);
  // Set directory timestamps last, after everything has been extracted into them.
  for (const [name, timeUs] of state.folders.toReversed())
    if (yield* statOrNone(name)) yield* sys.utimes(name, timeUs, timeUs);
  for (const name of operands.filter((operand) => !state.found.has(operand)))
    yield* complain(tool, `${name}: ${tool.busybox ? 'not' : 'Not'} found in archive`);
}

export function* readArchive(job: Job): Sys<void> {
  const { tool, archive } = job;
  const input = new ByteInput(tool, yield* opened(job, yield* openInput(archive)));
  const packer = yield* startUnpacking(tool, job.packer, input, archive);
  yield* enterDirectory(job);
  try {
    yield* readMembers(job, input);
  } catch (error) {
    if (!(error instanceof PackingError) || !packer) throw error;
    yield* failUnpacking(tool, packer, error);
  }
}
