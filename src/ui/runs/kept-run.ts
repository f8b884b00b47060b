/**
 * A run as stored in the browser. Its inputs are stored separately, in pieces, in the saved-run format
 * (sim/loop/saved-run.ts), so every later release can open them.
 */
import type { RunPart, Speed } from '../../host/index.ts';
import type { ClusterEvent } from '../../model/index.ts';

type SavedInput = RunPart['run']['inputs'][number];

/** A saved run without its inputs. */
export type RunHead = Omit<RunPart['run'], 'inputs'>;

export interface KeptRun {
  readonly id: string;
  /** For a branch that a run has left: the ID of that run, or of its own group. */
  readonly group?: string;
  /** Empty until the user names the run. The list then shows `title`. */
  readonly name: string;
  /** Unix time in milliseconds, as is `touched`. */
  readonly made: number;
  readonly touched: number;
  /**
   * The page that writes it. A page that opens the run becomes its owner, and the previous owner continues with a
   * copy.
   */
  readonly owner: string;
  readonly head: RunHead;
  /** The cluster's time. After a seek it is earlier than `head.until`. */
  readonly at: number;
  readonly speed: Speed;
  readonly paused: boolean;
  readonly inputs: number;
  /** The number of pieces written. The store maintains it. */
  readonly pieces?: number;
  /** Digests of the large contents in its inputs. */
  readonly contents: readonly string[];
  /** Approximate size in bytes. */
  readonly size: number;
  /** The first command that changed something. `lines` is the number of commands. */
  readonly title: string;
  readonly lines: number;
  readonly picture: RunPicture;
  /** See `kept-story.ts`. */
  readonly story?: { readonly release: string; readonly events: readonly ClusterEvent[] };
  /** The page state, as written by `view.ts`. */
  readonly view: unknown;
}

/** A summary of the nodes, for the thumbnail. */
export type RunPicture = readonly {
  readonly name: string;
  readonly state: 'off' | 'alone' | 'worker' | 'manager' | 'leader';
  /** Running containers. */
  readonly containers: number;
}[];

/** A typed command, with the ID of its input. */
export type TypedLine = readonly [number, string];

/**
 * An addition to a run: the inputs from index `from` on, and their commands. It replaces any stored
 * inputs from that index on.
 */
export interface RunPiece {
  readonly from: number;
  readonly inputs: readonly SavedInput[];
  readonly lines: readonly TypedLine[];
}

/** A run and the branches that it has left share a group. */
export const groupOf = ({ id, group }: KeptRun): string => group ?? id;

export function newId(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(9)), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');
}

export function sizeOf(piece: RunPiece): number {
  let bytes = 0;
  const text = JSON.stringify(piece, (_key, value: unknown) => {
    if (!(value instanceof Uint8Array)) return value;
    bytes += value.length;
    return '';
  });
  return text.length + bytes;
}
