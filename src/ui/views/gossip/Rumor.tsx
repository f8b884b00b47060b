/** A rumour among as many members as one likes: the same gossip code, run in the page without machines. */
import { useEffect, useState } from 'react';
import type { Rumor as Run } from '../../../sim/experiments';
import { useExperiment } from '../../experiments/use-experiment';
import { useIsStill } from '../../theme/use-is-still';
import { SpreadChart } from './SpreadChart';

const BEAT_MS = 420;
const SIZE = 172;
/** The golden angle: dots that fill a disc evenly. */
const TURN = 2.399963;
/** With more, lines hide the dots. */
const LINES_MAX = 80;

export function Rumor() {
  const [members, setMembers] = useState(50);
  const [seed, setSeed] = useState(1);
  const run = useExperiment('spreadRumor', members, seed);
  const beats = run ? run.predicted.length - 1 : 0;
  const beat = useBeat(run, beats);
  return (
    <section className="rumour">
      <h2>
        A rumour in a crowd <small>each who knows tells three others a beat</small>
      </h2>
      <p className="experiment-tools">
        <label>
          <input
            type="range"
            min="3"
            max="200"
            value={members}
            onChange={(event) => setMembers(Number(event.target.value))}
          />
          {members} members
        </label>
        <button type="button" onClick={() => setSeed(seed + 1)}>
          Tell another
        </button>
      </p>
      {run && (
        <div className="rumour-pictures">
          <Disc run={run} beat={beat} />
          <SpreadChart shares={sharesOf(run, beat)} predicted={run.predicted} />
        </div>
      )}
      <p className="experiment-told">
        {run && beat === beats
          ? `All ${run.heardAt.length} knew after ${beats} beats, ${(beats / 5).toFixed(1)} s. Ten times the members take only about two beats more.`
          : `Beat ${beat}`}
      </p>
    </section>
  );
}

/** Counts the beats of a new run, one after the other. */
function useBeat(run: Run | undefined, beats: number): number {
  const [shown, setShown] = useState<{ run: Run | undefined; beat: number }>({ run, beat: 0 });
  const beat = shown.run === run ? shown.beat : 0;
  const still = useIsStill();
  useEffect(() => {
    if (!run || beat >= beats) return undefined;
    const next = still ? beats : beat + 1;
    const timer = setTimeout(() => setShown({ run, beat: next }), still ? 0 : BEAT_MS);
    return () => clearTimeout(timer);
  }, [run, beat, beats, still]);
  return beat;
}

function sharesOf({ heardAt }: Run, beat: number): number[] {
  return Array.from({ length: beat + 1 }, (_, i) => {
    return heardAt.filter((at) => at !== undefined && at <= i).length / heardAt.length;
  });
}

/** The teller in the middle, those who hear later further out. */
function Disc({ run, beat }: { readonly run: Run; readonly beat: number }) {
  const { heardAt, toldBy } = run;
  const count = heardAt.length;
  const order = heardAt.map((_, i) => i).sort((a, b) => (heardAt[a] ?? 99) - (heardAt[b] ?? 99));
  const places = new Map(
    order.map((member, i) => {
      const radius = (SIZE / 2 - 8) * Math.sqrt(i / count);
      return [member, [radius * Math.cos(i * TURN), radius * Math.sin(i * TURN)] as const];
    }),
  );
  const dot = Math.min(6, 34 / Math.sqrt(count));
  const knows = (member: number) => (heardAt[member] ?? Infinity) <= beat;
  return (
    <svg
      width={SIZE}
      height={SIZE}
      viewBox={`${-SIZE / 2} ${-SIZE / 2} ${SIZE} ${SIZE}`}
      className="rumour-disc"
      aria-hidden
    >
      {count <= LINES_MAX &&
        order.map((member) => {
          const from = places.get(toldBy[member]!);
          const to = places.get(member)!;
          if (!from || !knows(member)) return null;
          return <path key={member} d={`M${from.join(' ')}L${to.join(' ')}`} />;
        })}
      {order.map((member) => {
        const [cx, cy] = places.get(member)!;
        return <circle key={member} cx={cx} cy={cy} r={dot} data-knows={knows(member)} />;
      })}
    </svg>
  );
}
