/** A node in the grid: a box that holds its tasks and containers. */
import { useLanguage } from '../../kit/language.ts';
import { countOf, namedText } from '../words/terms.ts';
import type { Node as FlowNode, NodeProps } from '@xyflow/react';
import { Crown, Tag } from 'lucide-react';
import { memo } from 'react';
import { t } from '../../../i18n/index.ts';
import { SwitchOn } from '../../errors/Crash.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { fitText } from '../../kit/measure-text.ts';
import { usePage } from '../../state/page-store.ts';
import { PortLink } from '../../terminal/web/PortLink.tsx';
import '../parts/goal.css';
import { WhyButton } from '../why/WhyButton.tsx';
import { useIsSubject } from '../swarm/highlight.ts';
import type { Badge, Interior } from './interior.ts';
import { boxStyle } from './layout.ts';
import type { NodeModel } from '../swarm/model.ts';
import type { PlacedTile } from './tile-layout.ts';
import { TileButton } from './TileButton.tsx';

const Troubles = lazyPart(() => import('./TroubleMarks.tsx').then((m) => m.Troubles));
const FaultMark = lazyPart(() => import('../faults/FaultMark.tsx').then((m) => m.FaultMark));

interface BoxData extends Record<string, unknown> {
  readonly node: NodeModel;
  readonly interior: Interior;
  /** The contents are laid out this much larger and scaled down, so that zooming in adds detail. */
  readonly scale: number;
}
export type BoxNode = FlowNode<BoxData, 'box'>;

export const NodeBox = memo(function NodeBox({ data, width = 0, height = 0 }: NodeProps<BoxNode>) {
  useLanguage();
  const { node, interior, scale } = data;
  const { name, rank, conditions, tiles } = node;
  const isSelected = usePage(({ selection: s }) => s?.kind === 'node' && s.node === name);
  const role = node.swarm > 0 ? t`${node.role} of swarm ${node.swarm}` : node.role;
  const count = countOf(
    tiles.filter(({ mark }) => mark !== 'past' && mark !== 'goal').length,
    rank === 'alone' ? 'container' : 'task',
  );
  const description = [name, role, ...conditions.map(({ text }) => text), count].filter(Boolean);
  const { caption } = interior;
  const isSubject = useIsSubject(`node:${name}`);
  const room = width * scale - (interior.detail === 'chip' ? 8 : 12);
  return (
    <div
      className="machine node-box"
      style={{ width: width * scale, height: height * scale, scale: 1 / scale }}
      data-object={`node:${name}`}
      data-detail={interior.detail}
      data-rank={rank}
      data-power={node.isOff ? 'off' : 'on'}
      data-crashed={node.isCrashed}
      data-tone={conditions[0]?.tone}
      data-selected={isSelected}
      data-subject={isSubject}
      role="group"
      aria-label={t`node ${name}`}
    >
      <div className="node-line">
        <button
          type="button"
          className="node-name"
          data-role={caption.place}
          aria-label={description.join(', ')}
          title={description.join(', ')}
        >
          {interior.detail !== 'dot' && <strong translate="no">{fitText(name, room)}</strong>}
          {interior.detail !== 'dot' && rank === 'leader' && <Crown size={15} aria-hidden />}
          {caption.place !== 'none' && <span data-tone={caption.tone}>{caption.text}</span>}
        </button>
        {interior.beside.map((badge) => (
          <NodeBadge key={badge.title} node={name} badge={badge} />
        ))}
      </div>
      {interior.badges.length > 0 && (
        <div className="node-badges">
          {interior.badges.map((badge) => (
            <NodeBadge key={badge.title} node={name} badge={badge} />
          ))}
        </div>
      )}
      {interior.tiles.map((placed) =>
        placed.tiles[0]!.mark === 'goal' ? (
          <GoalTile key={placed.tiles[0]!.id} place={placed} />
        ) : (
          <TileButton key={placed.tiles[0]!.id} face={placed} node={name} place={placed} />
        ),
      )}
      {hasTroubles(data) && <Troubles node={node} interior={interior} />}
    </div>
  );
});

const hasTroubles = ({ node, interior: { rim, tiles } }: BoxData) =>
  node.timers !== undefined || rim.length > 0 || tiles.some(({ marks }) => marks);

function GoalTile({ place }: { readonly place: PlacedTile }) {
  const { kind, name } = place.tiles[0]!;
  const goal = namedText(kind, place.label);
  return (
    <div
      className="goal-object goal-box"
      role="img"
      aria-label={t`Your goal: ${goal}`}
      data-goal={`${kind}:${name}`}
      style={boxStyle(place)}
    >
      <b translate="no">{place.label}</b>
      {place.state && <small>{place.state}</small>}
    </div>
  );
}

function NodeBadge({ node, badge }: { readonly node: string; readonly badge: Badge }) {
  const { tone, text, title, port, mark } = badge;
  if (mark) return <FaultMark faults={[mark]} text={text} />;
  if (tone === 'restart') return <SwitchOn node={node} />;
  if (tone === 'why') return <WhyButton subject={{ type: 'node', name: node }} />;
  if (port !== undefined)
    return (
      <span className="port-badge" data-object={`port:${node}:${port}`}>
        <PortLink node={node} port={port}>
          {text}
        </PortLink>
      </span>
    );
  return (
    <span className="node-badge" data-tone={tone} title={title}>
      {tone === 'label' && <Tag size={11} aria-hidden />}
      {text}
    </span>
  );
}
