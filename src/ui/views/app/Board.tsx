/** The app map in the App view, where it can be moved and zoomed, and its boxes open their objects. */
import '../../kit/flow.css';
import {
  ReactFlow,
  ReactFlowProvider,
  ViewportPortal,
  useOptionsStore,
  useReactFlow,
  useViewportStore,
} from '@xyflow/react';
import type { ReactFlowProps } from '@xyflow/react';
import { useLayoutEffect, type MouseEvent } from 'react';
import type { AppMap } from '../../../model/app-map/index.ts';
import { useSize } from '../../kit/use-size.ts';
import { select } from '../../state/page-store.ts';
import { useNeededHeight } from '../../state/room-store.ts';
import { useMoment } from '../marks/moment.ts';
import { Motion } from '../marks/Motion.tsx';
import { openMenu } from '../menu/menu-store.ts';
import type { Handlers } from './Box.tsx';
import { Drawing } from './Drawing.tsx';
import type { Layout } from './layout.ts';
import { useLayout } from './shape.ts';

const UPRIGHT_BELOW = 560;
/** A map that would have to be smaller than this is panned instead. */
const LOW_BELOW = 440;
const MIN_FIT = 0.7;
const MAX_FIT = 1.15;
const MAX_NEEDED_PX = 400;
const HEAD_PX = 44;
const SIDE_PX = 12;

const FLOW: ReactFlowProps = {
  onPaneContextMenu: (event) => openMenu(event, undefined),
  onPaneClick: () => select(undefined),
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  zoomOnDoubleClick: false,
  panOnScroll: true,
  minZoom: 0.2,
  proOptions: { hideAttribution: true },
};

const handlers: Handlers = (object, name, isMenu) => {
  const open = (event: MouseEvent) => openMenu(event, object);
  return {
    role: 'button',
    tabIndex: 0,
    'aria-label': name,
    'aria-haspopup': isMenu && 'menu',
    onContextMenu: open,
    onClick: (event) => {
      event.stopPropagation();
      if (isMenu) open(event);
      else select(object);
    },
    // An SVG element has no click by keyboard.
    onKeyDown: (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      event.stopPropagation();
      event.currentTarget.dispatchEvent(new PointerEvent('click', { bubbles: true }));
    },
  };
};

export function Board({ map }: { readonly map: AppMap }) {
  // Without the size, the whole map would be drawn upright first, and then again.
  const [ref, size] = useSize();
  return (
    <div ref={ref} className="app-board">
      {size && (
        <ReactFlowProvider initialWidth={size.width} initialHeight={size.height}>
          <Flow map={map} />
        </ReactFlowProvider>
      )}
    </div>
  );
}

function Flow({ map }: { readonly map: AppMap }) {
  const width = useViewportStore((s) => s.width);
  const isUpright = useViewportStore((s) => width < UPRIGHT_BELOW || s.height > width);
  const isLow = useViewportStore((s) => isUpright && s.height < LOW_BELOW);
  const layout = useLayout(map, width - 2 * SIDE_PX, isUpright, { isLow });
  useNeededHeight(isUpright ? 0 : Math.min(MAX_NEEDED_PX, HEAD_PX + MIN_FIT * layout.height));
  const extent = useFit(layout, map.troubles[0]?.box);
  return (
    <ReactFlow {...FLOW} translateExtent={extent}>
      <ViewportPortal>
        <div style={{ width: layout.width, height: layout.height }}>
          <Drawing map={map} layout={layout} handlers={handlers} />
        </div>
      </ViewportPortal>
      <Marks map={map} layout={layout} />
    </ReactFlow>
  );
}

function Marks({ map: { marks }, layout }: { readonly map: AppMap; readonly layout: Layout }) {
  const view = useViewportStore((s) => s.transform);
  const moment = useMoment(() => true);
  return <Motion facts={marks} ways={layout.ways} dead={[]} moment={moment} view={view} hasWhy />;
}

/** Fits the map into the view. One that is too large shows the box with the ID `focus`. Returns its bounds. */
function useFit(layout: Layout, focus = ''): [[number, number], [number, number]] {
  const { setViewport } = useReactFlow();
  const width = useViewportStore((s) => s.width);
  const height = useViewportStore((s) => s.height);
  const fit = Math.min((width - 2 * SIDE_PX) / layout.width, height / layout.height);
  const zoom = Math.min(MAX_FIT, Math.max(MIN_FIT, fit));
  const box = layout.boxes.get(focus) ?? [...layout.boxes.values()][0];
  const offset = (room: number, size: number, middle: number) =>
    zoom * size <= room + 1
      ? (room - zoom * size) / 2
      : Math.min(0, Math.max(room - zoom * size, room / 2 - zoom * middle));
  const x = offset(width, layout.width, box ? box.x + box.width / 2 : 0);
  const y = offset(height, layout.height, box ? box.y + box.height / 2 : 0);
  const isReady = useOptionsStore((s) => s.panZoom !== null);
  useLayoutEffect(() => {
    if (isReady) void setViewport({ x, y, zoom });
  }, [setViewport, isReady, x, y, zoom]);
  return [
    [0, 0],
    [layout.width, layout.height],
  ];
}
