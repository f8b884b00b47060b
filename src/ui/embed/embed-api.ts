/**
 * `embed.d.ts`: the scripting API of `<drydock-cluster>`. This file is shipped as is, so it contains only
 * types and has no imports.
 */

/** A node and its role in the swarm. */
export interface ClusterNode {
  readonly name: string;
  readonly isOn: boolean;
  /** `none` means that the node is not in a swarm. */
  readonly role: 'leader' | 'manager' | 'worker' | 'none';
}

export interface ClusterService {
  readonly name: string;
  readonly image: string;
  /** The number of running tasks. `wanted` is the desired number. */
  readonly running: number;
  readonly wanted: number;
}

export interface ClusterState {
  /** Virtual time since the cluster started. */
  readonly seconds: number;
  readonly isPaused: boolean;
  readonly leader: string | undefined;
  readonly nodes: readonly ClusterNode[];
  readonly services: readonly ClusterService[];
}

export interface CommandAnswer {
  /** Null if the command didn't finish within two minutes of virtual time. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The element's events, with the type of each `detail`. */
export interface ClusterEvents {
  /** The initial state is ready. */
  readonly ready: ClusterState;
  /** The reader or a script entered a command. */
  readonly command: { readonly node: string; readonly text: string };
  /** The leader changed, or there is none. */
  readonly leader: { readonly node: string | undefined };
  /** A node or a service changed. */
  readonly change: ClusterState;
  /**
   * The reader pressed a key in a terminal, changed the cluster, or started over. `seconds` is just before
   * that.
   */
  readonly interact: { readonly kind: 'key' | 'change' | 'reset'; readonly seconds: number };
  /** An attribute is invalid, or a line of `commands` failed. */
  readonly problem: { readonly attribute: string; readonly text: string };
  /** With the `turns` attribute: a key for next (1) or back (-1) was pressed inside the element. */
  readonly turn: { readonly by: 1 | -1 };
}

type Listener<Name extends keyof ClusterEvents> = (
  this: DrydockCluster,
  event: CustomEvent<ClusterEvents[Name]>,
) => void;

export interface DrydockCluster extends HTMLElement {
  /** Types into a node's terminal. `\n` is Return. */
  type(node: string, text: string): Promise<void>;
  /** Runs a command on a node without showing it. */
  run(node: string, command: string): Promise<CommandAnswer>;
  /**
   * Waits until a lab check passes ("service web has 3 running tasks"), or until a terminal has printed the text
   * since a script last typed there. Rejects after `seconds` of virtual time, if given.
   */
  waitFor(what: string, seconds?: number): Promise<void>;
  /** The text currently visible in a node's terminal. */
  screen(node: string): Promise<string>;
  state(): Promise<ClusterState>;
  /** Pauses the cluster until `resume`. */
  pause(): Promise<void>;
  /** Resumes, optionally at a new `speed`: 10 is ten times as fast, and Infinity is as fast as possible. */
  resume(speed?: number): Promise<void>;
  /**
   * Types commands at the current speed. The syntax is that of the `commands` attribute. Rejects at the first line
   * that fails without the mark `fails`, and when `seek` or `reset` cancels it.
   */
  play(commands: string): Promise<void>;
  /** Seeks backward or forward to that second of virtual time. */
  seek(seconds: number): Promise<void>;
  /** Returns to the initial state. */
  reset(): Promise<void>;
  /** The run so far as a link, for the full Drydock page or the `run` attribute. */
  link(): Promise<string>;

  addEventListener<Name extends keyof ClusterEvents>(
    name: Name,
    listener: Listener<Name>,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...words: Parameters<HTMLElement['addEventListener']>): void;
}

declare global {
  interface HTMLElementTagNameMap {
    'drydock-cluster': DrydockCluster;
  }
}
