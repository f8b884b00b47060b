/** The timeline's slider. Dragging it or pressing an arrow key seeks. */
import { useMemo, useRef, useState } from 'react';
import type { KeyboardEvent, PointerEvent } from 'react';
import { t } from '../../../i18n/index.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { seekBack, seekTo, seekToPresent, useSeek } from '../../state/seek.ts';
import { formatTime } from '../../state/virtual-time.ts';
import { percentOf, type TimeRange } from '../../state/time-range.ts';

const REDRAW_US = 250_000;
/** While time runs, the slider moves in this many steps across its range, but at least once a second. */
const STEPS = 40;
const KEY_STEP_US = 1_000_000;
/** A pointer that moves less than this is clicking, not dragging. */
const CLICK_PX = 3;

/** The current time, the end of the run, and its commands, including those after a rewind's target. */
export function useRunSoFar({ from, to }: TimeRange) {
  const now = useCluster(({ clock }) => {
    const step = clock.paused ? REDRAW_US : Math.min((to - from) / STEPS, KEY_STEP_US);
    return Math.floor(clock.now / step) * step;
  });
  const knownUntil = useCluster((s) => s.knownUntil);
  const done = useCommands((s) => s.commands);
  const later = useSeek((s) => s.later.commands);
  const commands = useMemo(
    () =>
      knownUntil === undefined
        ? done
        : [...done, ...later.filter(({ id, at }) => at > now && !done.some((c) => c.id === id))],
    [done, later, knownUntil, now],
  );
  return { now, end: Math.max(now, knownUntil ?? 0), done, commands };
}

export function Scrubber({ range }: { readonly range: TimeRange }) {
  const { now, end } = useRunSoFar(range);
  const isSeeking = useSeek((s) => s.underway);
  const { held, handlers } = useDrag(range);
  const shown = held ?? now;
  return (
    <div
      className="rewind"
      aria-busy={isSeeking}
      title={t`Drag to rewind`}
      role="slider"
      tabIndex={0}
      aria-label={t`Rewind`}
      aria-valuemin={0}
      aria-valuemax={Math.floor(end / 1_000_000)}
      aria-valuenow={Math.floor(shown / 1_000_000)}
      aria-valuetext={formatTime(shown)}
      onKeyDown={(event) => seekByKey(event, now, end)}
      {...handlers}
    >
      {shown < end && <i className="timeline-later" style={{ left: percentOf(range, shown) }} />}
      <b className="timeline-now" style={{ left: percentOf(range, shown) }}>
        {held !== undefined && <span>{formatTime(held)}</span>}
      </b>
    </div>
  );
}

function useDrag(range: TimeRange) {
  /** The time under the pointer during a drag. */
  const [held, setHeld] = useState<number>();
  // A rewind can change the track and its range, so a drag keeps those that it started with.
  const start = useRef({ x: 0, left: 0, width: 1, ...range });
  const timeAt = (event: PointerEvent<HTMLElement>) => {
    const { left, width, from, to } = start.current;
    const { clock, knownUntil } = useCluster.getState();
    const at = from + ((event.clientX - left) / width) * (to - from);
    return Math.round(Math.min(Math.max(clock.now, knownUntil ?? 0), Math.max(from, at)));
  };
  return {
    held,
    handlers: {
      onPointerDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0 || !host().can.rewind) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        const { left, width } = event.currentTarget.getBoundingClientRect();
        start.current = { x: event.clientX, left, width, ...range };
        setHeld(timeAt(event));
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => {
        if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
        const at = timeAt(event);
        setHeld(at);
        if (Math.abs(event.clientX - start.current.x) > CLICK_PX) void seekTo(at);
      },
      onPointerUp: (event: PointerEvent<HTMLElement>) => {
        if (held !== undefined) void seekTo(timeAt(event)).finally(() => setHeld(undefined));
      },
      onPointerCancel: () => setHeld(undefined),
    },
  };
}

function seekByKey(event: KeyboardEvent, now: number, end: number): void {
  const actions: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => void seekTo(Math.max(0, now - KEY_STEP_US)),
    ArrowRight: () => void seekTo(Math.min(end, now + KEY_STEP_US)),
    PageUp: seekBack,
    End: () => void seekToPresent(),
    Home: () => void seekTo(0),
  };
  const action = actions[event.key];
  if (!action) return;
  event.preventDefault();
  action();
}
