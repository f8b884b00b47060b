/** The chaos commands that act on a single message or timer. */
import type { MachineFault } from '../../../api';
import type { Change, ClusterView, Verb } from './verbs';
import { ChaosError, formatDelay, parseDelay, type Words } from './words';

const MAX_DELAY_US = 60_000_000;

const messageNumber = (words: Words) =>
  words.value('number', '1234', (word) => (/^\d{1,15}$/.test(word) ? Number(word) : undefined));

function mustBeInFlight(cluster: ClusterView, flight: number): void {
  if (flight > 0 && cluster.isUnderWay(flight)) return;
  throw new ChaosError(
    `message ${flight} is not in flight; it has arrived, was lost, or was never sent`,
    1,
  );
}

export const dropMessage: Verb['run'] = (words, cluster) => {
  const flight = messageNumber(words);
  words.end();
  mustBeInFlight(cluster, flight);
  return { changes: [{ kind: 'message', flight, lost: true }], text: `drop message ${flight}` };
};

export const delayMessage: Verb['run'] = (words, cluster) => {
  const flight = messageNumber(words);
  const us = words.value('duration from 1us to 60s', '2s', (word) => {
    const given = parseDelay(word) ?? 0;
    return given > 0 && given <= MAX_DELAY_US ? given : undefined;
  });
  words.end();
  mustBeInFlight(cluster, flight);
  const text = `message ${flight} arrives ${formatDelay(us)} later`;
  return { changes: [{ kind: 'message-delay', flight, us }], text };
};

function fire(cluster: ClusterView, node: string, fault: MachineFault): Change {
  if (!cluster.isUp(node)) throw new ChaosError(`${node} is down`, 1);
  if (cluster.frozen(node)) throw new ChaosError(`${node} is frozen`, 1);
  return { kind: 'input', node, input: { kind: 'fault', fault } };
}

export const campaign: Verb = {
  usage: 'campaign NODE...',
  summary: 'expire the election timeouts of these managers at the same instant',
  run(words, cluster) {
    const nodes = words.nodes();
    words.end();
    const changes = nodes.map((node) => fire(cluster, node, { kind: 'election-timeout' }));
    return { changes, text: `campaign ${nodes.join(' ')}` };
  },
};

export const heartbeat: Verb = {
  usage: 'heartbeat NODE',
  summary: 'fire the heartbeat timer of a Raft leader',
  run(words, cluster) {
    const node = words.node();
    words.end();
    const changes = [fire(cluster, node, { kind: 'heartbeat-timeout' })];
    return { changes, text: `${node} sends heartbeats now, if it is a leader` };
  },
};

function gossipTimer(
  words: Words,
  cluster: ClusterView,
  kind: 'probe-timeout' | 'suspicion-timeout',
) {
  const node = words.node();
  const other = words.peek() === undefined ? undefined : words.node();
  words.end();
  if (other === node) throw new ChaosError('name two different nodes');
  const address = other && cluster.address(other);
  return { node, other, changes: [fire(cluster, node, { kind, address })] };
}

export const probe: Verb = {
  usage: 'probe A [B]',
  summary: 'fire the gossip probe timer of A, or make A ping B now',
  run(words, cluster) {
    const { node, other, changes } = gossipTimer(words, cluster, 'probe-timeout');
    const text = other
      ? `${node} pings ${other} now, if it lists ${other} as alive or suspect`
      : `the probe timer of ${node} fires now, if it is in a swarm`;
    return { changes, text };
  },
};

export const expireSuspicion: Verb = {
  usage: 'expire-suspicion A [B]',
  summary: 'fire the gossip suspicion timers of A, or only the one for B',
  run(words, cluster) {
    const { node, other, changes } = gossipTimer(words, cluster, 'suspicion-timeout');
    const text = other
      ? `${node} declares ${other} dead, if it suspects ${other}`
      : `${node} declares any node that it suspects dead`;
    return { changes, text };
  },
};
