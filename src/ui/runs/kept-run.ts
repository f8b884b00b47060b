/**
 * A run as the browser keeps it. The inputs lie beside it in pieces, as they came; their form is that of a saved
 * run (sim/loop/saved-run.ts), so they open in every later release as links do.
 */
import type { RunPart, Speed } from '../../host';

type SavedInput = RunPart['run']['inputs'][number];

/** All of a saved run but its inputs. */
export type RunHead = Omit<RunPart['run'], 'inputs'>;

export interface KeptRun {
  readonly id: string;
  /** '' until somebody gives it one: then its first command stands for it. */
  readonly name: string;
  /** Unix time in milliseconds, as is `touched`. */
  readonly made: number;
  readonly touched: number;
  /** The page that writes it. Who opens a run elsewhere becomes its owner, and the other page goes on with a copy. */
  readonly owner: string;
  readonly head: RunHead;
  /** Where the cluster stood: before `head.until` after a travel in time. */
  readonly at: number;
  readonly speed: Speed;
  readonly paused: boolean;
  readonly inputs: number;
  /** How many pieces were written; the shelf counts them. */
  readonly pieces?: number;
  /** Of the large contents that its inputs brought. */
  readonly contents: readonly string[];
  /** Letters and bytes, about. */
  readonly size: number;
  /** First line that changed something, and how many lines were typed. */
  readonly title: string;
  readonly lines: number;
  readonly picture: RunPicture;
  /** What the page showed, as `view.ts` writes it. */
  readonly view: unknown;
}

/** The machines, small enough to be drawn in a list. */
export type RunPicture = readonly {
  readonly name: string;
  readonly state: 'off' | 'alone' | 'worker' | 'manager' | 'leader';
  /** Running containers. */
  readonly containers: number;
}[];

/** A line that was typed, by the number of its input. */
export type TypedLine = readonly [number, string];

/** What is added to a run: inputs from the `from`th on, and lines. Later ones that were there are dropped. */
export interface RunPiece {
  readonly from: number;
  readonly inputs: readonly SavedInput[];
  readonly lines: readonly TypedLine[];
}
