/**
 * A node's bounded log of the short files that its containers wrote, for message diagrams. The simulation never
 * reads it, so it can't affect a run.
 */
export interface ShortWrite {
  readonly at: number;
  /** The container's ID. */
  readonly container: string;
  /** The path in the container. */
  readonly path: string;
  /** The whole file after the write. */
  readonly text: string;
}

/** The size of the longest file that is logged. */
export const SHORT_FILE_BYTES = 32;
const MAX_WRITES = 100;

export class ShortWrites {
  readonly entries: ShortWrite[] = [];

  /** A program that keeps writing the same text doesn't push out the other entries. */
  add(write: ShortWrite): void {
    const last = this.entries.findLast(({ path }) => path === write.path);
    if (last?.text === write.text && last.container === write.container) return;
    if (this.entries.push(Object.freeze(write)) > MAX_WRITES) this.entries.shift();
  }
}
