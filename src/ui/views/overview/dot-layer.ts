/**
 * The page's side of the moving dots. Each journey is handed to a worker once, which paints it on its own canvas.
 */
import { useIsLate } from '../../state/pace';
import type { Journey, JourneyNews } from '../../../host/journeys';

type Size = Pick<JourneyNews['band'], 'width' | 'zoom'>;

/** More than the radius of any dot. */
const MARGIN = 7;

export class DotLayer {
  private readonly canvas = document.createElement('canvas');
  private worker: Worker | undefined;
  private band: JourneyNews['band'] | undefined;
  private sent = new Set<string>();

  constructor(private readonly parent: HTMLElement) {}

  /** Starts the journeys that are new, and ends those that aren't listed. `make` returns a key's journey. */
  show(keys: ReadonlySet<string>, make: (key: string) => Journey | undefined, size: () => Size) {
    const removed = [...this.sent].filter((key) => !keys.has(key));
    const added = [...keys].flatMap((key) => (this.sent.has(key) ? [] : (make(key) ?? [])));
    const isFresh = removed.length === this.sent.size;
    this.sent = new Set(keys);
    if (added.length > 0) this.fit(added, size(), isFresh);
    if (this.band && added.length + removed.length > 0)
      this.post({ band: this.band, isLate: useIsLate.getState(), removed, added });
  }

  /** The browser composites the whole canvas for every frame, so it covers only the rows that have routes. */
  private fit(added: readonly Journey[], { width, zoom }: Size, isFresh: boolean): void {
    const rows = added.flatMap(({ route }) => route.flatMap(({ y }) => [y - MARGIN, y + MARGIN]));
    if (this.band && !isFresh) rows.push(this.band.top, this.band.top + this.band.height);
    const top = Math.floor(Math.min(...rows));
    this.band = { top, width, zoom, height: Math.ceil(Math.max(...rows)) - top };
    Object.assign(this.canvas.style, { top: `${top}px`, height: `${this.band.height}px` });
  }

  /** A still picture has its dots on the page's own canvas, from which a video can copy them. */
  setShown(isShown: boolean): void {
    if (!isShown) this.canvas.remove();
    else if (this.worker && !this.canvas.isConnected) this.parent.append(this.canvas);
  }

  stop(): void {
    this.worker?.terminate();
    this.canvas.remove();
  }

  private post(news: JourneyNews): void {
    if (this.worker) return this.worker.postMessage(news, []);
    this.worker = new Worker(new URL('../../../../workers/dots.ts', import.meta.url), {
      type: 'module',
    });
    const canvas = this.canvas.transferControlToOffscreen();
    this.worker.postMessage({ ...news, canvas }, [canvas]);
  }
}
