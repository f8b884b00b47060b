/** The strips of an experiment on gossip: a node's state over time, as gossip and the manager have it. */
import { stateWord } from '../words/terms.ts';
import { inContext, localized, t } from '../../../i18n/index.ts';
import type { Fork } from '../../../model/index.ts';
import { Strips } from './Strips.tsx';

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
    { name: t`Gossip`, states: worst },
    { name: 'docker node ls', states: statuses },
  ];
  const wordFor = (state: string) => LABELS[state] ?? stateWord(state);
  return <Strips rows={rows} frame={frame} last={last} wordFor={wordFor} />;
}
