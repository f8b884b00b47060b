/** The room of machines: drag to arrange, right-click to break, messages on their way. */
import '@xyflow/react/dist/style.css';
import {
  ReactFlow,
  ReactFlowProvider,
  applyNodeChanges,
  useReactFlow,
  useStore,
  type EdgeTypes,
  type NodeChange,
  type NodeTypes,
} from '@xyflow/react';
import { useEffect, useMemo, useState } from 'react';
import { useCluster, type ClusterState } from '../../state/cluster-store';
import { clusterRecords } from '../../state/session';
import { lookInside, select, showTerminal, usePage, type Selection } from '../../state/page-store';
import { lazyPart } from '../../faults/lazy-part';
import { pointIn, zoomOf } from '../zoom';
import type { MenuAnchor } from './ActionMenu';
import { CutLayer } from './CutLayer';
import { FlightLayer, flightAt } from './FlightLayer';
import { mostTasks } from './facts';
import { LinkEdge, type LinkLine } from './LinkEdge';
import { MachineCard, type MachineNode } from './MachineCard';
import { MachineChip } from './MachineChip';
import { ClusterTools } from './ClusterTools';
import { arrange, arrangeHost, type Arrangement, type Size } from './layout';
import './overview.css';

const HostScene = lazyPart(() => import('../host/HostScene').then((m) => m.HostScene));
const TYPES: NodeTypes = {
  host: HostScene,
  machine: MachineCard,
  chip: MachineChip,
  sign: MachineChip,
};
const ActionMenu = lazyPart(() => import('./ActionMenu').then((m) => m.ActionMenu));
const EDGE_TYPES: EdgeTypes = { link: LinkEdge };
/** So much of a card that was moved stays in sight when there is less room. */
const IN_SIGHT = 80;

export function Scene() {
  return (
    <ReactFlowProvider>
      <Diagram />
    </ReactFlowProvider>
  );
}

function Diagram() {
  const all = useCluster((s) => s.nodes.map(({ name }) => name).join(' '));
  const cutting = usePage((s) => s.cutting);
  const [nodes, setNodes] = useState<MachineNode[]>([]);
  const [menu, setMenu] = useState<MenuAnchor>();
  const width = useStore((s) => s.width);
  const height = useStore((s) => s.height);
  const rows = useCluster((s) => Math.ceil(mostTasks(clusterRecords(s.screens)?.tasks ?? []) / 2));
  const wanted = usePage((s) => s.openNode);
  const open = useCluster((s) => hostToOpen(s, wanted));
  const [names, room] = useMemo(() => {
    const host = open === undefined ? undefined : arrangeHost({ width, height });
    if (host) return [open!, host] as const;
    return [all, arrange(all === '' ? 0 : all.split(' ').length, { width, height }, rows)] as const;
  }, [open, all, width, height, rows]);
  const edges = useMemo(() => (room.links ? mesh(names) : []), [names, room.links]);
  const shown = useMemo(
    () => (width === 0 || names === '' ? [] : placed(names, nodes, room, { width, height })),
    [names, nodes, room, width, height],
  );
  const { setViewport } = useReactFlow();
  useEffect(() => {
    void setViewport({ x: 0, y: 0, zoom: room.zoom });
  }, [setViewport, room.zoom, names, width, height]);

  return (
    <div className="topology">
      <ReactFlow<MachineNode, LinkLine>
        nodes={shown}
        edges={edges}
        nodeTypes={TYPES}
        edgeTypes={EDGE_TYPES}
        onNodesChange={(changes: NodeChange<MachineNode>[]) => setNodes(changed(changes, shown))}
        onNodeClick={(_event, node) => {
          select({ kind: 'node', node: node.id });
          showTerminal(node.id);
        }}
        onNodeDoubleClick={(_event, node) => lookInside(node.id)}
        onNodeContextMenu={(event, node) => {
          event.preventDefault();
          setMenu({ kind: 'node', node: node.id, ...placeOf(event) });
        }}
        onEdgeClick={(event, { source, target }) =>
          select(flightUnder(event) ?? { kind: 'link', from: source, to: target })
        }
        onEdgeContextMenu={(event, { source, target }) => {
          event.preventDefault();
          setMenu({ kind: 'link', from: source, to: target, ...placeOf(event) });
        }}
        onPaneContextMenu={(event) => {
          event.preventDefault();
          setMenu({ kind: 'room', ...placeOf(event) });
        }}
        onPaneClick={(event) => select(flightUnder(event))}
        nodesConnectable={false}
        deleteKeyCode={null}
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        minZoom={0.15}
        maxZoom={2}
        proOptions={{ hideAttribution: true }}
      >
        <FlightLayer nodes={shown} />
        {cutting && <CutLayer nodes={shown} />}
      </ReactFlow>
      <ClusterTools isInside={names !== all} />
      {menu && <ActionMenu place={menu} close={() => setMenu(undefined)} />}
    </div>
  );
}

/** The node to show from inside: the one that was opened, or the only one. It must be running. */
function hostToOpen({ nodes, screens }: ClusterState, wanted: string | undefined) {
  const node = nodes.length === 1 ? nodes[0] : nodes.find(({ name }) => name === wanted);
  const screen = node && screens[node.name];
  const isRunning = screen?.power === 'on' && screen.crashed === undefined && !node?.frozen;
  return isRunning ? screen.name : undefined;
}

function changed(changes: NodeChange<MachineNode>[], before: MachineNode[]): MachineNode[] {
  const moved = new Set(changes.flatMap((c) => (c.type === 'position' ? [c.id] : [])));
  return applyNodeChanges(changes, before).map((node) =>
    moved.has(node.id) && !node.data.moved
      ? { ...node, data: { ...node.data, moved: true } }
      : node,
  );
}

/** The cards where the room has them; those that somebody has moved stay, as long as they are in sight. */
function placed(
  names: string,
  before: readonly MachineNode[],
  { detail, width, height, rows, places }: Arrangement,
  canvas: Size,
): MachineNode[] {
  const known = new Map(before.map((node) => [node.id, node]));
  return names.split(' ').map((name, i) => {
    const node = known.get(name);
    const moved = node?.data.moved === true && detail !== 'host';
    const from = moved ? node.position : places[i]!;
    const position = moved
      ? {
          x: Math.min(from.x, canvas.width - width),
          y: Math.min(from.y, canvas.height - IN_SIGHT),
        }
      : from;
    const isSame =
      node?.type === detail &&
      node.data.rows === rows &&
      node.width === width &&
      node.height === height &&
      node.position.x === position.x &&
      node.position.y === position.y;
    if (isSame) return node;
    const data = { name, rows, moved };
    const own = { id: name, type: detail, ariaLabel: name, width, position, data };
    if (height !== undefined) return { ...own, height, draggable: false };
    return node?.type === 'host' ? own : { ...node, ...own };
  });
}

function mesh(names: string): LinkLine[] {
  const list = names === '' ? [] : names.split(' ');
  return list.flatMap((source, i) =>
    list.slice(i + 1).map((target): LinkLine => ({
      id: `${source} ${target}`,
      type: 'link',
      source,
      target,
      data: {},
      ariaLabel: `Link between ${source} and ${target}`,
    })),
  );
}

/** The message on its way that was clicked, if one was. */
function flightUnder(event: React.MouseEvent): Selection {
  const flight = flightAt(pointIn(event.currentTarget.closest('.react-flow')!, event));
  return flight && { kind: 'flight', flight };
}

function placeOf({ clientX, clientY, target }: MouseEvent | React.MouseEvent) {
  const zoom = zoomOf(target as Element);
  return { x: clientX / zoom, y: clientY / zoom };
}
