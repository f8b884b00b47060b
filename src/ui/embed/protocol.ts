/** What goes over the port between an embedded cluster and the page around it. */
import type { ClusterEvents, ClusterState, CommandAnswer } from './embed-api';

/** Calls that the frame answers. */
export interface ClusterCalls {
  type(node: string, text: string): void;
  run(node: string, command: string): CommandAnswer;
  waitFor(what: string, seconds?: number): void;
  screen(node: string): string;
  state(): ClusterState;
  pause(): void;
  resume(speed?: number): void;
  play(commands: string): void;
  seek(seconds: number): void;
  reset(): void;
  link(): string;
  /** To go on later where this frame ends. */
  keep(): Kept;
  theme(theme: string): void;
}

/** A run that sleeps, as a link, and where its start state was, in microseconds. */
export interface Kept {
  readonly link: string;
  readonly begun: number;
}

/** From the page to the frame over their port. */
export interface Call {
  readonly id: number;
  readonly name: keyof ClusterCalls;
  readonly words: readonly unknown[];
}
/** And back. */
export type FrameMessage =
  | { readonly id: number; readonly value?: unknown; readonly error?: string }
  | { readonly event: keyof ClusterEvents; readonly detail: unknown };
