/**
 * The interface to a cluster of real engines, as the page's connection uses it: either a cluster created for
 * one user, or an existing swarm that is only observed.
 */
import type { Duplex } from 'node:stream';
import type { IPty } from '@lydell/node-pty';
import type {
  ActiveFault,
  HubPull,
  InFlightReport,
  NodeScreen,
  RequestReport,
} from '../../api/index.ts';
import type { LinkState, NodeState, Refusals } from '../../host/index.ts';
import type { ChaosEffect } from '../../sim/loop/index.ts';
import type { CommandAnswer, CommandOptions } from '../cluster/command.ts';
import type { PageProxy } from '../cluster/page-proxy.ts';

export interface RealMachine {
  readonly power: 'on' | 'off';
  /** The Unix socket on which the backend reaches the node's Engine API. */
  readonly socket: string;
  /** Opens a terminal on the node. `variable` is added to the environment of the terminal's programs. */
  openTerminal(cols: number, rows: number, variable?: string): IPty;
  /** Runs a program in the node as root. Not available on a node that is only observed. */
  execute?(command: readonly string[], options?: CommandOptions): Promise<CommandAnswer>;
  /** Returns the host command line that runs `command` inside the node. */
  inside?(command: readonly string[]): readonly string[];
}

/** The total packet count from one node to another. */
export interface Talk {
  readonly from: string;
  readonly to: string;
  /**
   * The port: 2377 for cluster management, 7946 for gossip, or 4789 for overlay network traffic (VXLAN).
   */
  readonly port: 2377 | 7946 | 4789;
  readonly packets: number;
  /** True if both the sender and the receiver are managers. */
  readonly ofManagers: boolean;
}

/** A node's kernel connection tracking tables (`/proc/net/nf_conntrack`). */
export interface ConnectionTables {
  readonly own: string;
  /**
   * The connection table of the ingress network's namespace, which receives the traffic for published ports.
   */
  readonly ingress: string;
}

export type ChaosAnswer = Pick<ChaosEffect, 'text' | 'exitCode' | 'isChange' | 'targets'>;

export interface RealCluster {
  /** Incremented whenever the state that the page shows changes. */
  readonly version: number;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  readonly faults?: readonly ActiveFault[];
  screens(): NodeScreen[];
  machine(name: string): RealMachine | undefined;
  /**
   * The listener through which the `chaos` and `edit` commands in the cluster's terminals reach the web page
   * that shows those terminals.
   */
  readonly pageProxy?: PageProxy;
  /** The cluster's Docker Hub. An attached swarm has none. */
  readonly hub?: { readonly pulls: readonly HubPull[] };
  /** Connects to a port on one of the cluster's nodes. */
  dial(name: string, port: number): Duplex;
  /** Packet counts between the cluster's nodes so far, if they can be counted. */
  packets?(): Promise<readonly Talk[]>;
  /** Connection tracking tables, by node name. */
  connections?(): Promise<ReadonlyMap<string, ConnectionTables>>;
  /** The results of `chaos traffic`. Times are microseconds since the Unix epoch. */
  requests?(): RequestReport | undefined;
  /** Its requests that wait now, with times relative to `origin` (microseconds since the Unix epoch). */
  inFlight?(origin: number): InFlightReport | undefined;
  add(): Promise<string>;
  remove(name: string): Promise<void>;
  /** Records that someone may have changed a node. */
  noteUse?(): void;
  /** Whether the nodes have been used, or are fewer than a lab needs. */
  needsReset?(nodes: number): boolean;
  /** Replaces all nodes with new ones. An attached swarm can't be reset. */
  reset?(nodes: number): Promise<void>;
  /** The `chaos` subcommands that don't work on this cluster, with the reasons. */
  readonly refuses: Refusals;
  /** Runs one chaos command. Resolves once it has been applied. */
  break(line: string): Promise<ChaosAnswer>;
}
