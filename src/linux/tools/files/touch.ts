/** touch. Models coreutils and BusyBox. */
import { type Sys, sys } from '../../kernel/index.ts';
import { parseBusyboxDate, parseDate } from '../system/date-text.ts';
import { attempt, statOrNone } from './paths.ts';
import type { Context, Tool } from '../tool.ts';

function* runTouch(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'acmhd:t:r:f',
    long: { date: '=d', reference: '=r', 'no-create': 'c', 'no-dereference': 'h', time: '=time' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing file operand');
  const now = (yield* sys.clock()).unixUs;
  let time = now;
  const date = values.get('d') ?? values.get('t');
  if (date !== undefined) {
    const stamp = tool.busybox || !values.has('d') ? parseStamp(date, now) : undefined;
    const parsed =
      stamp ??
      (tool.busybox
        ? parseBusyboxDate(date, now, true)
        : values.has('d')
          ? parseDate(date, now)
          : undefined);
    if (parsed === undefined)
      yield* tool.fail(tool.busybox ? `invalid date '${date}'` : `invalid date format '${date}'`);
    time = parsed!;
  }
  if (values.has('r')) {
    const other = yield* statOrNone(values.get('r')!);
    if (!other)
      yield* tool.fail(
        `failed to get attributes of '${values.get('r')!}': No such file or directory`,
      );
    time = other!.mtimeUs;
  }
  const isNow = date === undefined && !values.has('r') && flags.has('a') === flags.has('m');
  for (const path of operands) {
    const say = (reason: string) =>
      tool.busybox ? `${path}: ${reason}` : `cannot touch '${path}': ${reason}`;
    const follows = !flags.has('h');
    const stat = yield* statOrNone(path, follows);
    if (!stat) {
      if (flags.has('c')) continue;
      if (!follows) {
        // With -h, no file is created.
        if (!tool.busybox)
          yield* tool.warn(`setting times of '${path}': No such file or directory`);
        continue;
      }
      if (!(yield* attempt(tool, create(path), say))) continue;
      if (date === undefined && !values.has('r')) continue;
    }
    const old = stat ?? { atimeUs: time, mtimeUs: time };
    const access = flags.has('m') && !flags.has('a') ? old.atimeUs : time;
    const change = flags.has('a') && !flags.has('m') ? old.mtimeUs : time;
    yield* attempt(tool, sys.utimes(path, access, change, follows, isNow), say);
  }
  return tool.status;
}

function* create(path: string): Sys<void> {
  yield* sys.close(yield* sys.open(path, { write: true, create: true }));
}

/** Parses a timestamp of the form `[[CC]YY]MMDDhhmm[.ss]`. */
function parseStamp(text: string, nowUs: number): number | undefined {
  const match = /^((?:\d\d)?\d\d)?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(text);
  if (!match) return undefined;
  const thisYear = new Date(nowUs / 1000).getUTCFullYear();
  let year = match[1] === undefined ? thisYear : Number(match[1]);
  if (match[1]?.length === 2) year += year < 69 ? 2000 : 1900;
  const [month, day, hour, minute, second] = match.slice(2).map((part) => Number(part ?? 0));
  const days = new Date(Date.UTC(year, month!, 0)).getUTCDate();
  if (month! < 1 || month! > 12 || day! < 1 || day! > days || hour! > 23 || minute! > 59)
    return undefined;
  return Date.UTC(year, month! - 1, day, hour, minute, second) * 1000;
}

export const TOUCH_TOOLS: readonly Tool[] = [
  {
    name: 'touch',
    longNames: true,
    authors: 'Paul Rubin, Arnold Robbins, Jim Kingdon,\nDavid MacKenzie, and Randy Smith',
    usage: 'touch [-cham] [-d DATE] [-t DATE] [-r FILE] FILE...',
    gnuUsage: 'Usage: touch [OPTION]... FILE...',
    run: runTouch,
  },
];
