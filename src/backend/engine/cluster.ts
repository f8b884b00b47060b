/**
 * A cluster of real engines as the page's door uses it: a room that was made for a member, or a swarm that was
 * there before and is only looked at.
 */
import type { Duplex } from 'node:stream';
import type { IPty } from '@lydell/node-pty';
import type { NodeScreen } from '../../api';
import type { LinkState, NodeState, Refusals } from '../../host';
import type { CommandAnswer, CommandOptions } from '../cluster/command';
import type { PageProxy } from '../cluster/page-proxy';

export interface RealMachine {
  readonly power: 'on' | 'off';
  /** Unix socket at which the backend reaches its Engine API. */
  readonly socket: string;
  /** `variable` stands in the environment of what runs there. */
  openTerminal(cols: number, rows: number, variable?: string): IPty;
  /** Runs a program in it, as its root; nobody enters a machine that is only looked at. */
  execute?(command: readonly string[], options?: CommandOptions): Promise<CommandAnswer>;
  /** The command that does so. */
  inside?(command: readonly string[]): readonly string[];
}

/** All packets so far from one machine to another. */
export interface Talk {
  readonly from: string;
  readonly to: string;
  /** 2377: managers and their workers; 7946: gossip; 4789: overlay networks (vxlan). */
  readonly port: 2377 | 7946 | 4789;
  readonly packets: number;
  /** Both ends are managers. */
  readonly ofManagers: boolean;
}

/** What a machine's kernel remembers of connections (`/proc/net/nf_conntrack`). */
export interface ConnectionTables {
  readonly own: string;
  /** In the sandbox of the ingress network, which published ports lead to. */
  readonly ingress: string;
}

export interface RealCluster {
  /** Counts changes of what the page would see. */
  readonly version: number;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  screens(): NodeScreen[];
  machine(name: string): RealMachine | undefined;
  /** Where programs in its terminals reach the page. */
  readonly pageProxy?: PageProxy;
  /** A connection to a port of one of its machines. */
  dial(name: string, port: number): Duplex;
  /** What its machines have said to each other so far, where that can be counted. */
  packets?(): Promise<readonly Talk[]>;
  /** By the machines' names. */
  connections?(): Promise<ReadonlyMap<string, ConnectionTables>>;
  add(): Promise<string>;
  remove(name: string): Promise<void>;
  /** What of chaos does not work here, and why. */
  readonly refuses: Refusals;
  /** One line of chaos; answered once it has been carried out. */
  break(line: string): Promise<{ readonly text: string; readonly exitCode: number }>;
}
