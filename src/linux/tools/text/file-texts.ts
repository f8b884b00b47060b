/**
 * The BusyBox versions of strings, dos2unix and unix2dos, plus the standalone package's versions of the last
 * two.
 */
import { NO_BYTES, toRadix, wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { fromByteText, toByteText } from './byte-text.ts';
import { eachRun } from './lines.ts';
import { streamFile } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';

const RADIX: Readonly<Record<string, number>> = wordTable({ o: 8, d: 10, x: 16 });

function* runStrings(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'an:fot:' });
  const least = values.get('n') ?? '4';
  if (!/^[1-9]\d*$/.test(least)) yield* tool.fail(`invalid number '${least}'`);
  const radix = flags.has('o') ? 8 : RADIX[values.get('t') ?? ''];
  if (values.has('t') && radix === undefined) yield* tool.usage();
  for (const path of operands.length > 0 ? operands : ['-']) {
    const name = path === '-' ? 'standard input' : path;
    /** The printable characters at the end of the input so far, and their offset. */
    const rest = { text: '', offset: 0 };
    const take = function* (bytes: Uint8Array): Sys<void> {
      const text = rest.text + toByteText(bytes);
      let end = text.length;
      for (const found of text.matchAll(/[\t -~]+/g)) {
        if (bytes.length > 0 && found.index + found[0].length === text.length) end = found.index;
        else if (found[0].length >= Number(least)) {
          const at = rest.offset + found.index;
          const offset = radix === undefined ? '' : `${toRadix(at, radix).padStart(7)} `;
          yield* tool.print(`${flags.has('f') ? `${name}: ` : ''}${offset}${found[0]}\n`);
        }
      }
      rest.text = text.slice(end);
      rest.offset += end;
    };
    const error = yield* streamFile(tool, path, { states: [rest], cost: { byte: 1 / 20 }, take });
    if (error) yield* tool.warn(`${path}: ${errnoText(error.errno)}`);
    else yield* take(NO_BYTES);
  }
  return tool.status;
}

function* runLineEnds(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: tool.busybox ? 'ud' : 'qkfo' });
  const toDos = flags.has('d') || (tool.name === 'unix2dos' && !flags.has('u'));
  const turn = (bytes: Uint8Array) => {
    const text = toByteText(bytes).replace(/\r\n/g, '\n');
    return fromByteText(toDos ? text.replace(/\n/g, '\r\n') : text);
  };
  if (operands.length === 0) {
    yield* tool.inputFailed('-', yield* eachRun(tool, '-', {}, (run) => tool.print(turn(run))));
    return tool.status;
  }
  for (const path of operands) {
    const bytes = yield* sys.attempt(sys.readFile(path));
    if (bytes instanceof SysError) {
      if (tool.busybox) return yield* tool.fail(`can't open '${path}': ${errnoText(bytes.errno)}`);
      yield* tool.warn(`${path}: ${errnoText(bytes.errno)}`);
      continue;
    }
    if (!tool.busybox && !flags.has('q'))
      yield* tool.say(
        `${tool.name}: converting file ${path} to ${toDos ? 'DOS' : 'Unix'} format...\n`,
      );
    // The standalone dos2unix strips a byte order mark, but the BusyBox applet does not.
    const hasMark = !tool.busybox && !toDos && toByteText(bytes.subarray(0, 3)) === '\xef\xbb\xbf';
    yield* sys.writeFile(path, turn(bytes.subarray(hasMark ? 3 : 0)));
  }
  return tool.status;
}

export const LINE_END_TOOLS: readonly Tool[] = ['dos2unix', 'unix2dos'].map((name) => ({
  name,
  fixedName: true,
  run: runLineEnds,
}));

export const FILE_TEXT_TOOLS: readonly Tool[] = [
  {
    name: 'strings',
    only: 'busybox',
    usage: 'strings [-fo] [-t o|d|x] [-n LEN] [FILE]...',
    run: runStrings,
  },
  {
    name: 'dos2unix',
    only: 'busybox',
    usage: 'dos2unix [-ud] [FILE]',
    run: runLineEnds,
  },
  {
    name: 'unix2dos',
    only: 'busybox',
    usage: 'unix2dos [-ud] [FILE]',
    run: runLineEnds,
  },
];
