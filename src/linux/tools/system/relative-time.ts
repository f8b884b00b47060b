/** Relative times, such as "3min 2s ago", as `systemctl status` prints them in systemd 252. */
import { SECOND_US } from '../../../lib/base/index.ts';

const MINUTE = 60 * SECOND_US;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const UNITS = {
  year: 365.25 * DAY,
  month: 30.4375 * DAY,
  week: 7 * DAY,
  day: DAY,
  h: HOUR,
  min: MINUTE,
  s: SECOND_US,
  ms: 1000,
  us: 1,
};

const FORMATS: readonly (readonly [fromUs: number, ...units: (keyof typeof UNITS)[]])[] = [
  [UNITS.year, 'year', 'month'],
  [UNITS.month, 'month', 'day'],
  [UNITS.week, 'week', 'day'],
  [2 * DAY, 'day'],
  [25 * HOUR, 'day', 'h'],
  [6 * HOUR, 'h'],
  [HOUR, 'h', 'min'],
  [5 * MINUTE, 'min'],
  [MINUTE, 'min', 's'],
  [SECOND_US, 's'],
  [1000, 'ms'],
  [1, 'us'],
];

export function relativeTime(ageUs: number): string {
  let restUs = Math.abs(ageUs);
  const format = FORMATS.find(([fromUs]) => restUs >= fromUs);
  if (!format) return 'now';
  const [, ...units] = format;
  const parts = units.map((unit) => {
    const count = Math.floor(restUs / UNITS[unit]);
    restUs %= UNITS[unit];
    return UNITS[unit] < DAY ? `${count}${unit}` : `${count} ${unit}${count === 1 ? '' : 's'}`;
  });
  return `${parts.join(' ')} ${ageUs > 0 ? 'ago' : 'left'}`;
}
