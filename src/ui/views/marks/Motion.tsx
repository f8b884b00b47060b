/**
 * The layer above a live drawing, with the marks of its requests. It renders once for each update, and a
 * worker moves the sprites in between. In a pause, a video or with reduced motion, all marks are SVG.
 */
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { useIsStill } from '../../kit/theme/use-is-still.ts';
import { useSize, type Size } from '../../kit/use-size.ts';
import { askWhy } from '../../lab-state/why-store.ts';
import { useIsLate } from '../../state/pace.ts';
import { usePage } from '../../state/page-store.ts';
import { followMark } from '../../state/request-store.ts';
import { LifeLog } from './lives.ts';
import { marksAt, type Requests } from './marks.ts';
import type { Moment } from './moment.ts';
import type { View } from './painter.ts';
import { SpriteLayer } from './sprite-layer.ts';
import type { Sprite } from './sprites.ts';
import { StillMarks } from './StillMarks.tsx';

interface Props extends Requests {
  readonly moment: Moment;
  /** The drawing's position in the layer, or the size of a drawing that is fitted into it, as an SVG is. */
  readonly view: View | Size;
  /** A click on a badge or a queue follows its request. Otherwise the drawing's own description has the marks. */
  readonly hasWhy?: boolean;
  /** Further sprites that travel. */
  readonly messages?: readonly Sprite[];
  /** Further SVG below the marks. */
  readonly children?: ReactNode;
}

function fitted(drawing: Size, layer: Size): View {
  const scale = Math.min(layer.width / drawing.width, layer.height / drawing.height);
  return [
    (layer.width - scale * drawing.width) / 2,
    (layer.height - scale * drawing.height) / 2,
    scale,
  ];
}

/** Where the clients keep no records, as in real mode, Why? explains a failure instead. */
const follow = (name: string) => followMark(name) || askWhy({ type: 'request', name });

export function Motion({
  facts,
  ways,
  dead,
  moment,
  view,
  hasWhy,
  messages = [],
  children,
}: Props) {
  const [ref, size = { width: 0, height: 0 }] = useSize();
  const isReduced = useIsStill();
  const isLate = useIsLate() && moment.speed > 0;
  const [log] = useState(() => new LifeLog());
  const lives = log.update(facts.lives, moment.now, moment.stretch, isLate);
  const isMoving = moment.speed > 0 && !isReduced;
  const hasJourneys = isMoving || moment.speed === 0;
  const marks = marksAt({ facts: { ...facts, lives }, ways, dead }, moment, hasJourneys);
  const sprites = hasJourneys ? [...marks.sprites, ...messages] : marks.sprites;
  const moves = ({ to }: Sprite) => isMoving && to < Infinity;
  const [x, y, scale] = 'width' in view ? fitted(view, size) : view;
  const holder = usePainter(sprites.filter(moves), ways, [x, y, scale], size.width, moment);
  return (
    <div ref={ref} className="motion-layer" aria-hidden={!hasWhy}>
      <div ref={holder} aria-hidden />
      <svg {...('width' in view && { viewBox: `0 0 ${view.width} ${view.height}` })}>
        <g {...(!('width' in view) && { transform: `translate(${x} ${y}) scale(${scale})` })}>
          {children}
          <StillMarks
            marks={{ ...marks, sprites: sprites.filter((sprite) => !moves(sprite)) }}
            ways={ways}
            now={moment.now}
            onFollow={hasWhy ? follow : undefined}
          />
        </g>
      </svg>
    </div>
  );
}

/** Returns the ref of the element that gets the painter's canvas. */
function usePainter(
  sprites: readonly Sprite[],
  ways: Requests['ways'],
  [x, y, scale]: View,
  width: number,
  moment: Moment,
) {
  const holder = useRef<HTMLDivElement>(null);
  const layer = useRef<SpriteLayer>(undefined);
  const theme = usePage((s) => s.theme);
  const frame = useMemo(
    () => ({ view: [x, y, scale] as const, unit: ways.unit, labels: ways.labels, width }),
    [x, y, scale, ways, width],
  );
  useEffect(() => {
    const made = new SpriteLayer(holder.current!);
    layer.current = made;
    return () => made.stop();
  }, [theme]);
  useEffect(() => layer.current!.show(width > 0 ? sprites : [], frame, moment));
  return holder;
}
