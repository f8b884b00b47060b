/** date. Models coreutils and BusyBox. */
import { type Sys, sys, SysError, zoneOf, zoneRule } from '../../kernel/index.ts';
import { UTC, formatTime, isTime } from '../../shell/index.ts';
import { parseBusyboxDate, parseDate } from './date-text.ts';
import { statOrNone } from '../files/paths.ts';
import type { Context, Options, Tool } from '../tool.ts';

/** The output format to use if the user gives none. */
function formatOf({ flags, values }: Options): string {
  let format = '%a %b %e %H:%M:%S %Z %Y';
  if (flags.has('R')) format = '%a, %d %b %Y %H:%M:%S %z';
  if (flags.has('I')) {
    const level = values.get('I') ?? '';
    format =
      {
        '': '%Y-%m-%d',
        date: '%Y-%m-%d',
        hours: '%Y-%m-%dT%H%:z',
        minutes: '%Y-%m-%dT%H:%M%:z',
        seconds: '%Y-%m-%dT%H:%M:%S%:z',
        ns: '%Y-%m-%dT%H:%M:%S,%N%:z',
      }[level] ?? '%Y-%m-%d';
  }
  if (values.has('rfc'))
    format = values.get('rfc') === 'date' ? '%Y-%m-%d' : '%Y-%m-%d %H:%M:%S%:z';
  return format;
}

function* runDate(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'Rd:us:r:I::D:' : 'Rd:us:r:I::f:',
    long: {
      date: '=d',
      utc: 'u',
      universal: 'u',
      reference: '=r',
      'rfc-email': 'R',
      'iso-8601': '?I',
      'rfc-3339': '=rfc',
      set: '=s',
    },
  });
  const { flags, values, operands } = options;
  const rule = yield* zoneRule(tool.env['TZ']);
  const zoneAt = (at: number) => (flags.has('u') ? UTC : zoneOf(rule, at, tool.busybox));
  let us = (yield* sys.clock()).unixUs;
  const nowUs = us;
  const text = values.get('s') ?? values.get('d');
  if (text !== undefined) {
    const parsed = tool.busybox ? parseBusyboxDate(text, us) : parseDate(text, us);
    if (parsed === undefined) return yield* tool.fail(`invalid date '${text}'`);
    const stated = text.startsWith('@') || /(?:utc|gmt|z|[-+]\d\d:?\d\d)$/i.test(text);
    us = stated ? parsed : parsed - zoneAt(parsed).seconds * 1e6;
  }
  if (values.has('r')) {
    const path = values.get('r')!;
    const stat = yield* statOrNone(path);
    if (!stat)
      return yield* tool.fail(
        tool.busybox
          ? `can't stat '${path}': No such file or directory`
          : `${path}: No such file or directory`,
      );
    us = stat.mtimeUs;
  }
  if (!isTime(us)) {
    const stamp = /^@(-?\d{1,18})$/.exec(text ?? '');
    return yield* tool.fail(
      stamp ? `time '${stamp[1]!}' is out of range` : `invalid date '${text ?? ''}'`,
    );
  }
  if (
    values.has('s') &&
    (yield* sys.attempt(sys.adjustClock({ stepUs: us - nowUs }))) instanceof SysError
  ) {
    yield* tool.warn(`${tool.busybox ? "can't" : 'cannot'} set date: Operation not permitted`);
    if (tool.busybox) tool.status = 0;
  }
  let format = formatOf(options);
  const [wanted, extra] = operands;
  if (extra !== undefined) {
    if (tool.busybox) yield* tool.fail(`invalid date '${extra}'`);
    yield* tool.usage(`extra operand '${extra}'`);
  }
  if (wanted?.startsWith('+')) format = wanted.slice(1);
  else if (wanted !== undefined)
    return yield* tool.fail(tool.busybox ? `invalid date '${wanted}'` : `invalid date '${wanted}'`);
  // musl's strftime stops at the first unknown conversion specifier, such as `%Q`.
  if (tool.busybox && wanted !== undefined)
    format = /^(?:[^%]|%[-_0+]?\d*[EO]?[aAbBcCdDeFgGhHIjmMnprRsStTuUVwWxXyYzZ%])*/.exec(format)![0];
  yield* tool.print(`${formatTime(format, us, zoneAt(us))}\n`);
  return 0;
}

export const DATE_TOOLS: readonly Tool[] = [
  {
    name: 'date',
    longNames: true,
    authors: 'David MacKenzie',
    usage: 'date [OPTIONS] [+FMT] [[-s] TIME]',
    gnuUsage: `Usage: date [OPTION]... [+FORMAT]
  or:  date [-u|--utc|--universal] [MMDDhhmm[[CC]YY][.ss]]`,
    run: runDate,
  },
];
