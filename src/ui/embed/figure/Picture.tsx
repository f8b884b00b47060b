/** A figure's picture: one of the page's own drawings without its tools, and the nodes' power switches. */
import { Power } from 'lucide-react';
import { useLayoutEffect, useRef, useState, type ComponentType } from 'react';
import { isLarge } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { isEqual, nodeNamed } from '../../../model/index.ts';
import { useSize } from '../../kit/use-size.ts';
import { useModel } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import { chaos } from '../../state/session.ts';
import type { ViewName } from '../../state/view-names.ts';
import { stopTime } from '../pace.ts';
import { powerLine } from './figure.ts';
import type { FigureOrder } from './frame.ts';
import './picture.css';

export interface ViewProps {
  /** The words of the figure's `show` attribute. */
  readonly details: readonly string[];
  readonly isNarrow: boolean;
}
type View = ComponentType<ViewProps>;

/** The stylesheets switch at the same width. */
const NARROW_PX = 700;

export async function loadPicture(view: ViewName, nodes: number): Promise<View> {
  if (view === 'containers') return (await import('./ProcessesFigure.tsx')).ProcessesFigure;
  if (view === 'layers') return (await import('./LayersFigure.tsx')).LayersFigure;
  if (view === 'gossip' && isLarge(nodes)) return (await import('./RumorFigure.tsx')).RumorFigure;
  if (view === 'app') return (await import('../../views/app/LiveApp.tsx')).LiveApp;
  if (view === 'topology') return (await import('./SceneFigure.tsx')).SceneFigure;
  const { RaftFigure, GossipFigure } = await import('./BoardFigures.tsx');
  return view === 'raft' ? RaftFigure : GossipFigure;
}

export function Picture({ View, order }: { readonly View: View; readonly order: FigureOrder }) {
  const [ref, size] = useSize();
  const view = usePage((s) => s.view);
  const { show = '' } = order.figure.attributes;
  return (
    <div ref={ref} className="figure-frame" data-view={view}>
      <div className="figure-view">
        {size && <View details={show.match(/[^\s,]+/g) ?? []} isNarrow={size.width < NARROW_PX} />}
      </div>
      {order.figure.switchable.map((node) => (
        <PowerSwitch key={node} node={node} order={order} />
      ))}
    </div>
  );
}

/** A transparent button that covers the node, wherever the drawing has put it. */
function PowerSwitch({ node, order }: { readonly node: string; readonly order: FigureOrder }) {
  const isOn = useModel((model) => nodeNamed(model, node)?.power !== 'off');
  const box = useBoxOf(`node:${node}`);
  if (!box) return null;
  const line = powerLine(node, isOn);
  // untranslated: a command
  const command = `chaos ${line}`;
  const point = () => order.pointed(command, false);
  const press = () => {
    stopTime(false);
    order.pointed(command, true);
    void chaos(line);
  };
  return (
    <button
      type="button"
      className="figure-switch"
      style={box}
      aria-label={isOn ? t`Power off ${node}` : t`Power on ${node}`}
      aria-description={command}
      onPointerEnter={point}
      onFocus={point}
      onClick={press}
    >
      <Power strokeWidth={3} aria-hidden />
    </button>
  );
}

const MEASURE_MS = 250;

/** A drawing may move an object without any event that says so, such as by a transition. */
function useBoxOf(object: string) {
  const [box, setBox] = useState<Record<'left' | 'top' | 'width' | 'height', number>>();
  const latest = useRef(box);
  useLayoutEffect(() => {
    const measure = () => {
      const rect = document.querySelector(`[data-object="${object}"]`)?.getBoundingClientRect();
      const now = rect && { left: rect.x, top: rect.y, width: rect.width, height: rect.height };
      if (!isEqual(now, latest.current)) setBox((latest.current = now));
    };
    const timer = setInterval(measure, MEASURE_MS);
    return () => clearInterval(timer);
  }, [object]);
  return box;
}
