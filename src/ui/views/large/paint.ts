/** Canvas drawing of the dots, and of the messages between them. */
import { memoized } from '../../../lib/base/index.ts';
import { zoomOf } from '../../kit/zoom.ts';
import type { FloorPlan } from './floor-plan.ts';
import { CELL_UNITS, MARKS, STROKE_UNITS, type Mark } from './marks.tsx';

/** All numbers are positions in the list of nodes. */
export interface Drawing {
  readonly marks: readonly Mark[];
  /** Marks that are drawn on top of a node's dot. */
  readonly badges?: readonly (readonly [node: number, mark: Mark])[];
  readonly arcs?: readonly (readonly [from: number, to: number])[];
}

export function paint(
  canvas: HTMLCanvasElement,
  plan: Pick<FloorPlan, 'points' | 'pitch'>,
  drawing: Drawing,
): void {
  const { marks, badges = [], arcs = [] } = drawing;
  const ratio = devicePixelRatio * zoomOf(canvas);
  // Setting the size also clears the canvas.
  canvas.width = Math.round(canvas.clientWidth * ratio);
  canvas.height = Math.round(canvas.clientHeight * ratio);
  const pen = canvas.getContext('2d')!;
  const style = getComputedStyle(canvas);
  const size = Math.ceil(plan.pitch * ratio);
  // Copying a small bitmap is much cheaper than filling a path for every dot.
  const sprites: Partial<Record<Mark, HTMLCanvasElement>> = {};
  for (const [i, mark] of [...marks.entries(), ...badges]) {
    const { x, y } = plan.points[i]!;
    sprites[mark] ??= spriteOf(mark, size, style.getPropertyValue(MARKS[mark].color));
    pen.drawImage(
      sprites[mark],
      Math.round(x * ratio - size / 2),
      Math.round(y * ratio - size / 2),
    );
  }
  pen.scale(ratio, ratio);
  pen.strokeStyle = style.getPropertyValue('--violet');
  pen.globalAlpha = 0.6;
  for (const [from, to] of arcs) {
    const a = plan.points[from]!;
    const b = plan.points[to]!;
    pen.moveTo(a.x, a.y);
    pen.quadraticCurveTo((a.x + b.x) / 2, (a.y + b.y) / 2 - Math.abs(a.x - b.x) / 8, b.x, b.y);
  }
  pen.stroke();
}

/** Keeps bitmaps between frames, because creating a canvas is slow. */
const spriteSlot = memoized(100, (_key: string): { sprite?: HTMLCanvasElement } => ({}));

const spriteOf = (mark: Mark, size: number, color: string) =>
  (spriteSlot(`${mark} ${size} ${color}`).sprite ??= drawSprite(mark, size, color));

function drawSprite(mark: Mark, size: number, color: string): HTMLCanvasElement {
  const { path, isOutline } = MARKS[mark];
  const sprite = Object.assign(document.createElement('canvas'), { width: size, height: size });
  const pen = sprite.getContext('2d')!;
  pen.setTransform(size / CELL_UNITS, 0, 0, size / CELL_UNITS, size / 2, size / 2);
  pen.fillStyle = pen.strokeStyle = color;
  pen.lineWidth = STROKE_UNITS;
  pen.lineCap = 'round';
  if (isOutline) pen.stroke(new Path2D(path));
  else pen.fill(new Path2D(path));
  return sprite;
}
