/** A ladder diagram of Raft messages: the latest ones, or an election replayed in slow motion. */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n';
import type { Flight } from '../../../host';
import { flightName } from '../flight-words';
import { useCluster } from '../../state/cluster-store';
import { select } from '../../state/page-store';
import { formatClock } from '../../state/virtual-time';
import { useIsStill } from '../../kit/theme/use-is-still';
import { electionsOf, ladderOf, type Ladder, type Rung, unfinishedPart } from './ladder';

const ROW = 34;
const STEP = 58;
const LEFT = 64;
/** The number of recent messages shown. */
const LAST = 14;
/** Wall time per step of a replay. */
const SLOW_MS = 600;

export function Messages({ names }: { readonly names: readonly string[] }) {
  const flights = useCluster((s) => s.flights);
  const votes = useCluster((s) => s.votes);
  const elections = electionsOf(votes, names.length);
  const [chosen, choose] = useState<number>();
  const election = elections.find(({ at }) => at === chosen);

  const between = flights.filter((f) => f.channel === 'raft' && f.kind !== 'health-check');
  const ladder = ladderOf(election?.flights ?? between.slice(-LAST));

  return (
    <div className="ladder">
      <p>
        <select
          aria-label={t`Messages to show`}
          value={chosen ?? ''}
          onChange={({ target }) => choose(target.value === '' ? undefined : Number(target.value))}
        >
          <option value="">{t`Latest messages`}</option>
          {elections.map(({ at, title }) => (
            <option key={at} value={at}>
              {formatClock(at).slice(3, 10)} {title}
            </option>
          ))}
        </select>{' '}
        {election
          ? t`Replayed in slow motion.`
          : t`Select an election to replay it in slow motion.`}
      </p>
      <Rungs
        key={election?.at ?? 'last'}
        names={names}
        ladder={ladder}
        slow={election !== undefined}
      />
    </div>
  );
}

interface RungsProps {
  readonly names: readonly string[];
  readonly ladder: Ladder;
  /** Whether to reveal the messages step by step. */
  readonly slow: boolean;
}

function Rungs({ names, ladder, slow }: RungsProps) {
  const shown = useReplay(slow, ladder.ranks);
  const width = LEFT + (ladder.ranks + 1) * STEP;
  const y = (name: string) => names.indexOf(name) * ROW + 18;
  return (
    <div className="ladder-scroll" tabIndex={0} role="region" aria-label={t`Message sequence`}>
      <svg width={width} height={names.length * ROW} role="img" aria-label={textOf(ladder.rungs)}>
        {names.map((name) => (
          <g key={name}>
            <line x1={LEFT} x2={width} y1={y(name)} y2={y(name)} className="ladder-life" />
            <text x={0} y={y(name) + 4} className="notranslate">
              {name}
            </text>
          </g>
        ))}
        {ladder.rungs
          .filter(({ from }) => from < shown)
          .map((rung) => (
            <Message key={rung.flight.id} rung={rung} y={y} arrived={rung.to < shown} />
          ))}
      </svg>
    </div>
  );
}

interface MessageProps {
  readonly rung: Rung;
  readonly y: (name: string) => number;
  readonly arrived: boolean;
}

function Message({ rung: { flight, from, to, hasLabel }, y, arrived }: MessageProps) {
  const lost = flight.arrivesAt === undefined;
  const part = lost || !arrived ? unfinishedPart((y(flight.to) - y(flight.from)) / ROW) : 1;
  const x1 = LEFT + from * STEP + 12;
  const x2 = x1 + (to - from) * STEP * part;
  const y1 = y(flight.from);
  const y2 = y1 + (y(flight.to) - y1) * part;
  const fate = lost ? 'lost' : isRefusal(flight) ? 'no' : 'sent';
  return (
    <g
      className="ladder-message"
      data-kind={fate}
      onClick={() => select({ kind: 'flight', flight })}
    >
      <title>
        {lost
          ? t`${flight.from} to ${flight.to}: ${flightName(flight)}, lost`
          : t`${flight.from} to ${flight.to}: ${flightName(flight)}`}
      </title>
      <line x1={x1} y1={y1} x2={x2} y2={y2} />
      {lost ? (
        <path d={`M${x2 - 4},${y2 - 4} l8,8 m0,-8 l-8,8`} />
      ) : (
        <circle cx={x2} cy={y2} r={3.5} />
      )}
      {hasLabel && (
        <text x={x2 + 6} y={y2 - 5}>
          {flightName(flight)}
        </text>
      )}
    </g>
  );
}

/** The number of visible steps. It counts up during a replay; otherwise all steps are visible. */
function useReplay(slow: boolean, ranks: number): number {
  const [shown, show] = useState(1);
  const still = useIsStill() || !slow;
  useEffect(() => {
    if (still || shown > ranks) return;
    const timer = setTimeout(() => show(shown + 1), SLOW_MS);
    return () => clearTimeout(timer);
  }, [still, shown, ranks]);
  return still ? ranks + 1 : shown;
}

function textOf(rungs: readonly Rung[]): string {
  return rungs.map(({ flight: f }) => t`${f.from} to ${f.to}: ${flightName(f)}`).join('; ');
}

function isRefusal({ kind }: Flight): boolean {
  return kind === 'vote-refused' || kind === 'refusal';
}
