/** The page's side of the painter. Each moving sprite is handed to its worker once. */
import { zoomOf } from '../../kit/zoom.ts';
import { useIsLate } from '../../state/pace.ts';
import type { Moment } from './moment.ts';
import type { PainterNews, Setting } from './painter.ts';
import { COLORS, RADIUS, type Sprite } from './sprites.ts';

/** A layer's own setting. Sprites that are under way start again when it gets another identity. */
export type Frame = Omit<Setting, 'colors' | 'zoom'>;

export class SpriteLayer {
  private readonly parent: HTMLElement;
  private readonly canvas = document.createElement('canvas');
  private worker: Worker | undefined;
  private band: PainterNews['band'] | undefined;
  private sent = new Set<string>();
  private style: Pick<Setting, 'colors' | 'zoom'> | undefined;
  private last: { readonly frame: Frame; readonly moment: Moment } | undefined;

  constructor(parent: HTMLElement) {
    this.parent = parent;
  }

  /** Starts the sprites that are new, and ends those that aren't listed. */
  show(sprites: readonly Sprite[], frame: Frame, moment: Moment): void {
    const { last, sent } = this;
    const isSame =
      last?.frame === frame && last.moment.speed === moment.speed && last.moment.now <= moment.now;
    if (last?.frame.width !== frame.width) this.style = undefined;
    this.last = { frame, moment };
    this.sent = new Set(sprites.map(({ key }) => key));
    const removed = [...sent].filter((key) => !isSame || !this.sent.has(key));
    const added = sprites.filter(({ key }) => !isSame || !sent.has(key));
    if (added.length > 0) this.fit(added, frame, removed.length === sent.size);
    // A video can't copy a worker's canvas, and an empty one still costs the browser a layer.
    if (sprites.length === 0) this.canvas.remove();
    else if (!this.canvas.isConnected) this.parent.prepend(this.canvas);
    if (!this.band || added.length + removed.length === 0) return;
    const passedMs = moment.atMs === undefined ? 0 : performance.now() - moment.atMs;
    const inMs = (at: number) => (at - moment.now) / moment.speed / 1000 - passedMs;
    this.post({
      ...frame,
      // Reading the style takes a layout, so it is read again only for another size.
      ...(this.style ??= styleOf(this.parent)),
      band: this.band,
      isLate: useIsLate.getState(),
      removed,
      added: added.map((one) => ({ ...one, from: inMs(one.from), to: inMs(one.to) })),
    });
  }

  stop(): void {
    this.worker?.terminate();
    this.canvas.remove();
  }

  /** The browser composites the whole canvas for every frame, so it covers only the rows that have routes. */
  private fit(added: readonly Sprite[], { view, unit }: Frame, isFresh: boolean): void {
    const [, offset, scale] = view;
    const margin = (RADIUS + 1) * unit;
    const ys = added.flatMap(({ route }) => route.map(({ y }) => y));
    const least = ys.reduce((a, b) => Math.min(a, b)) - margin;
    const most = ys.reduce((a, b) => Math.max(a, b)) + margin;
    const rows = [least, most].map((y) => y * scale + offset);
    if (this.band && !isFresh) rows.push(this.band.top, this.band.top + this.band.height);
    const top = Math.floor(Math.min(...rows));
    const height = Math.ceil(Math.max(...rows)) - top;
    if (this.band?.top === top && this.band.height === height) return;
    this.band = { top, height };
    Object.assign(this.canvas.style, { top: `${top}px`, height: `${height}px` });
  }

  private post(news: PainterNews): void {
    if (this.worker) return this.worker.postMessage(news, []);
    this.worker = new Worker(new URL('./painter.ts', import.meta.url), {
      type: 'module',
    });
    const canvas = this.canvas.transferControlToOffscreen();
    this.worker.postMessage({ ...news, canvas }, [canvas]);
  }
}

function styleOf(element: Element) {
  const style = getComputedStyle(element);
  const colors = COLORS.map((name) => [name, style.getPropertyValue(`--${name}`)]);
  const zoom = (devicePixelRatio || 1) * zoomOf(element);
  return { colors: Object.fromEntries(colors) as Setting['colors'], zoom };
}
