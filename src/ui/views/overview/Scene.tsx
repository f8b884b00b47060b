/** The Overview's scene: the nodes of the cluster with everything on and between them, or one node from inside. */
import '../../kit/flow.css';
import { ReactFlow, ReactFlowProvider, useReactFlow, useViewportStore } from '@xyflow/react';
import type { NodeTypes, ReactFlowProps } from '@xyflow/react';
import { useEffect, useMemo, useRef, useState, type MouseEvent } from 'react';
import type { ClusterModel } from '../../../model/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useSize } from '../../kit/use-size.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { useIsLate } from '../../state/pace.ts';
import { lookInside, select, showTerminal, usePage } from '../../state/page-store.ts';
import { useNeededHeight } from '../../state/room-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import { pointIn } from '../../kit/zoom.ts';
import { Backdrop } from './Backdrop.tsx';
import { arrangeHost } from './layout.ts';
import { openMenu } from '../menu/menu-store.ts';
import { selectScene } from '../swarm/model.ts';
import type { MessageFinder } from './MotionLayer.tsx';
import type { HostNode } from '../host/HostScene.tsx';
import { NodeBox, type BoxNode } from './NodeBox.tsx';
import './overview.css';
import { TopBar } from './TopBar.tsx';
import { usePicture } from './use-picture.ts';
import { useTopRow } from './use-top-row.ts';

const HostScene = lazyPart(() => import('../host/HostScene.tsx').then((m) => m.HostScene));
const BottomBar = lazyPart(() => import('./BottomBar.tsx').then((m) => m.BottomBar));
const CutLayer = lazyPart(() => import('./CutLayer.tsx').then((m) => m.CutLayer));
const MotionLayer = lazyPart(() =>
  afterFirstPrompt(() => import('./MotionLayer.tsx').then((m) => m.MotionLayer)),
);

const TYPES: NodeTypes = { host: HostScene, box: NodeBox };
/** With more services, networks and secrets than this, their rows are compact. */
const FEW_LISTED = 5;
/** If those rows leave the nodes less height than this, the scene scrolls. */
const MIN_NODES_PX = 110;
/** The height that islands take from their nodes. */
const ISLANDS_PX = 70;
/** In a smaller scene, each of those rows is one line that scrolls sideways. */
const TIGHT = { width: 560, height: 300 };

/** The inspector moves the nodes, so it opens only once a click can no longer become a double click. */
const DOUBLE_CLICK_MS = 250;
let clickTimer: ReturnType<typeof setTimeout> | undefined;

const FLOW: ReactFlowProps<BoxNode | HostNode> = {
  nodeTypes: TYPES,
  onNodeClick: (_event, { id }) => {
    clearTimeout(clickTimer);
    clickTimer = setTimeout(() => select({ kind: 'node', node: id }), DOUBLE_CLICK_MS);
    showTerminal(id);
  },
  onNodeDoubleClick: (_event, { id }) => {
    clearTimeout(clickTimer);
    lookInside(id);
  },
  onNodeContextMenu: (event, { id }) => openMenu(event, { kind: 'node', node: id }),
  onPaneContextMenu: (event) => openMenu(event, undefined),
  onPaneClick: () => select(undefined),
  nodesDraggable: false,
  nodesConnectable: false,
  elementsSelectable: false,
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  zoomOnDoubleClick: false,
  minZoom: 1,
  proOptions: { hideAttribution: true },
};

export function Scene() {
  return (
    <ReactFlowProvider>
      <Diagram />
    </ReactFlowProvider>
  );
}

