/** An experiment that spreads a rumor among up to 200 members. It runs the gossip code without any nodes. */
import { useEffect, useState } from 'react';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { Rumor as Run } from '../../../sim/experiments/index.ts';
import { useExperiment } from './use-experiment.ts';
import { useIsStill } from '../../kit/theme/use-is-still.ts';
import { Curve } from '../spread/Curve.tsx';
import { ROUNDS_PER_SECOND, overTime } from '../spread/theory.ts';

const ROUND_MS = 420;
const SIZE = 140;
/** The golden angle, which spreads dots evenly over a disc. */
const TURN = 2.399963;
/** With more members, the lines would hide the dots. */
const LINES_MAX = 80;

export function RumorExperiment() {
  const [members, setMembers] = useState(50);
  const [seed, setSeed] = useState(1);
  const run = useExperiment('spreadRumor', members, seed);
  const rounds = run ? run.predicted.length - 1 : 0;
  const round = useRound(run, rounds);
  const count = run?.heardAt.length;
  const seconds = formatNumber(rounds / ROUNDS_PER_SECOND, 1);
  return (
    <section>
      <h2>{t`Rumor spread by cluster size`}</h2>
      <p className="gossip-controls">
        <label>
          <input
            type="range"
            min="3"
            max="200"
            value={members}
            onChange={(event) => setMembers(Number(event.target.value))}
          />
          {t`${members} members`}
        </label>
        <button type="button" onClick={() => setSeed(seed + 1)}>{t`Run again`}</button>
      </p>
      {run && (
        <div className="gossip-crowd">
          <Disc run={run} round={round} />
          <Curve
            title={t`Members that know`}
            times={run.heardAt.flatMap((at) => (at === undefined ? [] : at / ROUNDS_PER_SECOND))}
            total={run.heardAt.length}
            now={round / ROUNDS_PER_SECOND}
            end={rounds / ROUNDS_PER_SECOND}
            color="--violet"
            theory={overTime(run.predicted, ROUNDS_PER_SECOND)}
          />
        </div>
      )}
      <p>
        {run && round === rounds
          ? plural(
              rounds,
              form`All ${count} knew after ${rounds} round (${seconds} s). Ten times as many members need only about two more rounds.`,
              form`All ${count} knew after ${rounds} rounds (${seconds} s). Ten times as many members need only about two more rounds.`,
            )
          : t`Round ${round}`}
      </p>
    </section>
  );
}

/** Plays the rounds of a new run, one at a time. */
function useRound(run: Run | undefined, rounds: number): number {
  const [shown, setShown] = useState<{ run: Run | undefined; round: number }>({ run, round: 0 });
  const round = shown.run === run ? shown.round : 0;
  const still = useIsStill();
  useEffect(() => {
    if (!run || round >= rounds) return undefined;
    const next = still ? rounds : round + 1;
    const timer = setTimeout(() => setShown({ run, round: next }), still ? 0 : ROUND_MS);
    return () => clearTimeout(timer);
  }, [run, round, rounds, still]);
  return round;
}

/** The origin is in the center. Members that hear the rumor later are further out. */
function Disc({ run, round }: { readonly run: Run; readonly round: number }) {
  const { heardAt, toldBy } = run;
  const count = heardAt.length;
  const order = heardAt.map((_, i) => i).sort((a, b) => (heardAt[a] ?? 99) - (heardAt[b] ?? 99));
  const positions = new Map(
    order.map((member, i) => {
      const radius = (SIZE / 2 - 8) * Math.sqrt(i / count);
      return [member, [radius * Math.cos(i * TURN), radius * Math.sin(i * TURN)] as const];
    }),
  );
  const dot = Math.min(6, 28 / Math.sqrt(count));
  const knows = (member: number) => (heardAt[member] ?? Infinity) <= round;
  return (
    <svg
      width={SIZE}
      height={SIZE}
      viewBox={`${-SIZE / 2} ${-SIZE / 2} ${SIZE} ${SIZE}`}
      aria-hidden
    >
      {count <= LINES_MAX &&
        order.map((member) => {
          const from = positions.get(toldBy[member]!);
          const to = positions.get(member)!;
          if (!from || !knows(member)) return null;
          return <path key={member} d={`M${from.join(' ')}L${to.join(' ')}`} />;
        })}
      {order.map((member) => {
        const [cx, cy] = positions.get(member)!;
        return <circle key={member} cx={cx} cy={cy} r={dot} data-knows={knows(member)} />;
      })}
    </svg>
  );
}
