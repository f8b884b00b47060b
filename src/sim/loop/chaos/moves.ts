/** The chaos commands that act on a single message or timer. */
import type { MachineFault } from '../../../api/index.ts';
import type { Change } from './changes.ts';
import { listNodes } from './targets.ts';
import {
  areNodes,
  haltOf,
  refuseUnfit,
  type ClusterView,
  type Outcome,
  type Verb,
} from './verb.ts';
import { ChaosError, formatDelay, parseDelay, type Words } from './words.ts';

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
  const text = `dropped message ${flight}, which will never arrive`;
  return { changes: [{ kind: 'message', flight, lost: true }], text };
};

export const delayMessage: Verb['run'] = (words, cluster) => {
  const flight = messageNumber(words);
  const us = words.value('duration', '2s, from 1us to 60s', (word) => {
    const given = parseDelay(word) ?? 0;
    return given > 0 && given <= MAX_DELAY_US ? given : undefined;
  });
  words.end();
  mustBeInFlight(cluster, flight);
  const text = `message ${flight} arrives ${formatDelay(us)} later`;
  return { changes: [{ kind: 'message-delay', flight, us }], text };
};

const fire = (node: string, fault: MachineFault): Change => ({
  kind: 'input',
  node,
  input: { kind: 'fault', fault },
});

/** Firing a timer that isn't running is no error. */
const nothingHappened = (why: string): Outcome => ({
  changes: [],
  text: `nothing happened: ${why}`,
});

/** Parses the nodes of a Raft timer. Of a group, only the running managers whose role `fits` count. */
function takeManagers(
  words: Words,
  cluster: ClusterView,
  fits: (isLeader: boolean) => boolean,
  form: 'nodes' | 'group' = 'nodes',
) {
  const roles = new Map(cluster.screens('raft').map(({ name, raft }) => [name, raft?.role]));
  const halt = (node: string) => haltOf(cluster.node(node));
  const isFit = (node: string) => !!roles.get(node) && fits(roles.get(node) === 'leader');
  const nodes = words[form]((node) => !halt(node) && isFit(node));
  words.end();
  refuseUnfit(nodes, halt);
  return { nodes, fit: nodes.filter(isFit), roles };
}

export const campaign: Verb = {
  usage: 'campaign NODE...',
  summary: 'expire the election timeouts of these managers at the same instant',
  run(words, cluster) {
    const { nodes, fit, roles } = takeManagers(words, cluster, (isLeader) => !isLeader);
    refuseUnfit(nodes, (node) => (roles.get(node) ? undefined : 'not running a manager'));
    if (fit.length === 0) return nothingHappened(`${areNodes(nodes)} already the leader`);
    return {
      changes: fit.map((node) => fire(node, { kind: 'election-timeout' })),
      text: `fired the election timer of ${listNodes(fit)}`,
      advice: 'the election ends by itself',
    };
  },
};

export const heartbeat: Verb = {
  usage: 'heartbeat NODE',
  summary: 'fire the heartbeat timer of a Raft leader',
  run(words, cluster) {
    const { nodes, fit } = takeManagers(words, cluster, (isLeader) => isLeader, 'group');
    if (fit.length === 0) return nothingHappened(`${areNodes(nodes)} not the leader`);
    const changes = fit.map((node) => fire(node, { kind: 'heartbeat-timeout' }));
    return { changes, text: `${listNodes(fit)} sends heartbeats now` };
  },
};

/** Parses "A [B]". `peers` are the nodes that A lists in one of `states`, or only B if it is among them. */
function takeGossip(words: Words, cluster: ClusterView, states: readonly string[]) {
  const node = words.node();
  const other = words.peek() === undefined ? undefined : words.node();
  words.end();
  if (other === node) throw new ChaosError('name two different nodes');
  refuseUnfit([node], () => haltOf(cluster.node(node)));
  const addressOf = (name: string) => cluster.node(name).config.address;
  const members = cluster.screens('gossip', node)[0]?.gossip?.members ?? [];
  const listed = new Set(
    members.flatMap(({ address, state }) => (states.includes(state) ? address : [])),
  );
  const candidates = other ? [other] : cluster.names.filter((name) => name !== node);
  const peers = candidates.filter((name) => listed.has(addressOf(name) ?? ''));
  return { node, other, peers, address: other && addressOf(other) };
}

export const probe: Verb = {
  usage: 'probe A [B]',
  summary: 'fire the gossip probe timer of A, or make A ping B now',
  run(words, cluster) {
    const { node, other, peers, address } = takeGossip(words, cluster, ['alive', 'suspect']);
    if (peers.length === 0)
      return nothingHappened(
        other ? `${node} doesn't list ${other} as alive` : `${node} lists no other node as alive`,
      );
    const text = other ? `${node} pings ${other} now` : `fired the probe timer of ${node}`;
    return { changes: [fire(node, { kind: 'probe-timeout', address })], text };
  },
};

export const expireSuspicion: Verb = {
  usage: 'expire-suspicion A [B]',
  summary: 'fire the gossip suspicion timers of A, or only the one for B',
  run(words, cluster) {
    const { node, other, peers, address } = takeGossip(words, cluster, ['suspect']);
    if (peers.length === 0)
      return nothingHappened(`${node} doesn't suspect ${other ?? 'any node'}`);
    const text = `${node} declares ${listNodes(peers)} dead`;
    return { changes: [fire(node, { kind: 'suspicion-timeout', address })], text };
  },
};
