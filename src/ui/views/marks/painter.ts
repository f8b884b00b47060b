/**
 * The worker that paints the moving sprites, so that they cost the page's thread no frames. It sleeps while
 * none is under way. The page imports only its types.
 */
import { figureOf, inLayers, type Color, type Figure, type Sprite } from './sprites.ts';
import type { Rect } from './ways.ts';

/** The position of a drawing in its layer: the offset of its origin, and its scale. */
export type View = readonly [x: number, y: number, scale: number];

export interface Setting {
  readonly view: View;
  readonly unit: number;
  readonly labels: readonly Rect[];
  readonly colors: Readonly<Record<Color, string>>;
  readonly width: number;
  /** The canvas's pixels for each of the layer's. */
  readonly zoom: number;
}

/** A message to the painter. The first one brings its canvas. */
export interface PainterNews extends Setting {
  readonly canvas?: OffscreenCanvas;
  /** The rows of the layer that the canvas covers. */
  readonly band: Readonly<Record<'top' | 'height', number>>;
  /** The page's frames are late, so the painter should leave it more of the processor. */
  readonly isLate: boolean;
  readonly removed: readonly string[];
  /** Their times are milliseconds from now. */
  readonly added: readonly Sprite[];
}

const LATE_REST_MS = 40;

class Painter {
  private pen!: OffscreenCanvasRenderingContext2D;
  private readonly sprites = new Map<string, Sprite>();
  private news!: PainterNews;
  private hasPaint = false;
  private paintedMs = -Infinity;
  private frame = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  take(news: PainterNews): void {
    this.news = news;
    if (news.canvas) this.pen = news.canvas.getContext('2d')!;
    const now = performance.now();
    for (const key of news.removed) this.sprites.delete(key);
    for (const one of news.added)
      this.sprites.set(one.key, { ...one, from: now + one.from, to: now + one.to });
    this.wait(now);
  }

  private paint(): void {
    const { pen, sprites } = this;
    const { band, width, zoom, unit, labels, view } = this.news;
    const [x, y, scale] = view;
    const now = performance.now();
    const [pixelsX, pixelsY] = [width * zoom, band.height * zoom].map((n) => Math.round(n) || 1);
    if (pen.canvas.width !== pixelsX || pen.canvas.height !== pixelsY)
      Object.assign(pen.canvas, { width: pixelsX, height: pixelsY });
    pen.resetTransform();
    pen.clearRect(0, 0, pen.canvas.width, pen.canvas.height);
    pen.setTransform(zoom * scale, 0, 0, zoom * scale, x * zoom, (y - band.top) * zoom);
    pen.lineCap = pen.lineJoin = 'round';
    const figures = inLayers(sprites.values()).flatMap((one) => figureOf(one, now, unit) ?? []);
    for (const figure of figures) this.draw(figure);
    for (const label of labels) pen.clearRect(label.x, label.y, label.width, label.height);
    this.hasPaint = figures.length > 0;
    for (const [key, { to }] of sprites) if (to <= now) sprites.delete(key);
    [this.frame, this.paintedMs] = [0, now];
    this.wait(now);
  }

  private draw({ x, y, scale, opacity, strokes }: Figure): void {
    const { pen } = this;
    pen.save();
    pen.transform(scale, 0, 0, scale, x, y);
    pen.globalAlpha = opacity;
    for (const { d, color, width, dash } of strokes) {
      pen.fillStyle = pen.strokeStyle = this.news.colors[color];
      if (dash) pen.setLineDash([dash]);
      if (width) pen.lineWidth = width;
      pen[width ? 'stroke' : 'fill'](new Path2D(d));
    }
    pen.restore();
  }

  private wait(now: number): void {
    clearTimeout(this.timer);
    const starts = [...this.sprites.values()].map(({ from }) => from);
    const restedMs = this.paintedMs + (this.news.isLate ? LATE_REST_MS : 0);
    const dueMs = Math.max(restedMs, this.hasPaint ? now : Math.min(...starts));
    if (dueMs <= now) this.frame ||= requestAnimationFrame(() => this.paint());
    else if (dueMs < Infinity) this.timer = setTimeout(() => this.wait(dueMs), dueMs - now);
  }
}

const painter = new Painter();
onmessage = ({ data }: MessageEvent<PainterNews>) => painter.take(data);
