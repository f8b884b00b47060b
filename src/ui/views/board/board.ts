/**
 * The input of the Raft and gossip drawings. They read no store, so a cluster, a copy or a puzzle can feed them.
 */
import type { ReactNode } from 'react';

export interface BoardAction {
  /** A verb, such as "Drop". */
  readonly label: string;
  /** The command that the action runs, if there is one. */
  readonly command?: string;
  readonly isHinted?: boolean | undefined;
  readonly run: () => void;
}

/** What a click on an object shows. */
export interface BoardCard {
  readonly title: string;
  readonly detail: string;
  readonly actions: readonly BoardAction[];
  /** Keeps what is below the object in view. */
  readonly isAbove?: boolean;
}

export interface BoardMessage {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** What the message asks, in a few words: "Vote for me". Without a label, only its arrow is drawn. */
  readonly label: string;
  /** The same in whole sentences. A click shows it, with the actions. */
  readonly detail: string;
  readonly fate: 'waiting' | 'lost' | 'delivered';
  readonly actions: readonly BoardAction[];
}

export interface BoardNode {
  readonly name: string;
  /** What the node is waiting for, longest form first. */
  readonly notes?: readonly string[] | undefined;
  /** `elapsed` runs from 0 to 1. */
  readonly timer?:
    | { readonly elapsed: number; readonly fire?: BoardAction | undefined }
    | undefined;
  /** Drawn as buttons beside the node. */
  readonly actions?: readonly BoardAction[] | undefined;
  /** Offered after a click on the node. */
  readonly menu?: (() => readonly BoardAction[]) | undefined;
  /** Whether the notes report a fault. */
  readonly isTroubled?: boolean | undefined;
}

export interface BoardEntry {
  readonly index: number;
  readonly term: number;
  /** The change that the entry holds, longest form first. */
  readonly names: readonly string[];
  readonly state: 'committed' | 'uncommitted' | 'conflict';
  /** Whether a client asked for the change. Such entries stay in view when a log is too long. */
  readonly isWrite: boolean;
  readonly open?: (() => void) | undefined;
}

export interface RaftNode extends BoardNode {
  readonly role:
    | 'leader'
    | 'follower'
    | 'candidate'
    | 'pre-candidate'
    | 'off'
    | 'frozen'
    | 'stopped'
    | 'deleted'
    | 'left'
    | 'worker';
  /** 0 leaves the term out. */
  readonly term: number;
  readonly log: readonly BoardEntry[];
  /** Leaves the node out of the table of logs. */
  readonly isLogUnknown?: boolean | undefined;
  /** The votes that a candidate has. */
  readonly votes?: number | undefined;
}

export type Belief = 'alive' | 'suspect' | 'dead' | 'left' | 'unknown';

export interface GossipNode extends BoardNode {
  readonly truth: 'running' | 'off' | 'frozen' | 'stopped' | 'deleted';
  /** What this node believes about the others, by name. */
  readonly beliefs: Readonly<Record<string, { readonly state: Belief; readonly detail?: string }>>;
  /** The node whose answer this node is waiting for. */
  readonly probes?: string | undefined;
}

/** The nodes on one side of a network partition. */
export interface BoardSide {
  readonly names: readonly string[];
  /** Longest form first. */
  readonly headings?: readonly string[] | undefined;
  readonly isWorking?: boolean | undefined;
  /** Set if the side before it is another swarm, so that no wall is between them. */
  readonly isApart?: boolean | undefined;
}

export interface BoardLink {
  readonly from: string;
  readonly to: string;
  /** `troubled` has a fault other than a cut. `one-way` carries messages only from `from` to `to`. */
  readonly state: 'working' | 'slow' | 'troubled' | 'cut' | 'one-way';
  /** The name by which a demo highlights it. */
  readonly object?: string | undefined;
}

/** A label on the line between two nodes. Without room for its text, it is drawn as an icon. */
export interface BoardMark {
  readonly ends: readonly [string, string];
  readonly text: string;
  readonly draw: (hasText: boolean) => ReactNode;
}

export interface Board<Node extends BoardNode> {
  /** One sentence about the present moment. */
  readonly caption?: string | undefined;
  readonly nodes: readonly Node[];
  readonly messages: readonly BoardMessage[];
  /** By default, all nodes are on one side. */
  readonly sides?: readonly BoardSide[] | undefined;
  readonly links?: readonly BoardLink[] | undefined;
  readonly marks?: readonly BoardMark[] | undefined;
  /** Frames are late, so changes appear in place. */
  readonly isLate?: boolean | undefined;
  /** Leaves out the logs or beliefs. */
  readonly hidesTable?: boolean | undefined;
  /** The highlighted objects, as `KIND:NAME`. */
  readonly lit?: readonly string[] | undefined;
  /** For a slide or a thumbnail: a fixed size in em, scaled to fit, with few words and nothing to click. */
  readonly still?: { readonly width: number; readonly height: number } | undefined;
}
