/** The strip at the bottom: what happened when. Its marker can be drawn into the past. */
import { useMemo, type KeyboardEvent } from 'react';
import { useCluster } from '../state/cluster-store';
import { lastChange, useCommands } from '../state/command-store';
import { seekBack, seekTo, seekToPresent, useSeek } from '../state/seek';
import { formatClock, formatSpan } from '../state/virtual-time';
import { Lanes } from './Lanes';
import { Ways } from './Ways';
import { labelsOf, rangeOf } from './marks';
import './timeline.css';
import { useScrub } from './use-scrub';

/** An arrow key goes so far. */
const KEY_STEP_US = 1_000_000;
/** What the names of the lanes take of the strip's width. */
const NAMES_PX = 104;

export function Timeline() {
  const now = useCluster((s) => Math.floor(s.clock.now / 250_000) * 250_000);
  const knownUntil = useCluster((s) => s.knownUntil);
  const done = useCommands((s) => s.commands);
  const later = useSeek((s) => s.later.commands);
  const underway = useSeek((s) => s.underway);
  const end = Math.max(now, knownUntil ?? 0);
  const range = useMemo(() => rangeOf(end, now), [end, now]);
  const commands = useMemo(
    () => (knownUntil === undefined ? done : [...done, ...later.filter((c) => c.at > now)]),
    [done, later, knownUntil, now],
  );
  const width = innerWidth - NAMES_PX;
  const labels = useMemo(() => labelsOf(commands, range, width), [commands, range, width]);
  const told = lastChange(done);
  const { held, handlers } = useScrub(range);
  const shown = held ?? now;
  const percent = (at: number) => `${((at - range.from) / (range.to - range.from)) * 100}%`;
  return (
    <footer className="timeline" aria-label="Timeline" aria-busy={underway}>
      <div className="timeline-names" aria-hidden>
        <span>Raft</span>
        <span>Tasks</span>
        <span>Requests</span>
      </div>
      <div
        className="timeline-track"
        role="slider"
        tabIndex={0}
        aria-label="Time of the cluster: arrow keys go back and forth"
        aria-valuemin={0}
        aria-valuemax={Math.floor(end / 1_000_000)}
        aria-valuenow={Math.floor(shown / 1_000_000)}
        aria-valuetext={formatClock(shown)}
        onKeyDown={(event) => seekByKey(event, now, end)}
        {...handlers}
      >
        <Lanes range={range} />
        <ol className="timeline-commands" aria-label="What you did">
          {labels.map(({ command, left, text }) => (
            <li
              key={command.id}
              data-side={left ? 'left' : 'right'}
              data-changes={command.changes}
              data-last={command === told}
              data-later={!done.includes(command)}
              style={{ left: percent(command.at) }}
              title={`${command.node === '' ? '' : `${command.node}: `}${command.text}`}
            >
              {text}
            </li>
          ))}
        </ol>
        {end > now && <i className="timeline-present" style={{ left: percent(end) }} />}
        <b
          className="timeline-now"
          data-held={held !== undefined}
          style={{ left: percent(shown) }}
          title={`${formatSpan(now)} since the start. Draw it to go back in time.`}
        >
          {held !== undefined && <span>{formatClock(held).slice(3, 10)}</span>}
        </b>
      </div>
      <Ways />
    </footer>
  );
}

function seekByKey(event: KeyboardEvent, now: number, end: number): void {
  const steps: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => void seekTo(Math.max(0, now - KEY_STEP_US)),
    ArrowRight: () => void seekTo(Math.min(end, now + KEY_STEP_US)),
    PageUp: seekBack,
    End: () => void seekToPresent(),
    Home: () => void seekTo(0),
  };
  const step = steps[event.key];
  if (!step) return;
  event.preventDefault();
  step();
}
