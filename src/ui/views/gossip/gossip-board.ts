/** The members of a live swarm, as the gossip board's nodes. */
import { t } from '../../../i18n/index.ts';
import { isRunningNode } from '../../../model/index.ts';
import { canMove, fireProbeTimer, fireSuspicionTimer } from '../../lab-state/swarm-moves.ts';
import { formatAgo } from '../../state/virtual-time.ts';
import type { GossipNode } from '../board/board.ts';
import { menuOf } from '../protocol/live-board.ts';
import { countdownOf, describeEntry, openProbe, timeoutLeft, type Viewer } from './members.ts';
import type { Model } from './model.ts';

export function nodesOf(model: Model, now: number): readonly GossipNode[] {
  const deleted = model.deleted.map((name): GossipNode => ({
    name,
    truth: 'deleted',
    beliefs: {},
  }));
  const present = model.nodes.map((node): GossipNode => {
    const { name, power } = node;
    const viewer = model.viewers.find((each) => each.name === name);
    const isRunning = isRunningNode(node);
    const work: Work = isRunning && viewer?.xray ? workOf(viewer, model, now) : {};
    const fire = work.timer?.fire;
    return {
      ...work,
      name,
      truth: isRunning ? 'running' : power === 'on' ? 'stopped' : power,
      menu: () => menuOf(name, ...(fire ? [fire] : [])),
      beliefs: viewer ? beliefsOf(viewer, model, now) : {},
    };
  });
  return [...present, ...deleted];
}

function beliefsOf({ members }: Viewer, { nameAt }: Model, now: number): GossipNode['beliefs'] {
  return Object.fromEntries(
    [...members.values()].map((member) => [
      nameAt(member.address),
      {
        state: member.state,
        // Most beliefs of a larger cluster are never drawn.
        get detail() {
          return describeEntry(member, now, nameAt);
        },
      },
    ]),
  );
}

type Work = Pick<GossipNode, 'notes' | 'timer' | 'probes'>;

/** A node's timer is its first suspicion to expire or, without one, its probe. */
function workOf(viewer: Viewer, { nameAt }: Model, now: number): Work {
  const probe = openProbe(viewer);
  const probes = probe && nameAt(probe.address);
  const [suspect] = [...viewer.members.values()]
    .filter(({ suspicion }) => suspicion)
    .sort((a, b) => a.suspicion!.endsAt - b.suspicion!.endsAt);
  if (suspect) {
    const node = nameAt(suspect.address);
    const left = countdownOf(suspect, now);
    const fire = canMove() ? fireSuspicionTimer(viewer.name, node) : undefined;
    const notes = [t`gives ${node} ${left} to refute`, t`suspects ${node}`, `${node}?`];
    return { probes, notes, timer: { elapsed: 1 - timeoutLeft(suspect, now)!, fire } };
  }
  const fire = canMove() ? fireProbeTimer(viewer.name) : undefined;
  if (!probe) return { timer: { elapsed: 0, fire } };
  const { startedAt, endsAt } = probe;
  const left = formatAgo(Math.max(0, endsAt - now));
  return {
    probes,
    notes: [t`waits ${left} for ${probes}`, left],
    timer: { elapsed: (now - startedAt) / (endsAt - startedAt), fire },
  };
}
