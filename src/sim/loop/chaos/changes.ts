/** The changes that chaos commands make. A change is plain data with a known inverse, so all are undone alike. */
import type {
  Input,
  PlaceholderFault,
  PlaceholderSettings,
  WorkloadDelay,
} from '../../../api/index.ts';
import { DEFAULT_DISK_DELAY_US } from '../disk.ts';
import type { LinkSettings } from '../link.ts';
import type { NetworkSettings } from '../network.ts';
import type { Links } from './targets.ts';

export const SWARM_ELECTION_TICKS = 10;
export const DOCKER_FANOUT = 3;

/** Faults on one node that last until they are undone. */
export interface Condition {
  readonly diskDelayUs: number;
  readonly diskFull: boolean;
  readonly skewUs: number;
  readonly registryDown: boolean;
  /** Docker Hub rejects clients that are not logged in. */
  readonly registryLimited: boolean;
  /** Overrides the node's minimum Raft election timeout, in one-second ticks; 0 keeps Swarm's default. */
  readonly electionTicks: number;
  /** Overrides the number of peers that the node gossips to in each round; 0 keeps Docker's default. */
  readonly fanout: number;
  /** The inbound traffic that the network drops, separated by spaces: "4789/udp esp". */
  readonly blocked: string;
  /** The largest packet that the network carries to or from the node; 0 for no limit. */
  readonly pathMtu: number;
  /**
   * Whether `chaos placeholder on` is in effect. This is a setting rather than a fault, so `chaos mend` keeps it.
   */
  readonly allowsPlaceholders: boolean;
  readonly placeholderFaults: readonly PlaceholderFault[];
  readonly apps: PlaceholderSettings['apps'];
  /** Overrides the time that the engine takes to start a container; 0 keeps the scenario's. */
  readonly containerStartUs: number;
  /** Every node has all of these, because a replacement task can start on any. */
  readonly delays: readonly WorkloadDelay[];
}

export const HEALTHY: Condition = Object.freeze({
  diskDelayUs: DEFAULT_DISK_DELAY_US,
  diskFull: false,
  skewUs: 0,
  registryDown: false,
  registryLimited: false,
  electionTicks: 0,
  fanout: 0,
  blocked: '',
  pathMtu: 0,
  allowsPlaceholders: false,
  placeholderFaults: Object.freeze([]),
  apps: undefined,
  containerStartUs: 0,
  delays: Object.freeze([]),
});

export type PowerAction = 'crash' | 'boot' | 'shutdown' | 'freeze' | 'thaw';

/** One change that a `chaos` command makes to the cluster. */
export type Change =
  | { readonly kind: 'links'; readonly links: Links; readonly settings: Partial<LinkSettings> }
  /** Restores the settings of all links. */
  | { readonly kind: 'network'; readonly settings: NetworkSettings }
  | {
      readonly kind: 'link';
      readonly from: string;
      readonly to: string;
      readonly settings: Partial<LinkSettings>;
    }
  /** Sets the number of upcoming messages to drop. */
  | {
      readonly kind: 'drop';
      readonly from: string;
      readonly to: string;
      readonly count: number;
    }
  | { readonly kind: 'drop-all'; readonly count: number }
  /** Drops or restores one message in flight. `flight` is the message's ID in the visualization. */
  | { readonly kind: 'message'; readonly flight: number; readonly lost: boolean }
  | { readonly kind: 'message-delay'; readonly flight: number; readonly us: number }
  | { readonly kind: 'power'; readonly node: string; readonly action: PowerAction }
  | {
      readonly kind: 'condition';
      readonly node: string;
      readonly condition: Partial<Condition>;
    }
  | {
      readonly kind: 'container';
      readonly node: string;
      readonly action: 'kill' | 'oom' | 'start' | 'hang' | 'resume';
      readonly id: string;
      readonly name: string;
    }
  | {
      readonly kind: 'input';
      readonly node: string;
      readonly input: Input;
      /** The input that undoes the change; if absent, the change cannot be undone. */
      readonly undo?: Input;
    };
