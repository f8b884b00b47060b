/**
 * Flow control for updates: a filter on a cluster's messages that sends the page nothing to draw until it has
 * drawn the last update. The page finds its events by comparing consecutive updates, so none is dropped. Those
 * that were made in the meantime go out together, and the page draws only the result.
 */
import type { FromCluster } from '../protocol/messages.ts';

/** About three seconds of updates. The page reads them in one go, so this also limits its longest task. */
export const MAX_HELD_UPDATES = 30;

/** Messages about the run's time, which must not overtake the updates before them. */
const IN_ORDER: ReadonlySet<FromCluster['kind']> = new Set([
  'rewound',
  'arrived',
  'way-left',
  'strayed',
  'failure',
]);

export class UpdateGate {
  private readonly send: (batch: readonly FromCluster[]) => void;
  /** False for a receiver that draws nothing, and gets every message at once. */
  isOn = false;
  private isDrawing = false;
  private readonly held: FromCluster[] = [];

  constructor(send: (batch: readonly FromCluster[]) => void) {
    this.send = send;
  }

  /** Whether the page has stopped drawing. The cluster then makes no more updates. */
  get isFull(): boolean {
    return this.held.length >= MAX_HELD_UPDATES;
  }

  pass(batch: readonly FromCluster[]): void {
    if (!this.isOn) return this.send(batch);
    const passed: FromCluster[] = [];
    for (const message of batch) {
      if (IN_ORDER.has(message.kind)) passed.push(...this.held.splice(0));
      (message.kind === 'update' ? this.held : passed).push(message);
    }
    if (!this.isDrawing && this.held.length > 0) {
      this.isDrawing = true;
      passed.push(...this.held.splice(0), { kind: 'draw' });
    }
    if (passed.length > 0) this.send(passed);
  }

  /** Takes the page's answer to `draw`. */
  drawn(): void {
    this.isDrawing = false;
    if (this.held.length > 0) this.pass([]);
  }
}
