/** sum and crc32: short checksums; base32. Models coreutils and BusyBox. */
import { crc32 } from '../../../lib/base/index.ts';
import { errnoText, SysError, type Sys } from '../../kernel/index.ts';
import { BASE32, runEncoding } from './base-encodings.ts';
import { foldFile } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';

/** The BSD checksum: rotate right by one bit before adding each byte. */
const addBsd = (previous: number, bytes: Uint8Array) =>
  bytes.reduce((sum, byte) => (((sum >> 1) | ((sum & 1) << 15)) + byte) & 0xffff, previous);

const addSystemV = (previous: number, bytes: Uint8Array) =>
  bytes.reduce((sum, byte) => (sum + byte) >>> 0, previous);

function systemVSum(sum: number): number {
  const folded = (sum & 0xffff) + Math.floor(sum / 0x10000);
  return (folded & 0xffff) + (folded >> 16);
}

/** Returns what was read, or undefined after printing its error. */
function* checked<T>(tool: Context, path: string, reading: Sys<T | SysError>): Sys<T | undefined> {
  const result = yield* reading;
  if (!(result instanceof SysError)) return result;
  const reason = errnoText(result.errno);
  const isOpened = result.errno === 'EISDIR';
  yield* tool.warn(
    tool.busybox && !isOpened ? `can't open '${path}': ${reason}` : `${path}: ${reason}`,
  );
  return undefined;
}

function* runSum(tool: Context): Sys<number> {
  const { all, operands } = yield* tool.options({ short: 'rs', long: { sysv: 's' } });
  const isSystemV = all.at(-1)?.[0] === 's';
  for (const path of operands.length > 0 ? operands : ['-']) {
    const sum = yield* checked(
      tool,
      path,
      foldFile(tool, path, 0, isSystemV ? addSystemV : addBsd),
    );
    if (!sum) continue;
    const blocks = Math.ceil(sum.length / (isSystemV ? 512 : 1024));
    // With only one file, BusyBox omits the file name but still prints the space before it.
    const isNamed = tool.busybox ? isSystemV || operands.length > 1 : operands.length > 0;
    const name = isNamed ? ` ${path}` : tool.busybox ? ' ' : '';
    yield* tool.print(
      isSystemV
        ? `${systemVSum(sum.value)} ${blocks}${name}\n`
        : `${String(sum.value).padStart(5, '0')} ${String(blocks).padStart(5)}${name}\n`,
    );
  }
  return tool.status;
}

function* runCrc32(tool: Context): Sys<number> {
  for (const path of tool.args.length > 0 ? tool.args : ['-']) {
    const sum = yield* checked(
      tool,
      path,
      foldFile(tool, path, 0, (crc, bytes) => crc32(bytes, crc)),
    );
    if (sum) yield* tool.print(`${sum.value.toString(16).padStart(8, '0')} ${path}\n`);
  }
  return tool.status;
}

export const CHECKSUM_TOOLS: readonly Tool[] = [
  {
    name: 'sum',
    authors: 'Kayvan Aghaiepour and David MacKenzie',
    usage: 'sum [-rs] [FILE]...',
    gnuUsage: 'Usage: sum [OPTION]... [FILE]...',
    run: runSum,
  },
  {
    name: 'crc32',
    only: 'busybox',
    usage: 'crc32 FILE...',
    run: runCrc32,
  },
  {
    name: 'base32',
    authors: 'Simon Josefsson',
    usage: 'base32 [-d] [-w COL] [FILE]',
    gnuUsage: 'Usage: base32 [OPTION]... [FILE]',
    run: runEncoding(BASE32),
  },
];
