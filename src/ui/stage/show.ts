/** What a presenter's remote steps through on the main page's stage: a ready-made failure, a lab, a shared moment. */

/** A line of a caption. */
export type CaptionLine = {
  /** Virtual time from which on it is shown; from the start if there is none. */
  readonly at?: number;
} & (
  | { readonly kind: 'said' | 'markdown' | 'answer' | 'until'; readonly text: string }
  /** `node` is '' for what is done to the room. */
  | { readonly kind: 'typed'; readonly node: string; readonly text: string }
  | {
      readonly kind: 'choices';
      readonly choices: readonly string[];
      readonly right: readonly number[];
    }
);

export interface ShowMoment {
  /** Of the part of the show that it belongs to. */
  readonly heading?: string;
  readonly lines: readonly CaptionLine[];
}

/** Virtual microseconds. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** What the presenter has pressed since a moment began. */
export interface Cue {
  /** The next one is wanted: this one ends as fast as it can. */
  readonly isHurried: () => boolean;
  /** An earlier one is wanted, or another show. */
  readonly isDropped: () => boolean;
}

export interface Show {
  readonly title: string;
  /** Stands below the title, before the first moment. */
  readonly about: string;
  readonly moments: readonly ShowMoment[];
  /** From the end of the moment before it to its own end. */
  play(moment: number, cue: Cue): Promise<void>;
  /** Takes the cluster to where it was before that moment. */
  undo(moment: number): Promise<void>;
  /** Of a moment that has begun. */
  spanOf(moment: number): Span | undefined;
}
