/** Puzzles, moves and positions. All but `State` are plain data, so they can be sent to a worker. */
import type { MemberUpdate, MessageContent } from '../../../api/index.ts';

export type RaftRule =
  | 'majority'
  | 'log-check'
  | 'one-vote'
  | 'leader-term'
  | 'saved-log'
  | 'saved-vote'
  | 'vote-term'
  | 'own-term';
export type Defense = 'indirect' | 'tcp' | 'suspicion' | 'incarnation' | 'lifeguard';

export type Goal =
  | 'candidate'
  | 'leader'
  | 'written'
  | 'committed'
  | 'known-to-all'
  | 'lost-write'
  | 'new-leader'
  | 'two-leaders'
  | 'unanswered'
  | 'false-death'
  | 'held'
  | 'detected'
  | 'revived';

interface Level<Name> {
  readonly name: Name;
  /** The checklist. Its last item wins the game, whether or not the others were reached. */
  readonly goals: readonly Goal[];
  /** The moves that lead to the starting position. */
  readonly given: string;
  /** One of the shortest solutions. Empty if there is no goal. */
  readonly solution: string;
}

export interface RaftPuzzle<Name = string> extends Level<Name> {
  readonly protocol: 'raft';
  readonly off?: RaftRule | undefined;
}

export interface GossipPuzzle<Name = string> extends Level<Name> {
  readonly protocol: 'gossip';
  /** The first defense that is missing. The later ones are missing too. */
  readonly off: Defense;
  readonly nodes: number;
  /** The number of messages that the player may drop. */
  readonly drops: number;
}

export interface PuzzleMessage {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly content: MessageContent;
  /** Whether the message stays in the network while the clock runs. */
  readonly isHeld?: boolean;
}

/** A move belongs to a node, to a message, or to the clock. Its `id` is its text in a link. */
export type Move = { readonly id: string } & (
  | {
      readonly kind: 'timeout' | 'write' | 'heartbeat' | 'restart' | 'crash';
      readonly node: string;
    }
  | { readonly kind: 'deliver' | 'drop' | 'hold'; readonly message: PuzzleMessage }
  | { readonly kind: 'wait' }
);

export interface PuzzleEntry {
  readonly index: number;
  readonly term: number;
  /** Such as "scale web=5". Undefined for the empty entry of a new leader. */
  readonly write: string | undefined;
}

/** Something that `node` did during a move. */
export type PuzzleEvent = { readonly node: string } & (
  | { readonly kind: 'campaigned' | 'elected' | 'deposed'; readonly term: number }
  | { readonly kind: 'voted' | 'voted-again' | 'log-behind' | 'has-leader'; readonly peer: string }
  | { readonly kind: 'vote-taken'; readonly peer: string; readonly votedFor: string }
  | {
      readonly kind: 'old-request' | 'old-vote' | 'old-vote-counted';
      readonly term: number;
      readonly current: number;
    }
  | { readonly kind: 'appended' | 'stored' | 'committed'; readonly entry: PuzzleEntry }
  | { readonly kind: 'no-majority' | 'earlier-term'; readonly entry: PuzzleEntry }
  | { readonly kind: 'kept-entry' | 'lost-entry'; readonly entry: PuzzleEntry }
  | { readonly kind: 'mismatch' | 'learned' | 'kept-committed'; readonly index: number }
  | { readonly kind: 'followed' | 'lost-vote'; readonly peer: string }
  | {
      readonly kind: 'ack' | 'forwarded-ack' | 'stream-ack' | 'no-ack' | 'bare-ack';
      readonly peer: string;
    }
  | {
      readonly kind: MemberUpdate['kind'] | 'unconfirmed' | 'asked' | 'tried-tcp';
      readonly peer: string;
    }
  | { readonly kind: 'refuted'; readonly incarnation: number }
  | {
      readonly kind: 'old-news' | 'old-news-accepted';
      readonly peer: string;
      readonly incarnation: number;
    }
);

export interface RaftPuzzleNode {
  readonly name: string;
  readonly role: 'leader' | 'follower' | 'candidate' | 'pre-candidate';
  readonly term: number;
  readonly votedFor: string | undefined;
  /** Set for a candidate. */
  readonly votes: number | undefined;
  readonly log: readonly (PuzzleEntry & {
    readonly state: 'committed' | 'uncommitted' | 'conflict';
  })[];
}

export interface PuzzleBelief {
  readonly state: MemberUpdate['kind'];
  readonly incarnation: number;
  /** The time until a suspect is declared dead. */
  readonly remainingUs: number | undefined;
}

export interface GossipPuzzleNode {
  readonly name: string;
  readonly truth: 'running' | 'off';
  readonly beliefs: Readonly<Record<string, PuzzleBelief>>;
  readonly probes: string | undefined;
}

export type Position = { readonly messages: readonly PuzzleMessage[] } & (
  | { readonly protocol: 'raft'; readonly nodes: readonly RaftPuzzleNode[] }
  | {
      readonly protocol: 'gossip';
      readonly nodes: readonly GossipPuzzleNode[];
      readonly remainingUs: number;
      readonly dropsLeft: number;
    }
);

/** The reason that a game is over. */
export type Ending =
  | { readonly kind: 'leader'; readonly node: string }
  | { readonly kind: 'known-to-all' | 'out-of-time' | 'out-of-moves' }
  | {
      readonly kind: 'lost-write' | 'lost-entry';
      readonly node: string;
      readonly entry: PuzzleEntry;
    }
  | {
      readonly kind: 'two-leaders';
      readonly node: string;
      readonly peer: string;
      readonly term: number;
    }
  | { readonly kind: 'false-death' | 'revived'; readonly node: string; readonly peer: string };

export interface Step {
  readonly move: Move;
  readonly events: readonly PuzzleEvent[];
  /** The position after the move. */
  readonly position: Position;
  /** In a debrief: the move isn't possible with the rule on. */
  readonly isSkipped?: boolean;
}

export type MoveError =
  | { readonly kind: 'damaged' | 'illegal' | 'after-end'; readonly number: number }
  | { readonly kind: 'too-many'; readonly limit: number };

export interface Game {
  /** The IDs of the moves that were played. After an error, these are the moves before it. */
  readonly moves: readonly string[];
  readonly steps: readonly Step[];
  readonly position: Position;
  /** Empty once the game is over. */
  readonly legal: readonly Move[];
  readonly goals: readonly { readonly goal: Goal; readonly isMet: boolean }[];
  /** A game can end without being won, such as by a violation that isn't the goal. */
  readonly ending: Ending | undefined;
  readonly isWon: boolean;
  readonly error: MoveError | undefined;
}

export type Hint =
  /** `remaining` includes this move. */
  | { readonly kind: 'move'; readonly move: Move; readonly remaining: number }
  | { readonly kind: 'undo'; readonly count: number };

export interface Debrief {
  readonly start: Position;
  /** The player's moves with the rule on. The last one is where the rule saves the cluster. */
  readonly steps: readonly Step[];
  /** That last move as it went with the rule off. */
  readonly without: Step;
}

/** A position with the protocol's hidden state. It is immutable, and never leaves this folder. */
export interface State {
  /** What the last move caused. */
  readonly events: readonly PuzzleEvent[];
  readonly ending: Ending | undefined;
  moves(): Move[];
  /** The moves that a hint considers. */
  promisingMoves(): Move[];
  after(move: Move): State;
  position(): Position;
  /** Equal for two states of one game that have the same future. */
  key(): string;
  /** The facts that a debrief compares between the games with and without the rule. */
  outline(): string;
}
