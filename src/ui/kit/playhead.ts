/**
 * The position in a presentation. The cluster and the caption follow from it, however the speaker got there. Moves
 * are carried out one at a time, however fast keys are pressed.
 */

/** The presenter's keys since a moment began. */
export interface Cue {
  /** The presenter wants to be further on, so this moment should finish quickly. */
  readonly isHurried: () => boolean;
  /** The presenter has left this moment, so it should stop. */
  readonly isDropped: () => boolean;
}

export interface Track {
  /** Plays from the previous position to this one. */
  play(position: number, cue: Cue): Promise<void>;
  /** Returns the cluster to a position that it has reached before. */
  restore(position: number): Promise<void>;
  /** Called when `at` or `isOffScript` has changed. */
  changed(): void;
  failed(error: Error): void;
}

export class Playhead {
  private readonly track: Track;
  public at: number;
  /** The position that the keys have asked for. `at` follows it. */
  wanted: number;
  /** The speaker has changed the cluster, so the script's caption may be false. */
  isOffScript = false;
  /** The moment that leads to `at` was dropped before its end. */
  private isCut = false;
  private isPlaying = false;
  /** The speaker didn't step to `wanted`, so its moment isn't worth watching. */
  private isJump = false;
  /** The cluster must return to the script, even if the position stays the same. */
  private mustReturn = false;
  /** The speaker's own actions, which wait for `wanted`. */
  private actions: (() => Promise<void>)[] = [];
  private following: Promise<void> | undefined;

  constructor(track: Track, at: number) {
    this.track = track;
    this.at = at;
    this.wanted = at;
  }

  goTo(position: number, isJump = false): void {
    if (position < this.at) this.drop();
    this.isJump = isJump || (position === this.wanted && position >= this.at && this.isPlaying);
    this.wanted = position;
    this.mustReturn = this.isCut || this.isOffScript;
    // A move undoes them anyway.
    this.actions = [];
    this.follow();
  }

  /** Plays the moment that leads to the position again. */
  replay(): void {
    if (this.wanted !== this.at) return;
    this.isCut = true;
    this.isJump = false;
    this.mustReturn = true;
    this.actions = [];
    this.follow();
  }

  /** Returns the cluster to the position, even if it seems to be there. */
  restore(): void {
    this.mustReturn = true;
    this.follow();
  }

  /** Leaves the script, once the moves so far are done. The moment that is playing stops. */
  improvise(action: () => Promise<void>): void {
    this.actions.push(action);
    if (this.wanted === this.at) this.drop();
    this.follow();
  }

  /** Stops playback, and leaves the cluster as it is. */
  halt(): Promise<void> {
    this.drop();
    this.wanted = this.at;
    this.mustReturn = false;
    this.actions = [];
    return this.settled();
  }

  /** Resolves when nothing is left to do. */
  async settled(): Promise<void> {
    while (this.following) await this.following;
  }

  private drop(): void {
    this.isCut ||= this.isPlaying;
  }

  private follow(): void {
    const isDone = this.wanted === this.at && !this.mustReturn && this.actions.length === 0;
    if (this.following || isDone) return;
    this.following = Promise.resolve()
      .then(() => this.step())
      .catch((error: Error) => {
        void this.halt();
        this.track.failed(error);
      })
      .finally(() => {
        this.following = undefined;
        this.follow();
      });
  }

  private async step(): Promise<void> {
    const { at, wanted, isCut, mustReturn } = this;
    if (wanted < at || mustReturn) {
      const isRedone = wanted >= at && isCut;
      this.mustReturn = this.isCut = false;
      this.moveTo(Math.min(at, wanted));
      await (isRedone ? this.play(at - 1) : this.track.restore(this.at));
    } else if (wanted > at) {
      this.moveTo(at + 1);
      await this.play();
    } else if (this.actions.length > 0) {
      this.moveTo(at, true);
      await this.actions.shift()?.();
    }
  }

  private moveTo(position: number, isOffScript = false): void {
    this.at = position;
    this.isOffScript = isOffScript;
    this.track.changed();
  }

  private async play(from?: number): Promise<void> {
    this.isPlaying = true;
    try {
      if (from !== undefined) await this.track.restore(from);
      if (this.isCut && from !== undefined) return;
      await this.track.play(this.at, {
        isHurried: () => this.wanted > this.at || this.isJump || this.actions.length > 0,
        isDropped: () => this.isCut,
      });
    } finally {
      this.isPlaying = false;
    }
  }
}
