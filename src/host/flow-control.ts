/**
 * What terminals have been given and not drawn yet. A cluster whose page is behind waits with its time, so ^C is
 * answered as soon as one frame's output has been drawn. When it waits is no input of the run: the same happens at the
 * same virtual instants. Real terminals wait alone.
 */

/** What a terminal of a machine prints in a frame (linux/kernel/costs.ts has 2 MB/s). */
const FRAME_CHARACTERS = 32_768;

export class FlowControl {
  private readonly characters = new Map<string, number>();

  /** Some terminal has more to draw than it can in a frame. */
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
    // What was given before a travel in time may be drawn after it.
    if (rest > 0) this.characters.set(terminal, rest);
    else this.characters.delete(terminal);
  }

  /** Nobody will say what becomes of it: of one terminal, or of all. */
  forget(terminal?: string): void {
    if (terminal === undefined) this.characters.clear();
    else this.characters.delete(terminal);
  }
}
