/** tac. Models coreutils, which reads a regular file backward, and BusyBox, which holds all of its input. */
import { NO_BYTES, concatBytes } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { bytesOf, checkedLength, readBytes } from '../../shell/index.ts';
import { ByteInput, CHUNK_BYTES } from '../files/byte-streams.ts';
import { statOrNone } from '../files/paths.ts';
import { DECODING, openInput, repeat } from '../stream.ts';
import type { Context, Tool } from '../tool.ts';

type Split = (bytes: Uint8Array) => string[];

/** The records with their separators, last first. Separators can overlap, so the search runs backward too. */
function recordsOf(text: string, separator: string, isBefore: boolean): string[] {
  const records: string[] = [];
  let end = text.length;
  for (let at = end; at >= separator.length;) {
    at = text.lastIndexOf(separator, at - separator.length);
    if (at < 0) break;
    const start = isBefore ? at : at + separator.length;
    records.push(text.slice(start, end));
    end = start;
  }
  return [...records, text.slice(0, end)];
}

function* printBackward(tool: Context, fd: number, size: number, split: Split): Sys<void> {
  /** `first` is the earliest record so far, which the preceding chunk may continue. */
  const state = { offset: size, first: NO_BYTES };
  const how = { states: [state], cost: DECODING, progress: () => size - state.offset };
  yield* repeat(tool, how, function* () {
    // The reads grow with a long record, which keeps the total work linear.
    const end = state.offset;
    state.offset = Math.max(0, end - Math.max(CHUNK_BYTES, checkedLength(state.first.length)));
    yield* sys.lseek(fd, state.offset, 'set');
    const records = split(
      concatBytes([yield* new ByteInput(tool, fd).take(end - state.offset), state.first]),
    );
    if (state.offset > 0) state.first = bytesOf(records.pop()!);
    yield* tool.print(records.join(''));
    return state.offset > 0;
  });
}

function* reverseFile(tool: Context, path: string, split: Split): Sys<void> {
  const stat = path === '-' ? undefined : yield* statOrNone(path);
  if (path !== '-' && !stat) {
    const reason = 'No such file or directory';
    return yield* tool.warn(
      tool.busybox ? `${path}: ${reason}` : `failed to open '${path}' for reading: ${reason}`,
    );
  }
  if (tool.busybox || stat?.type !== 'file' || stat.size <= CHUNK_BYTES)
    return yield* tool.print(split((yield* tool.input(path)) ?? NO_BYTES).join(''));
  const fd = yield* openInput(path);
  if (fd instanceof SysError) return yield* tool.warnFile(path, fd);
  yield* printBackward(tool, fd, stat.size, split);
  yield* sys.close(fd);
}

function* runTac(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    tool.busybox
      ? { short: '' }
      : { short: 'brs:', long: { before: 'b', regex: 'r', separator: '=s' }, refused: 'r' },
  );
  const separator = (values.get('s') ?? '\n') || '\0';
  const split: Split = (bytes) => recordsOf(readBytes(bytes), separator, flags.has('b'));
  for (const path of operands.length > 0 ? operands : ['-']) yield* reverseFile(tool, path, split);
  return tool.status;
}

export const tac: Tool = {
  name: 'tac',
  directoryText: '%: Is a directory',
  usage: 'tac [FILE]...',
  gnuUsage: 'Usage: tac [OPTION]... [FILE]...',
  run: runTac,
};
