/** Refusals of a manager that autolock has locked. */
import { managerNamed, nodeNamed } from '../../cluster/find.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, link, type Finding } from '../finding.ts';
import { rule } from '../rule.ts';
import {
  instead,
  on,
  retryAfter,
  say,
  swarmOf,
  type Explanations,
  type Refused,
} from './refused.ts';
import { joinCommand } from './steps.ts';

/** The daemon reports that its swarm is locked. */
export const lockedNode = rule('manager is locked', (refused: Refused) => {
  const { node, call } = refused;
  const steps = unlock(refused);
  // Unlocking doesn't make these succeed.
  const isRetried = steps.length > 0 && !/^swarm (init|join|leave)$/.test(call.command);
  return cause(
    link({ kind: 'node-locked', node }, node, 'docker info', { type: 'node', name: node }),
    isRetried ? retryAfter(refused, steps) : instead(steps),
  );
});

export const LOCK_EXPLANATIONS = {
  locked: lockedNode,
  'leave-locked': lockedNode,
  /** The daemon had nothing to unlock. */
  'not-locked': rule('needless unlock', (refused) =>
    say(refused, { kind: 'not-locked', node: refused.node }, 'docker info'),
  ),
  /** The daemon couldn't parse the key. */
  'key-malformed': rule('malformed unlock key', (refused) =>
    say(refused, { kind: 'key-malformed' }, 'docker info', instead(unlock(refused))),
  ),
  /** The key didn't decrypt the manager's state. */
  'key-wrong': rule('wrong unlock key', (refused): Finding => {
    const wrong = say(refused, { kind: 'key-wrong', node: refused.node }, 'docker info');
    // The swarm's current key is of no use to a manager that missed the change.
    const missed = missedKeyChange(refused);
    if (missed) return because(wrong, missed);
    return because({ ...wrong, fixes: instead(unlock(refused)) }, rotatedKey(refused));
  }),
} satisfies Partial<Explanations>;

/** The manager's Raft log ends before the entry that changed the key. */
const missedKeyChange = rule('missed key change', (refused: Refused) => {
  const change = lastKeyChange(refused);
  if (!change || !hasMissed(refused, change.id)) return undefined;
  return cause(keyLink(refused, 'key-change-missed'), instead(rejoin(refused)));
});

/** The latest command that changed the key was a rotation. */
const rotatedKey = rule('rotated unlock key', (refused: Refused) =>
  lastKeyChange(refused)?.docker.some(isRotation)
    ? cause(keyLink(refused, 'key-rotated'))
    : undefined,
);

const keyLink = (refused: Refused, kind: 'key-change-missed' | 'key-rotated') =>
  link({ kind, node: refused.node }, keeperOf(refused) ?? refused.node, 'docker swarm unlock-key');

const lastKeyChange = ({ q, call }: Refused) =>
  q.source.commands?.findLast(({ at, docker }) => at <= call.at && docker.some(changesKey));

/** Another manager that can print the swarm's key. */
function keeperOf(refused: Refused): string | undefined {
  const { leader, hasQuorum } = swarmOf(refused) ?? {};
  return hasQuorum && leader !== refused.node ? leader : undefined;
}

function unlock(refused: Refused): NodeCommand[] {
  const keeper = keeperOf(refused);
  return keeper
    ? on(refused.node, `ssh ${keeper} docker swarm unlock-key -q | docker swarm unlock`)
    : [];
}

const isRotation = (call: DockerCall) =>
  call.command === 'swarm unlock-key' && flagValues(call, 'rotate').length > 0;
const changesKey = (call: DockerCall) =>
  call.status === 0 &&
  (isRotation(call) ||
    (call.command === 'swarm update' && flagValues(call, 'autolock').length > 0));

/** Whether the manager lacks the Raft entry that a command wrote. Undefined if that can't be told. */
function hasMissed(refused: Refused, input: number): boolean | undefined {
  const { model } = refused.q;
  const own = managerNamed(model, refused.node)?.raft;
  const leader = managerNamed(model, keeperOf(refused))?.raft;
  const entry = leader?.log.findLast(
    (each) => each.cause === input && each.change?.kind === 'update-swarm',
  );
  if (!own || !leader || !entry) return undefined;
  // A new leader knows nothing about a follower that has been silent since its election.
  const matched =
    entry.term === leader.term
      ? leader.progress.find(({ raftId }) => raftId === own.raftId)
      : undefined;
  const last = own.commit ?? matched?.match;
  return last === undefined ? undefined : last < entry.index;
}

/** A manager whose key is lost gives up its copy of the swarm, and gets a new one from the others. */
function rejoin(refused: Refused): NodeCommand[] {
  const { q, node } = refused;
  const keeper = keeperOf(refused);
  if (!keeper || !nodeNamed(q.model, node)?.record) return [];
  return [
    ...on(keeper, `docker node demote ${node}`),
    ...on(node, 'docker swarm leave --force'),
    ...on(keeper, `docker node rm --force ${node}`),
    ...on(node, joinCommand(q, keeper, 'manager')),
  ];
}
