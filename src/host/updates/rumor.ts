/** The spread of the latest gossip about one node, read from every node's member list. */
import type { MemberEntry } from '../../api/index.ts';
import type { NodeEntry } from '../../sim/loop/index.ts';
import type { Rumor } from '../protocol/cluster-host.ts';
import type { Fleet } from '../fleet/fleet.ts';

/** Gossip states by precedence: for the same incarnation (version of a member's record), later ones win. */
const STATES: readonly MemberEntry['state'][] = ['alive', 'suspect', 'dead', 'left'];
/** When a node is powered off, this many other nodes are asked for the name that it used in gossip. */
const WITNESSES = 3;

const rankOf = ({ incarnation, state }: MemberEntry) =>
  incarnation * STATES.length + STATES.indexOf(state);

export async function readRumor(
  nodes: readonly NodeEntry[],
  fleet: Fleet,
  subject: NodeEntry,
): Promise<Rumor | undefined> {
  const indices = (some: readonly NodeEntry[]) => some.map(({ index }) => index);
  // Look up the node's current gossip name by its address, because the name changes on every start.
  const asked = [subject, ...nodes.filter(({ power }) => power === 'on').slice(0, WITNESSES)];
  const answers = await fleet.survey(indices(asked), { address: subject.config.address });
  const name = answers.find((answer) => answer?.member)?.member?.name;
  if (name === undefined) return undefined;

  const entries = (await fleet.survey(indices(nodes), { name })).map((glance) => glance?.member);
  const first = entries
    .filter((entry) => entry !== undefined)
    .reduce((a, b) => ((rankOf(b) - rankOf(a) || a.heardAt - b.heardAt) > 0 ? b : a));
  const heard = entries.map((entry) => (entry && rankOf(entry) === rankOf(first) ? entry : null));
  const positions = new Map(nodes.map(({ config }, i) => [config.address, i]));
  return {
    about: subject.config.name,
    state: first.state,
    startedAt: first.heardAt,
    heardMs: heard.map((entry) =>
      entry ? Math.round((entry.heardAt - first.heardAt) / 1000) : -1,
    ),
    heardFrom: heard.map((entry) => positions.get(entry?.heardFrom ?? '') ?? -1),
  };
}
