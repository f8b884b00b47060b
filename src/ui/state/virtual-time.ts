/** Virtual time for display, extrapolated between host updates. */
import { formatNumber, t } from '../../i18n/index.ts';
import type { ClockState } from '../../host/index.ts';

interface Timed {
  readonly clock: ClockState;
  readonly clockAt: number;
  readonly ready: boolean;
}

/** The longest gap between updates, in milliseconds of wall time. Extrapolation stops after that. */
const GUESS_MS = 1100;

/** Events reach the page up to one update late, so moving dots run this far behind the clock. */
export const LAG_US = 120_000;

/** While time runs, the page counts answered requests at this interval. */
export const ANSWERS_US = 250_000;

/** Virtual microseconds now. */
export function virtualNow(state: Timed): number {
  const { clock, clockAt, ready } = state;
  if (!ready || clock.paused || !Number.isFinite(clock.speed)) return clock.now;
  const wallMs = Math.min(performance.now() - clockAt, GUESS_MS);
  return clock.now + wallMs * 1000 * clock.speed;
}

/** 00:07:42.310 */
export function formatClock(us: number): string {
  const ms = Math.floor(us / 1000);
  const two = (n: number) => String(n).padStart(2, '0');
  const seconds = Math.floor(ms / 1000);
  const clock = `${two(Math.floor(seconds / 3600))}:${two(Math.floor(seconds / 60) % 60)}`;
  return `${clock}:${two(seconds % 60)}.${String(ms % 1000).padStart(3, '0')}`;
}

/** Formats a time as "07:42" or "07:42.310". Hours are included only after the first hour. */
export function formatTime(us: number, withMilliseconds = false): string {
  const text = formatClock(us).replace(/^00:/, '');
  return withMilliseconds ? text : text.slice(0, -4);
}

/** "0.4 s", "12.1 s", "3 min" for the time since something. */
export function formatAgo(us: number): string {
  const seconds = Math.max(0, us) / 1_000_000;
  return seconds < 60 ? t`${formatNumber(seconds, 1)} s` : formatSpan(us);
}

/** "just now", "3 s", "2 min" for a span of virtual time. */
export function formatSpan(us: number): string {
  const seconds = us / 1_000_000;
  if (seconds < 1) return t`under 1 s`;
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(seconds / 3600);
  if (seconds < 60) return t`${Math.floor(seconds)} s`;
  return seconds < 3600 ? t`${minutes} min` : t`${hours} h`;
}
