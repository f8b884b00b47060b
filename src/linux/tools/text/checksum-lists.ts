/**
 * The `-c` option of md5sum and related tools: verifies files against a checksum list. Models coreutils
 * `digest.c` and BusyBox.
 */
import { toHex } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { hashFile, type Hasher } from '../hash-file.ts';
import { linesOf, type Context } from '../tool.ts';

export interface Hash {
  create(): Hasher;
}

/** Totals from checking all lines of a list. */
interface Tally {
  fine: number;
  failed: number;
  missing: number;
  malformed: number;
  lines: number;
}

const plural = (count: number) => (count === 1 ? '' : 's');
const titleOf = (tool: Context) => tool.tool.name.replace('sum', '').toUpperCase();

/**
 * Parses a line of a checksum list into checksum and filename. Accepts both `SUM  name` and `MD5 (name) =
 * SUM`.
 */
function readLine(line: string, digits: number, isBusybox: boolean): [string, string] | undefined {
  const tagged = isBusybox ? null : /^[A-Z0-9-]+ \((.*)\) = ([0-9a-fA-F]+)$/.exec(line);
  const [sum, name] = tagged
    ? [tagged[2]!, tagged[1]!]
    : (/^\\?([0-9a-fA-F]+) [ *](.+)$/.exec(line)?.slice(1, 3) ?? []);
  return sum?.length === digits && name !== undefined ? [sum.toLowerCase(), name] : undefined;
}

function* checkOne(
  tool: Context,
  hash: Hash,
  [sum, name]: [string, string],
  flags: ReadonlySet<string>,
  tally: Tally,
): Sys<void> {
  const bytes = yield* hashFile(tool, name, hash.create());
  const isSilent = flags.has('s');
  if (bytes instanceof SysError) {
    if (flags.has('ignore') && bytes.errno === 'ENOENT') return;
    const reason = errnoText(bytes.errno);
    yield* tool.warn(tool.busybox ? `can't open '${name}': ${reason}` : `${name}: ${reason}`);
    tally.missing++;
    if (!isSilent) yield* tool.print(`${name}: FAILED${tool.busybox ? '' : ' open or read'}\n`);
    return;
  }
  const isRight = toHex(bytes) === sum;
  tally[isRight ? 'fine' : 'failed']++;
  if (!isSilent && !(isRight && flags.has('q')))
    yield* tool.print(`${name}: ${isRight ? 'OK' : 'FAILED'}\n`);
}

function* checkList(
  tool: Context,
  hash: Hash,
  list: string,
  flags: ReadonlySet<string>,
): Sys<boolean> {
  const bytes = yield* sys.attempt(list === '-' ? sys.readText('/dev/stdin') : sys.readText(list));
  if (bytes instanceof SysError) {
    // The real tool opens the checksum list with fopen(3), so its error is just "name: reason", without "can't
    // open".
    yield* tool.warn(`${list}: ${errnoText(bytes.errno)}`);
    return false;
  }
  const tally: Tally = { fine: 0, failed: 0, missing: 0, malformed: 0, lines: 0 };
  const digits = hash.create().digest().length * 2;
  const shown = list === '-' ? "'standard input'" : list;
  for (const line of linesOf(bytes)) {
    tally.lines++;
    const read = readLine(line, digits, tool.busybox);
    // An entry for stdin cannot be checked if the list itself comes from stdin.
    if (read && (tool.busybox || read[1] !== '-' || list !== '-')) {
      yield* checkOne(tool, hash, read, flags, tally);
      continue;
    }
    tally.malformed++;
    if (!flags.has('w')) continue;
    if (tool.busybox) yield* tool.warn('invalid format');
    else {
      yield* tool.flush();
      const place = `${shown}: ${tally.lines}`;
      yield* tool.say(
        `${tool.name}: ${place}: improperly formatted ${titleOf(tool)} checksum line\n`,
      );
    }
  }
  yield* tool.flush();
  return tool.busybox
    ? yield* judge(tool, tally, flags)
    : yield* judgeGnu(tool, tally, shown, flags);
}

function* judge(tool: Context, tally: Tally, flags: ReadonlySet<string>): Sys<boolean> {
  const wrong = tally.failed + tally.missing + tally.malformed;
  if (wrong > 0 && !flags.has('s'))
    yield* tool.warn(`WARNING: ${wrong} of ${tally.lines} computed checksums did NOT match`);
  return wrong === 0;
}

function* judgeGnu(
  tool: Context,
  { fine, failed, missing, malformed }: Tally,
  shown: string,
  flags: ReadonlySet<string>,
): Sys<boolean> {
  const tell = function* (text: string): Sys<void> {
    if (!flags.has('s')) yield* tool.say(`${tool.name}: ${text}\n`);
  };
  if (fine + failed + missing === 0 && !flags.has('ignore')) {
    yield* tool.say(`${tool.name}: ${shown}: no properly formatted checksum lines found\n`);
    return false;
  }
  if (malformed > 0)
    yield* tell(
      `WARNING: ${malformed} line${plural(malformed)} ${malformed === 1 ? 'is' : 'are'} improperly formatted`,
    );
  if (missing > 0)
    yield* tell(`WARNING: ${missing} listed file${plural(missing)} could not be read`);
  if (failed > 0)
    yield* tell(`WARNING: ${failed} computed checksum${plural(failed)} did NOT match`);
  if (fine + failed + missing === 0) {
    yield* tell(`${shown}: no file was verified`);
    return false;
  }
  return failed + missing === 0 && !(flags.has('strict') && malformed > 0);
}

export function* checkLists(
  tool: Context,
  hash: Hash,
  lists: readonly string[],
  flags: ReadonlySet<string>,
): Sys<number> {
  let isFine = true;
  for (const list of lists) if (!(yield* checkList(tool, hash, list, flags))) isFine = false;
  return isFine ? 0 : 1;
}
