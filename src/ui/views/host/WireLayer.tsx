/** Draws the lines of the host scene behind its objects. */
import { useLayoutEffect, useState, type RefObject } from 'react';
import { usePage } from '../../state/page-store';
import type { Changes } from './changes';
import type { Fitted } from './fit';
import { hueOf } from './Objects';
import type { HostRequest } from './request';
import { routeWires, type Box, type Wire } from './wires';

interface Props {
  readonly scene: RefObject<HTMLElement | null>;
  readonly model: Fitted;
  /** Changes whenever objects may have moved. */
  readonly layout: string;
  readonly transfer: Changes['transfer'];
  readonly request: HostRequest | undefined;
}

/** Offsets ignore the canvas's zoom and running animations, which bounding rectangles don't. */
function boxIn(scene: HTMLElement, element: HTMLElement): Box {
  let [x, y] = [0, 0];
  for (
    let at: Element | null = element;
    at instanceof HTMLElement && at !== scene;
    at = at.offsetParent
  ) {
    x += at.offsetLeft + (at === element ? 0 : at.clientLeft);
    y += at.offsetTop + (at === element ? 0 : at.clientTop);
  }
  return { x, y, width: element.offsetWidth, height: element.offsetHeight };
}

export function WireLayer({ scene, model, layout, transfer, request }: Props) {
  const [wires, setWires] = useState<readonly Wire[]>([]);
  const selected = usePage(({ selection: s }) => (s?.kind === 'container' ? s.id : undefined));
  useLayoutEffect(() => {
    const route = () => {
      const root = scene.current;
      if (!root) return;
      const anchors = [...root.querySelectorAll<HTMLElement>('[data-anchor]')];
      const boxes = new Map(anchors.map((each) => [each.dataset['anchor']!, boxIn(root, each)]));
      setWires(routeWires(model, boxes, transfer, request, selected));
    };
    route();
    // The scene's ref is attached after this child's first effect, and a font that loads changes sizes.
    const frame = requestAnimationFrame(route);
    document.fonts.addEventListener('loadingdone', route);
    return () => {
      cancelAnimationFrame(frame);
      document.fonts.removeEventListener('loadingdone', route);
    };
  }, [scene, model, layout, transfer, request, selected]);
  return (
    <svg className="host-wires" aria-hidden>
      {wires.map(({ key, kind, path, index = 0 }) => (
        <g key={key} data-wire={kind} style={hueOf(index)}>
          <path d={path} />
          {['transfer', 'request', 'failure'].includes(kind) && (
            <circle r={5} style={{ offsetPath: `path('${path}')` }} />
          )}
        </g>
      ))}
    </svg>
  );
}
