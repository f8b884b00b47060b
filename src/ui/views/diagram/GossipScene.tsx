/** A scene's nodes on the gossip board, with one node's probe. */
import { t } from '../../../i18n/index.ts';
import type { Scene } from '../../../model/index.ts';
import { messageWords } from '../../../model/messages/words.ts';
import type { MessageContent } from '../../../api/index.ts';
import type { Board, BoardLink, BoardMessage, GossipNode } from '../board/board.ts';
import { GossipBoard } from '../board/GossipBoard.tsx';

interface Props {
  readonly scene: Scene;
  readonly highlight: string;
  readonly still: Board<GossipNode>['still'];
}

const isCut = ({ cuts, partitions }: Scene, from: string, to: string) =>
  cuts.some(([a, b]) => a === from && b === to) ||
  partitions.some((side) => side.filter(({ name }) => name === from || name === to).length === 1);

export function GossipScene({ scene, highlight, still }: Props) {
  const { partitions, cuts, gossip } = scene;
  const nodes = partitions.flat().map(({ name, power, note }): GossipNode => {
    const beliefs = gossip?.beliefs[name] ?? {};
    const incarnation = highlight === `node:${name}` && beliefs[name]?.incarnation;
    return {
      name,
      truth: power !== 'on' ? power : note?.kind === 'stopped' ? 'stopped' : 'running',
      beliefs,
      notes: incarnation ? [t`incarnation ${incarnation}`] : [],
    };
  });
  const links = cuts.flatMap(([to, from]): BoardLink[] => {
    const object = `link:${highlight === `link:${to}` ? to : from}`;
    if (!isCut(scene, from, to)) return [{ from, to, state: 'one-way', object }];
    return from < to ? [{ from, to, state: 'cut', object }] : [];
  });
  const sides = partitions.map((side) => ({ names: side.map(({ name }) => name) }));
  return (
    <GossipBoard
      board={{ nodes, messages: messagesOf(scene), sides, links, lit: [highlight], still }}
    />
  );
}

/** The members that are suspect or dead, for screen readers. */
export const doubtsIn = (gossip: Scene['gossip']): string[] =>
  Object.entries(gossip?.beliefs ?? {}).flatMap(([name, members]) =>
    Object.entries(members).flatMap(([about, { state }]) => {
      if (state === 'suspect') return t`${name} lists ${about} as suspect`;
      return state === 'dead' ? t`${name} lists ${about} as dead` : [];
    }),
  );

/** The latest step of the probe. */
function messagesOf(scene: Scene): BoardMessage[] {
  if (!scene.gossip?.probe) return [];
  const { from: prober, target, helpers, ackedBy } = scene.gossip.probe;
  const message = (from: string, to: string, content: MessageContent): BoardMessage => ({
    id: `${from} ${to}`,
    from,
    to,
    ...messageWords(content, { from, to }),
    fate: ackedBy ? 'delivered' : isCut(scene, from, to) ? 'lost' : 'waiting',
    actions: [],
  });
  const updates = [] as const;
  if (ackedBy === target) return [message(target, prober, { kind: 'ack', updates })];
  if (ackedBy)
    return [
      message(target, ackedBy, { kind: 'ack', updates }),
      message(ackedBy, prober, { kind: 'forwarded-ack', updates }),
    ];
  if (helpers.length === 0) return [message(prober, target, { kind: 'ping', updates })];
  return helpers.map((to) => message(prober, to, { kind: 'indirect-ping', target, updates }));
}
