/** The report that `time` prints when its pipeline ends. Models bash `execute_cmd.c: print_formatted_time`. */
import { powerOfTen } from '../../../lib/base/index.ts';
import type { Sys } from '../../kernel/index.ts';
import type { Shell } from './shell.ts';

const POSIX = 'real %2R\nuser %2U\nsys %2S';
const PLAIN = '\nreal\t%3lR\nuser\t%3lU\nsys\t%3lS';

export function* reportTime(sh: Shell, style: 'bash' | 'posix', us: number): Sys<void> {
  const format = style === 'posix' ? POSIX : (sh.vars.get('TIMEFORMAT') ?? PLAIN);
  if (format === '') return;
  // CPU time is not tracked separately, so it is reported as zero.
  const times: Readonly<Record<string, number>> = { R: us, U: 0, S: 0 };
  let text = '';
  for (const [part, places = '3', long, letter = ''] of format.matchAll(
    /%([0-9]?)(l?)([^])|%|[^%]+/g,
  )) {
    if (!part.startsWith('%')) text += part;
    else if (part === '%' || letter === '%') text += '%';
    else if (letter === 'P' && part === '%P') text += '0.00';
    else if (times[letter] !== undefined) {
      text += timeText(times[letter], Math.min(Number(places || 3), 3), long !== '');
    } else {
      yield* sh.complain(`TIMEFORMAT: \`${letter}': invalid format character`);
      return;
    }
  }
  yield* sh.stderr(`${text}\n`);
}

/** Extra decimal places are truncated, not rounded. */
function timeText(us: number, places: number, long: boolean): string {
  const minutes = long ? Math.floor(us / 60e6) : 0;
  const rest = us - minutes * 60e6;
  const step = powerOfTen(6 - places);
  const seconds = ((Math.floor(rest / step) * step) / 1e6).toFixed(places);
  return long ? `${minutes}m${seconds}s` : seconds;
}
