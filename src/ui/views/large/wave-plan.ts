/**
 * The layout of a rolling update's wave: updated tasks at the left, then those that are starting, then old ones.
 */
import type { Mark } from './marks.tsx';

const MOST_ROWS = 3;

/** Lays out one dot per task, column by column. If the tasks don't fit, each dot represents several. */
export function waveOf(
  updated: number,
  starting: number,
  old: number,
  { width, height }: { readonly width: number; readonly height: number },
) {
  const total = updated + starting + old;
  const pitch = Math.max(1, height / MOST_ROWS);
  const mostColumns = Math.max(1, Math.floor(width / pitch));
  const count = Math.min(total, MOST_ROWS * mostColumns);
  const rows = Math.ceil(count / mostColumns);
  const columns = Math.ceil(count / rows);
  // Round outward, so that even a batch of one task gets a dot.
  const front = Math.floor((count * updated) / total);
  const back = starting > 0 ? Math.ceil((count * (updated + starting)) / total) : front;
  const marks = Array.from({ length: count }, (_, i): Mark =>
    i < front ? 'running' : i < back ? 'starting' : 'old',
  );
  const points = marks.map((_, i) => ({
    x: ((Math.floor(i / rows) + 0.5) * width) / columns,
    y: (((i % rows) + 0.5) * height) / rows,
  }));
  return { marks, points, pitch, tasksPerDot: total / count };
}
