/** Each node's opinion of the one member that gossip had the most doubts about, over the frames of a what-if. */
import type { GossipScreen } from '../../api/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';

export interface Beliefs {
  readonly subject: string;
  readonly power: readonly ('on' | 'off' | 'frozen' | 'unknown')[];
  readonly peers: readonly {
    readonly name: string;
    readonly states: readonly (GossipScreen['members'][number]['state'] | 'unknown')[];
  }[];
  /** Its status in `docker node ls`, which doesn't come from gossip. */
  readonly statuses: readonly string[];
}

/** An engine gets a new gossip name on every start. Of the entries at one address, the most alive one counts. */
function beliefOf(model: ClusterModel, viewer: string, subject: string) {
  const address = nodeNamed(model, subject)?.address;
  const entries = nodeNamed(model, viewer)?.gossip?.filter((member) => member.address === address);
  const states = ['alive', 'suspect', 'dead', 'left'] as const;
  return states.find((state) => entries?.some((entry) => entry.state === state)) ?? 'unknown';
}

export function beliefsOf(models: readonly ClusterModel[]): Beliefs {
  const names = models.at(-1)!.nodes.map(({ name }) => name);
  const beliefsAbout = (subject: string): Beliefs => ({
    subject,
    power: models.map((model) => nodeNamed(model, subject)?.power ?? 'unknown'),
    statuses: models.map((model) => nodeNamed(model, subject)?.record?.Status.State ?? 'unknown'),
    peers: names
      .filter((name) => name !== subject)
      .map((name) => ({
        name,
        states: models.map((model) => beliefOf(model, name, subject)),
      })),
  });
  const doubts = ({ power, peers }: Beliefs) =>
    [...power, ...peers.flatMap(({ states }) => states)].filter(
      (state) => !['on', 'alive', 'unknown'].includes(state),
    ).length;
  return names.map(beliefsAbout).reduce((a, b) => (doubts(b) > doubts(a) ? b : a));
}
