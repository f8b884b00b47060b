/** The messages between an embedded cluster and its host page. */
import type { ClusterEvents, ClusterState, CommandAnswer, DrydockCluster } from './embed-api.ts';

/** The calls that the iframe handles. */
export interface ClusterCalls {
  type(node: string, text: string): void;
  run(node: string, command: string): CommandAnswer;
  waitFor(what: string, seconds?: number): void;
  screen(node: string): string;
  state(): ClusterState;
  pause(): void;
  resume(speed?: number): void;
  play(commands: string): void;
  playOn(commands: string, format: number): readonly string[];
  seek(seconds: number): void;
  reset(): void;
  link(): string;
  /** Saves the run so that a later iframe can resume it. */
  keep(): Kept;
  theme(theme: string): void;
  lang(option: string): void;
}

/** A suspended run: its link, and the time of its initial state in microseconds. */
export interface Kept {
  readonly link: string;
  readonly begun: number;
}

/** A message from the host page to the iframe. */
export interface Call {
  readonly id: number;
  readonly name: keyof ClusterCalls;
  readonly words: readonly unknown[];
}
/** A message from the iframe to the host page. */
export type FrameMessage =
  | { readonly id: number; readonly value?: unknown; readonly error?: string }
  | { readonly event: keyof ClusterEvents; readonly detail: unknown };

/** The element as Drydock's own pages know it. */
export interface ClusterElement extends DrydockCluster {
  /** Unloads a cluster that is still starting, and rejects its calls. Returns whether it did. */
  cancelStart(): boolean;
  /** Plays a moment of a talk in an earlier format. Goes on after a failed command, and returns the messages. */
  playOn(commands: string, format: number): Promise<readonly string[]>;
}

/** A `problem` event as Drydock's own pages know it. A note is about a talk in an earlier format. */
export type Problem = ClusterEvents['problem'] & { readonly isNote?: true };
