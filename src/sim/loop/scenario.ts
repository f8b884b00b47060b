/**
 * The scenario of a run: its random seed and its cluster of nodes. The scenario and the input log are enough
 * to replay the run deterministically, so runs are saved in this form (saved-run.ts).
 */
import {
  IMPLIED_VERSION,
  IS_CURRENT,
  releaseOf,
  START_US,
  valueIn,
  CGROUP_VERSION,
} from '../../api/versions/index.ts';
import { isLarge, type Input, type KeptAnswer, type MachineConfig } from '../../api/index.ts';

export interface Scenario {
  readonly seed: number;
  readonly nodes: number;
  /** If set, the run starts by forming a swarm of all nodes with this many managers (formation.ts). */
  readonly managers?: number;
  readonly hub: 'real' | 'stand-in';
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Unix time, in microseconds, at virtual time 0. */
  readonly epochUs: number;
  readonly engineVersion: string;
  /** The nodes' cgroup version, if not the usual one for their engine. */
  readonly cgroupVersion?: 1 | 2;
  /** The time that an engine takes to start a container, if not the default. */
  readonly containerStartUs?: number;
}

/** The settings of a cluster that starts with this engine. */
export const startingWith = (engineVersion = IMPLIED_VERSION) => ({
  epochUs: valueIn(releaseOf(engineVersion), START_US),
  engineVersion,
});

export const DEFAULT_SCENARIO: Scenario = Object.freeze({
  seed: 1,
  nodes: 3,
  hub: 'real',
  cpus: 2,
  memoryBytes: 2 * 1024 * 1024 * 1024,
  ...startingWith(),
});

/** Completes a scenario with the defaults of its engine. */
export const scenarioWith = (change: Partial<Scenario>): Scenario => ({
  ...DEFAULT_SCENARIO,
  ...startingWith(change.engineVersion),
  ...change,
});

/** An external action on the cluster. */
export type OutsideAction =
  | { readonly kind: 'input'; readonly node: string; readonly input: Input }
  | { readonly kind: 'chaos'; readonly line: string }
  /** Adds a node. Its engine version defaults to the cluster's. */
  | { readonly kind: 'add-node'; readonly number: number; readonly engineVersion?: string }
  | { readonly kind: 'remove-node'; readonly node: string }
  /**
   * The result of a node's `Computation` (node-runner.ts), such as a download, recorded when the node received
   * it.
   */
  | {
      readonly kind: 'answer';
      readonly node: string;
      readonly computation: number;
      readonly answer: KeptAnswer;
    };

export interface OutsideInput {
  /** The input's ID, starting at 1. All resulting events record it as their cause. */
  readonly id: number;
  readonly at: number;
  /** If a failure demo generated this input, the ID of the input that started the demo. */
  readonly by?: number;
  readonly action: OutsideAction;
}

/** A whole run, up to the instant `until`. */
export interface SavedRun {
  readonly version: 1;
  /** Name of the simulator build that made the run; a run without one uses the build of commit 752ef0b. */
  readonly machines?: string;
  readonly scenario: Scenario;
  readonly inputs: readonly OutsideInput[];
  readonly until: number;
  /** Checksums of the terminal output, taken every few commands. */
  readonly marks?: readonly RunChecksum[];
}

/** A virtual time, and the checksum of all terminal output before that time. */
export type RunChecksum = readonly [at: number, sum: string];

/** Returns a node's hostname, given its number. Nodes are numbered from 1. */
export function nodeName(number: number): string {
  return `node${number}`;
}

/** A node's LAN address: 192.168.0.11 for node1, and so on. After 192.168.0.254 comes 192.168.1.1. */
export function nodeAddress(number: number): string {
  const index = 9 + number;
  return `192.168.${Math.floor(index / 254)}.${(index % 254) + 1}`;
}

/** Returns the initial configuration of a node, given its number (1 for node1). */
export function machineConfig(
  scenario: Scenario,
  number: number,
  hosts: readonly { readonly name: string; readonly address: string }[],
  engineVersion = scenario.engineVersion,
): MachineConfig {
  return {
    seed: scenario.seed,
    name: nodeName(number),
    address: nodeAddress(number),
    cpus: scenario.cpus,
    memoryBytes: scenario.memoryBytes,
    hub: scenario.hub,
    epochUs: scenario.epochUs,
    engineVersion,
    cgroupVersion: scenario.cgroupVersion ?? valueIn(releaseOf(engineVersion), CGROUP_VERSION),
    hosts,
    ...(valueIn(releaseOf(scenario.engineVersion), IS_CURRENT) && { isCurrent: true }),
    ...(scenario.containerStartUs && { containerStartUs: scenario.containerStartUs }),
    // If the nodes don't fit in 192.168.0.0/24, use a /19, which has room for the largest cluster.
    ...(!nodeAddress(scenario.nodes).startsWith('192.168.0.') && { prefixLength: 19 }),
    ...(scenario.managers !== undefined && isLarge(scenario.nodes) && { awaitsBaseline: true }),
  };
}
