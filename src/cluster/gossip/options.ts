/** The interface between NetworkDB and the node that runs it. */
import type { Mask, Runtime } from '../../lib/base/index.ts';
import type { Baseline } from './baseline.ts';
import type { GossipTransport } from './messages.ts';

/** A table change made by another node. */
export interface EntryEvent {
  readonly op: 'create' | 'update' | 'delete';
  readonly table: string;
  readonly networkId: string;
  readonly key: string;
  readonly value: unknown;
  readonly owner: string;
}

export interface GossipListener {
  onEntry(event: EntryEvent): void;
  /**
   * Called when the node learns the initial table entries that all nodes of a large swarm share, other than
   * those in `except`.
   */
  onBaseline?(baseline: Baseline, except: Mask): void;
  /**
   * Called when a node joins or leaves. `failed` means that it was declared dead, and `leave` that it left
   * gracefully.
   */
  onNode(event: 'join' | 'leave' | 'failed', name: string, address: string): void;
}

export interface GossipOptions {
  readonly runtime: Runtime;
  readonly transport: GossipTransport;
  readonly listener: GossipListener;
  /** 12 hexadecimal digits, unique for each start of the daemon. */
  readonly name: string;
  /** LAN address. */
  readonly address: string;
}
