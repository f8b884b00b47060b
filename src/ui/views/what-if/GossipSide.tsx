/** The strips of an experiment on gossip: a node's state over time, as gossip and the manager have it. */
import { stateWord } from '../terms';
import { inContext, localized, t } from '../../../i18n';
import type { Fork } from '../../../model';

interface Props {
  readonly beliefs: NonNullable<Fork['beliefs']>;
  readonly frame: number;
  readonly last: number;
}

const LABELS: Readonly<Record<string, string>> = localized(() => ({
  alive: t`alive`,
  suspect: t`suspect`,
  left: inContext('left the swarm')`left`,
  // untranslated: Docker's status
  ready: 'Ready',
  // untranslated: Docker's status
  down: 'Down',
}));

const WORST_FIRST = ['left', 'dead', 'suspect', 'alive'];

export function GossipSide({ beliefs: { peers, statuses }, frame, last }: Props) {
  const worst = statuses.map(
    (_, at) =>
      WORST_FIRST.find((state) => peers.some(({ states }) => states[at] === state)) ?? 'unknown',
  );
  const rows = [
    { label: t`Gossip`, states: worst },
    { label: 'docker node ls', states: statuses },
  ];
  return (
    <dl className="what-if-beliefs">
      {rows.map(({ label, states }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            {spansOf(states.slice(0, frame + 1)).map(({ state, length }, i) => (
              <span
                key={i}
                data-state={state}
                title={LABELS[state] ?? stateWord(state)}
                style={{ width: `${(100 * length) / (last + 1)}%` }}
              >
                <b>{LABELS[state] ?? stateWord(state)}</b>
              </span>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function spansOf(states: readonly string[]) {
  const starts = states.flatMap((state, i) => (state === states[i - 1] ? [] : i));
  return starts.map((start, i) => ({
    state: states[start]!,
    length: (starts[i + 1] ?? states.length) - start,
  }));
}
