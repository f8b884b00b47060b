/**
 * The worker that animates the Overview's dots, so that they cost the page's thread no frames. It sleeps while none is
 * under way.
 */
import { paintJourneys, type Journey, type JourneyNews } from '../src/host/journeys';

const LATE_REST_MS = 40;

class JourneyPainter {
  private pen!: OffscreenCanvasRenderingContext2D;
  private readonly journeys = new Map<string, Journey>();
  private band!: JourneyNews['band'];
  private hasPaint = false;
  private restMs = 0;
  private paintedMs = -Infinity;
  private frame = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  take({ canvas, band, isLate, removed, added }: JourneyNews): void {
    this.restMs = isLate ? LATE_REST_MS : 0;
    if (canvas) this.pen = canvas.getContext('2d')!;
    this.band = band;
    const now = performance.now();
    for (const key of removed) this.journeys.delete(key);
    for (const one of added)
      this.journeys.set(one.key, { ...one, from: now + one.from, to: now + one.to });
    this.wait(now);
  }

  private paint(): void {
    const { pen, journeys } = this;
    const now = performance.now();
    const { top, width, height, zoom } = this.band;
    const [pixelsX, pixelsY] = [width * zoom, height * zoom].map((n) => Math.round(n) || 1);
    if (pen.canvas.width !== pixelsX || pen.canvas.height !== pixelsY)
      Object.assign(pen.canvas, { width: pixelsX, height: pixelsY });
    pen.setTransform(zoom, 0, 0, zoom, 0, -top * zoom);
    pen.clearRect(0, top, width, height);
    this.hasPaint = paintJourneys(pen, journeys.values(), now) > 0;
    for (const [key, { to }] of journeys) if (to <= now) journeys.delete(key);
    [this.frame, this.paintedMs] = [0, now];
    this.wait(now);
  }

  private wait(now: number): void {
    clearTimeout(this.timer);
    const starts = [...this.journeys.values()].map(({ from }) => from);
    const dueMs = Math.max(this.paintedMs + this.restMs, this.hasPaint ? now : Math.min(...starts));
    if (dueMs <= now) this.frame ||= requestAnimationFrame(() => this.paint());
    else if (dueMs < Infinity) this.timer = setTimeout(() => this.wait(dueMs), dueMs - now);
  }
}

const painter = new JourneyPainter();
onmessage = ({ data }: MessageEvent<JourneyNews>) => painter.take(data);