function Diagram() {
  const width = useViewportStore((s) => s.width);
  const height = useViewportStore((s) => s.height);
  const scene = useCluster(selectScene);
  const cutting = usePage((s) => s.cutting);
  const host = useHost(width, height);
  const slack = host && arrangeHost({ width, height })?.slack;
  const [topRef, { height: top } = { height: 0 }] = useSize();
  const [bottomRef, { height: bottom } = { height: 0 }] = useSize();
  const margin = width < TIGHT.width ? 10 : 16;
  const area = { x: margin, y: top, width: width - 2 * margin, height: height - top - bottom };
  const row = useTopRow(scene, area);
  const { nodes, places, outer } = usePicture(scene, area, row.clients);
  const listed = host ? 0 : scene.services.length + scene.resources.length;
  const isTight = !host && width < TIGHT.width && height < TIGHT.height;
  const least = top + bottom + MIN_NODES_PX;
  const needed = least + (scene.islands.length > 1 ? ISLANDS_PX : 0);
  useNeededHeight(host || width < TIGHT.width ? 0 : needed);
  const isReady = width > 0 && bottom > 0 && nodes.length > 0;
  const animate = useAnimate(isReady && !host);
  const finder = useRef<MessageFinder>(null);
  useResetZoom(host, width, height);
  const extent = useExtent(width, height);

  return (
    <div
      className="swarm"
      data-inside={host !== undefined}
      data-dense={listed > FEW_LISTED || isTight}
      data-tight={isTight}
      style={{ minHeight: listed > FEW_LISTED && !isTight ? least : undefined }}
      data-animate={animate}
      onClickCapture={(event) => selectMessage(event, finder.current)}
    >
      <TopBar ref={topRef} scene={scene} row={row} width={area.width} slack={slack} />
      <ReactFlow
        {...FLOW}
        nodes={host ?? (isReady ? nodes : NO_NODES)}
        maxZoom={Math.max(2.5, 320 / (nodes[0]?.width || 320))}
        translateExtent={extent}
      >
        {!host && isReady && (
          <>
            <Backdrop scene={scene} places={places} faults={outer} />
            <MotionLayer places={places} finder={finder} />
            {cutting && <CutLayer names={places.names} grid={places.grid} />}
          </>
        )}
      </ReactFlow>
      <div ref={bottomRef} className="swarm-bottom">
        {!host && listed + outer.listed.length > 0 && (
          <BottomBar scene={scene} faults={outer.listed} grid={places.grid} />
        )}
      </div>
    </div>
  );
}

/** Whether tiles are animated. Animation starts after a delay, so that the first tiles don't slide in. */
function useAnimate(hasTiles: boolean): boolean {
  const isLate = useIsLate();
  const canAnimate = useCluster((s) => !s.clock.paused) && hasTiles && !isLate;
  const [animate, setAnimate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setAnimate(canAnimate), 200);
    return () => clearTimeout(timer);
  }, [canAnimate]);
  return animate;
}

function useExtent(width: number, height: number): Extent {
  return useMemo(
    () => [
      [0, 0],
      [width, height],
    ],
    [width, height],
  );
}

function useResetZoom(host: HostNode[] | undefined, width: number, height: number): void {
  const { setViewport } = useReactFlow();
  // Zooming in may have hidden the objects that a new step highlights.
  const highlight = useScreen((s) => s.highlight);
  useEffect(
    () => void setViewport({ x: 0, y: 0, zoom: 1 }),
    [setViewport, host, width, height, highlight],
  );
}

type Extent = [[number, number], [number, number]];
const NO_NODES: BoxNode[] = [];

/** The node that is shown from inside, if there is one and the canvas is large enough. */
function useHost(width: number, height: number): HostNode[] | undefined {
  const wanted = usePage((s) => s.openNode);
  const name = useModel((model) => hostToOpen(model, wanted));
  return useMemo(() => {
    const box = arrangeHost({ width, height });
    if (name === undefined || !box) return undefined;
    const size = { width: box.width, height: box.height };
    return [{ id: name, type: 'host', ariaLabel: name, position: box, ...size, data: { name } }];
  }, [name, width, height]);
}

/** The node that the user opened, or the only node. It must be running. */
function hostToOpen({ nodes }: ClusterModel, wanted: string | undefined) {
  const node = nodes.length === 1 ? nodes[0] : nodes.find(({ name }) => name === wanted);
  return node?.power === 'on' && node.engine ? node.name : undefined;
}

/** Dots take no clicks, so a click on one arrives at whatever lies below it. */
function selectMessage(event: MouseEvent, find: MessageFinder | null): void {
  if ((event.target as Element).closest('button, a, .cut-layer, .mark-badge, .mark-queue')) return;
  const flight = find?.(pointIn(event.currentTarget, event));
  if (!flight) return;
  event.stopPropagation();
  select({ kind: 'flight', flight });
}
