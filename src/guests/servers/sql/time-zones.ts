/** How far the clocks of well-known places are from UTC, by the rules that have held since 2007. */
import { wordTable } from '../../../lib/base/index.ts';
import { said } from './errors.ts';

const HOUR_US = 3_600_000_000;
type Summer = 'us' | 'eu' | 'none';

/** Hours in winter, the rule for summer, and the names of both in short. */
const ZONES: Readonly<Record<string, readonly [hours: number, summer: Summer]>> = wordTable({
  utc: [0, 'none'],
  gmt: [0, 'none'],
  z: [0, 'none'],
  zulu: [0, 'none'],
  uct: [0, 'none'],
  'etc/utc': [0, 'none'],
  'europe/london': [0, 'eu'],
  'europe/lisbon': [0, 'eu'],
  'europe/dublin': [0, 'eu'],
  'europe/berlin': [1, 'eu'],
  'europe/paris': [1, 'eu'],
  'europe/madrid': [1, 'eu'],
  'europe/rome': [1, 'eu'],
  'europe/vienna': [1, 'eu'],
  'europe/zurich': [1, 'eu'],
  'europe/amsterdam': [1, 'eu'],
  'europe/brussels': [1, 'eu'],
  'europe/prague': [1, 'eu'],
  'europe/warsaw': [1, 'eu'],
  'europe/stockholm': [1, 'eu'],
  'europe/oslo': [1, 'eu'],
  'europe/copenhagen': [1, 'eu'],
  'europe/budapest': [1, 'eu'],
  'europe/athens': [2, 'eu'],
  'europe/helsinki': [2, 'eu'],
  'europe/kiev': [2, 'eu'],
  'europe/bucharest': [2, 'eu'],
  'europe/istanbul': [3, 'none'],
  'europe/moscow': [3, 'none'],
  'africa/johannesburg': [2, 'none'],
  'africa/lagos': [1, 'none'],
  'africa/nairobi': [3, 'none'],
  'asia/dubai': [4, 'none'],
  'asia/karachi': [5, 'none'],
  'asia/kolkata': [5.5, 'none'],
  'asia/calcutta': [5.5, 'none'],
  'asia/dhaka': [6, 'none'],
  'asia/bangkok': [7, 'none'],
  'asia/jakarta': [7, 'none'],
  'asia/shanghai': [8, 'none'],
  'asia/singapore': [8, 'none'],
  'asia/hong_kong': [8, 'none'],
  'asia/manila': [8, 'none'],
  'asia/tokyo': [9, 'none'],
  'asia/seoul': [9, 'none'],
  'australia/perth': [8, 'none'],
  'australia/brisbane': [10, 'none'],
  'america/new_york': [-5, 'us'],
  'america/toronto': [-5, 'us'],
  'america/chicago': [-6, 'us'],
  'america/denver': [-7, 'us'],
  'america/phoenix': [-7, 'none'],
  'america/los_angeles': [-8, 'us'],
  'america/vancouver': [-8, 'us'],
  'america/anchorage': [-9, 'us'],
  'america/sao_paulo': [-3, 'none'],
  'america/argentina/buenos_aires': [-3, 'none'],
  'america/bogota': [-5, 'none'],
  'america/lima': [-5, 'none'],
  'pacific/honolulu': [-10, 'none'],
  'us/eastern': [-5, 'us'],
  'us/central': [-6, 'us'],
  'us/pacific': [-8, 'us'],
  est: [-5, 'none'],
  edt: [-4, 'none'],
  cst: [-6, 'none'],
  cdt: [-5, 'none'],
  mst: [-7, 'none'],
  mdt: [-6, 'none'],
  pst: [-8, 'none'],
  pdt: [-7, 'none'],
  cet: [1, 'eu'],
  cest: [2, 'none'],
  bst: [1, 'none'],
  jst: [9, 'none'],
  msk: [3, 'none'],
});

/** The `nth` Sunday of a month, or the last one, at that hour in UTC. */
function sunday(year: number, month: number, nth: number, hours: number): number {
  const first = new Date(Date.UTC(year, month, 1)).getUTCDay();
  const last = new Date(Date.UTC(year, month + 1, 0));
  const day =
    nth > 0 ? ((7 - first) % 7) + 1 + (nth - 1) * 7 : last.getUTCDate() - last.getUTCDay();
  return Date.UTC(year, month, day) * 1000 + hours * HOUR_US;
}

function isSummer(us: number, hours: number, rule: Summer): boolean {
  const year = new Date(us / 1000).getUTCFullYear();
  if (rule === 'eu') return us >= sunday(year, 2, -1, 1) && us < sunday(year, 9, -1, 1);
  if (rule === 'none') return false;
  return us >= sunday(year, 2, 2, 2 - hours) && us < sunday(year, 10, 1, 1 - hours);
}

/** Microseconds that a place is ahead of UTC at an instant. */
export function offsetOf(zone: string, us: number): number {
  const fixed = /^(?:utc|gmt)?([-+])(\d{1,2})(?::?(\d\d))?$/i.exec(zone.trim());
  if (fixed) {
    const hours = Number(fixed[2]) + Number(fixed[3] ?? 0) / 60;
    // Signs are those of POSIX: west is positive.
    return (fixed[1] === '-' ? 1 : -1) * hours * HOUR_US;
  }
  const name = zone.trim().toLowerCase();
  const known = Object.hasOwn(ZONES, name) ? ZONES[name]! : undefined;
  if (!known) throw said('22023', `time zone "${zone}" not recognized`);
  const [hours, rule] = known;
  return (hours + Number(isSummer(us, hours, rule))) * HOUR_US;
}
