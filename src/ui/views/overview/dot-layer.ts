/**
 * The elements of the dots. Each journey is handed to the browser once, as an animation of `transform` and `opacity`,
 * which it plays without the page's thread.
 */
import type { Dot } from './dots';
import type { Point } from './layout';
import { pointAlong, stopsOf, type Route } from './routes';

/** An animation that ends by itself costs the page's thread several frames, so it outlasts its dot and is canceled. */
const TAIL_MS = 400;
/** Each dot is a layer that the browser has to composite. */
const MAX_DOTS = 200;

export interface Moment {
  /** Virtual time. */
  readonly now: number;
  /** Virtual microseconds per millisecond. At 0, the dots stand still. */
  readonly rate: number;
  /** A dot's route, in the layer's pixels. */
  readonly routeOf: (dot: Dot) => Route | undefined;
}

interface Shown {
  readonly dot: Dot;
  readonly route: Route;
  readonly element: HTMLElement;
  readonly animation: Animation | undefined;
}

const translate = ({ x, y }: Point) => `translate(${x}px, ${y}px)`;
const progressOf = ({ from, to }: Dot, now: number) => (now - from) / (to - from);

export class DotLayer {
  private readonly shown = new Map<string, Shown>();
  /** Elements are reused, because adding one takes a layout. */
  private readonly spare: HTMLElement[] = [];

  constructor(private readonly parent: HTMLElement) {}

  /** Starts the dots that aren't under way yet, and removes those that aren't listed. */
  show(dots: readonly Dot[], moment: Moment): void {
    const keys = new Set(dots.map(({ key }) => key));
    for (const key of this.shown.keys()) if (!keys.has(key)) this.remove(key);
    // The more messages there are, the fainter each one is.
    const faint = Math.max(0.3, 0.85 - dots.filter(({ flight }) => flight).length / 100);
    for (const dot of dots) {
      const route = !this.shown.has(dot.key) && this.shown.size < MAX_DOTS && moment.routeOf(dot);
      if (route) this.add(dot, route, dot.flight ? faint : 1, moment);
    }
  }

  clear(): void {
    for (const key of this.shown.keys()) this.remove(key);
  }

  /** The dots under way, with their places. */
  at(now: number) {
    return [...this.shown.values()].flatMap(({ dot, route }) => {
      const progress = progressOf(dot, now);
      return progress < 0 || progress >= 1 ? [] : { dot, at: pointAlong(route, progress) };
    });
  }

  private add(dot: Dot, route: Route, opacity: number, { now, rate }: Moment): void {
    const element = this.spare.pop() ?? this.parent.appendChild(document.createElement('i'));
    if (element.dataset['dot'] !== dot.look) element.dataset['dot'] = dot.look;
    const styleAt = (point: Point, progress: number) => ({
      transform: translate(point),
      opacity: dot.isLost ? opacity * (1 - progress) : opacity,
    });
    if (rate === 0) {
      const progress = progressOf(dot, now);
      Object.assign(element.style, styleAt(pointAlong(route, progress), progress));
      this.shown.set(dot.key, { dot, route, element, animation: undefined });
      return;
    }
    // An animation that has a delay wakes the page's thread when it starts, so the wait is part of the keyframes.
    const [start, end] = [Math.min(now, dot.from), dot.to + TAIL_MS * rate];
    const frames = stopsOf(route).map(({ point, fraction }) => ({
      ...styleAt(point, fraction),
      offset: Math.min(1, (dot.from - start + fraction * (dot.to - dot.from)) / (end - start)),
    }));
    const [before, after] = [frames[0]!, frames.at(-1)!].map((end) => ({ ...end, opacity: 0 }));
    const animation = element.animate(
      [{ ...before, offset: 0 }, before!, ...frames, after!, { ...after, offset: 1 }],
      (end - start) / rate,
    );
    animation.startTime = performance.now() + (start - now) / rate;
    this.shown.set(dot.key, { dot, route, element, animation });
  }

  private remove(key: string): void {
    const { element, animation } = this.shown.get(key)!;
    if (animation) animation.cancel();
    else element.style.opacity = '';
    this.shown.delete(key);
    this.spare.push(element);
  }
}
