/** Types for a show, which a presenter steps through on the stage: a failure demo, a lab or a shared moment. */
import type { DemoBeat } from '../../api/index.ts';
import type { Beat, Demo } from '../../host/index.ts';
import type { Cue } from '../kit/playhead.ts';
import type { BeatLook } from '../state/run/moment.ts';

/** A line of a caption. */
export type CaptionLine = {
  /** The virtual time at which it appears. By default it is shown from the start. */
  readonly at?: number;
} & (
  | { readonly kind: 'said' | 'markdown' | 'answer' | 'until'; readonly text: string }
  /** `node` is '' for `chaos` commands. */
  | { readonly kind: 'typed'; readonly node: string; readonly text: string }
  | {
      readonly kind: 'choices';
      readonly choices: readonly string[];
      readonly right: readonly number[];
    }
);

export interface ShowMoment {
  /** The heading of the section that it belongs to. */
  readonly heading?: string;
  readonly lines: readonly CaptionLine[];
  /** In a failure demo: the beat as it was written, and as it was played. */
  readonly beat?: Beat & DemoBeat;
  /** In a failure demo, and in a moment that was shared from one: the picture. */
  readonly look?: BeatLook & Span;
}

/** Virtual microseconds. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Show {
  readonly title: string;
  /** Shown below the title, before the first moment. */
  readonly about: string;
  readonly demo?: Demo;
  readonly moments: readonly ShowMoment[];
  /** Plays from the end of the previous moment to the end of this one. */
  play(moment: number, cue: Cue): Promise<void>;
  /** Takes the cluster to where it was before that moment. */
  undo(moment: number): Promise<void>;
  /** The time span of a moment that has started. */
  spanOf(moment: number): Span | undefined;
  /** Set if the whole run is known in advance, so that the presenter's own input departs from it. */
  readonly script?: {
    /** Reports such input, until the returned function is called. */
    watch(onOwnInput: () => void): () => void;
    /** Lets the cluster run on without the script. */
    abandon(): Promise<void>;
  };
}
