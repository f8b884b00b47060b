/**
 * What a run is made of besides its inputs: the seed and the room of machines. Together with the log
 * of inputs it repeats the run to the last bit, so it is also the form in which a run is saved
 * (saved-run.ts).
 */
import { USUAL_VERSION } from '../../api/versions';
import type { Input, KeptAnswer, MachineConfig } from '../../api';

export interface Scenario {
  readonly seed: number;
  readonly nodes: number;
  readonly hub: 'real' | 'stand-in';
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Unix time in microseconds that virtual time 0 stands for. */
  readonly epochUs: number;
  readonly engineVersion: string;
}

export const DEFAULT_SCENARIO: Scenario = Object.freeze({
  seed: 1,
  nodes: 3,
  hub: 'real',
  cpus: 2,
  memoryBytes: 2 * 1024 * 1024 * 1024,
  /** 2026-01-15 09:00:00 UTC */
  epochUs: 1_768_467_600_000_000,
  engineVersion: USUAL_VERSION,
});

/** What somebody outside the cluster can do to it. */
export type OutsideAction =
  | { readonly kind: 'input'; readonly node: string; readonly input: Input }
  | { readonly kind: 'chaos'; readonly line: string }
  /** With the room's engine where it says no other. */
  | { readonly kind: 'add-node'; readonly number: number; readonly engineVersion?: string }
  | { readonly kind: 'remove-node'; readonly node: string }
  /** What a machine's host told it, at the very instant. */
  | {
      readonly kind: 'answer';
      readonly node: string;
      readonly computation: number;
      readonly answer: KeptAnswer;
    };

export interface OutsideInput {
  /** From 1 on; it is the cause of all that follows from it. */
  readonly id: number;
  readonly at: number;
  /** Input that asked for the demonstration of which this is a step. */
  readonly by?: number;
  readonly action: OutsideAction;
}

/** A whole run, to the instant `until`. */
export interface SavedRun {
  readonly version: 1;
  /** Name of the machines that it was made with; a run without one is of 752ef0b's. */
  readonly machines?: string;
  readonly scenario: Scenario;
  readonly inputs: readonly OutsideInput[];
  readonly until: number;
  /** What the terminals had shown, every few commands. */
  readonly marks?: readonly RunMark[];
}

/** An instant, and the checksum of all that terminals had printed before it. */
export type RunMark = readonly [at: number, sum: string];

/** Host name of the machine with that number, from 1 on. */
export function nodeName(number: number): string {
  return `node${number}`;
}

/** 192.168.0.11 for node1, and so on; the third byte counts on where the fourth is full. */
export function nodeAddress(number: number): string {
  const index = 9 + number;
  return `192.168.${Math.floor(index / 254)}.${(index % 254) + 1}`;
}

/** What the machine with that number is told at its making. */
export function machineConfig(
  scenario: Scenario,
  number: number,
  hosts: readonly { readonly name: string; readonly address: string }[],
): MachineConfig {
  return {
    seed: scenario.seed,
    name: nodeName(number),
    address: nodeAddress(number),
    cpus: scenario.cpus,
    memoryBytes: scenario.memoryBytes,
    hub: scenario.hub,
    epochUs: scenario.epochUs,
    engineVersion: scenario.engineVersion,
    hosts,
  };
}
