/**
 * Terminal flow control: tracks output that was sent to the page but not yet drawn. A simulated cluster
 * pauses while the page is behind on drawing, so ^C takes effect as soon as one frame's output has been
 * drawn. The pauses don't affect the run: the same events happen at the same virtual times. With real
 * engines, only the terminal's output pauses.
 */

/**
 * The number of characters that a node's terminal prints during one animation frame (at 2 MB/s; see
 * linux/kernel/costs.ts).
 */
const FRAME_CHARACTERS = 32_768;

export class FlowControl {
  private readonly characters = new Map<string, number>();

  /** Whether any terminal has more pending output than it can draw in one frame. */
  get isFull(): boolean {
    for (const terminal of this.characters.keys()) if (this.isBehind(terminal)) return true;
    return false;
  }

  isBehind(terminal: string): boolean {
    return (this.characters.get(terminal) ?? 0) >= FRAME_CHARACTERS;
  }

  give(terminal: string, length: number): void {
    this.characters.set(terminal, (this.characters.get(terminal) ?? 0) + length);
  }

  drawn(terminal: string, length: number): void {
    const rest = (this.characters.get(terminal) ?? 0) - length;
    // The count of undrawn characters can go negative: rewinding resets it, but the page may then still
    // report that it drew earlier output.
    if (rest > 0) this.characters.set(terminal, rest);
    else this.characters.delete(terminal);
  }

  /**
   * Resets the count of undrawn characters for one terminal, or for all of them. Used when no acknowledgment
   * will come.
   */
  forget(terminal?: string): void {
    if (terminal === undefined) this.characters.clear();
    else this.characters.delete(terminal);
  }
}
