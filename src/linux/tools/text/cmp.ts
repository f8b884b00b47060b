/** cmp. Models GNU diffutils `cmp.c` and BusyBox `editors/cmp.c`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { eachChunk, SCANNING } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';

interface Position {
  offset: number;
  line: number;
  endsLine: boolean;
  differs: boolean;
}

const octal = (byte: number) => byte.toString(8).padStart(3);

function endText({ offset, line, endsLine }: Position, listsAll: boolean): string {
  if (offset === 0) return ' which is empty';
  if (listsAll) return ` after byte ${offset}`;
  return ` after byte ${offset}, ${endsLine ? `line ${line - 1}` : `in line ${line}`}`;
}

function* runCmp(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'lsn:i:b',
    long: { verbose: 'l', silent: 's', quiet: 's', bytes: '=n', 'ignore-initial': '=i' },
  });
  if (operands.length === 0) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.usage(`missing operand after 'cmp'`, 2);
  }
  const names = [operands[0]!, operands[1] ?? '-'] as const;
  const fds: number[] = [];
  let largest = 0;
  for (const name of names) {
    const fd = name === '-' ? 0 : yield* sys.attempt(sys.open(name, { read: true }));
    const stat = fd instanceof SysError ? fd : yield* sys.attempt(sys.fstat(fd));
    if (stat instanceof SysError || stat.type === 'dir') {
      yield* tool.warnFile(name, stat instanceof SysError ? stat : new SysError('EISDIR'), '');
      return 2;
    }
    fds.push(fd as number);
    largest = Math.max(largest, stat.size);
  }
  const [left, right] = fds as [number, number];
  if (left === right) return 0;
  const skip = Number(values.get('i') ?? 0);
  const limit = values.has('n') ? skip + Number(values.get('n')) : Infinity;
  const listsAll = flags.has('l') && !flags.has('s');
  const at: Position = { offset: 0, line: 1, endsLine: false, differs: false };
  let shorter: string | undefined;
  const compare = function* (own: Uint8Array, other: Uint8Array): Sys<void> {
    for (let i = Math.max(0, skip - at.offset); i < other.length; i++) {
      if (own[i] !== other[i]) {
        at.differs = true;
        const byte = at.offset + i + 1;
        if (flags.has('s')) return;
        if (!listsAll)
          return yield* tool.print(`${names.join(' ')} differ: char ${byte}, line ${at.line}\n`);
        const width = tool.busybox ? 1 : String(largest).length;
        yield* tool.print(
          `${String(byte).padStart(width)} ${octal(own[i]!)} ${octal(other[i]!)}\n`,
        );
      }
      if (own[i] === 10) at.line++;
    }
    at.offset += other.length;
    at.endsLine = other.at(-1) === 10;
  };
  const goesOn = () => shorter === undefined && (listsAll || !at.differs);
  const take = function* (bytes: Uint8Array): Sys<boolean> {
    for (let own = bytes; own.length > 0 && goesOn();) {
      const other = yield* sys.read(right, own.length);
      if (other.length === 0) shorter = names[1];
      else yield* compare(own, other);
      own = own.subarray(other.length);
    }
    return goesOn();
  };
  const wanted = () => limit - at.offset;
  const error = yield* eachChunk(tool, left, { states: [at], cost: SCANNING, take, wanted });
  if (error) throw error;
  if (goesOn() && at.offset < limit && (yield* sys.read(right, 1)).length > 0) shorter = names[0];
  if (shorter === undefined) return Number(at.differs);
  if (flags.has('s')) return 1;
  yield* tool.flush();
  yield* sys.write(2, `cmp: EOF on ${shorter}${tool.busybox ? '' : endText(at, listsAll)}\n`);
  return 1;
}

export const cmp: Tool = {
  name: 'cmp',
  usage: 'cmp [-ls] [-n NUM] FILE1 [FILE2 [SKIP1 [SKIP2]]]',
  gnuUsage: 'Usage: cmp [OPTION]... FILE1 [FILE2 [SKIP1 [SKIP2]]]',
  run: runCmp,
  usageStatus: 2,
};
