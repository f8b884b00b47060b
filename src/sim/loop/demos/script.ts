/**
 * The language that failure demos are compiled to. In a script, node1 is the leader at the start, the other
 * managers come next, and the workers last. The player replaces these names with the nodes that have those roles.
 *
 *   swarm 3 managers 0 workers    forms the swarm
 *   beat                          starts a beat
 *   node1$ docker node ls         runs a command, which must succeed; `leader` is whichever node leads now
 *   node1& docker node ls         starts a command in the background
 *   chaos crash node1             applies to the cluster
 *   add 20.10                     adds a node with that Docker version
 *   wait 1.5s
 *   until 2 managers are leaders  waits for a condition
 *   check no request failed       states a fact that must hold when the beat pauses
 *   # text                        ends the beat with this caption
 */
import { isLarge, MAX_DETAILED_NODES, MAX_NODES } from '../../../api';
import { versionNamed } from '../../../api/versions';
import { parseCondition } from '../../conditions';
import { ChaosError, parseDelay } from '../chaos-words';

export interface RunStep {
  readonly kind: 'run';
  readonly on: string;
  readonly command: string;
  readonly waits: boolean;
  /** The placeholder name under which the command's output is saved. */
  readonly save?: string;
  /** Marks the command as a status check, which is neither shown nor logged as a separate command. */
  readonly quiet?: boolean;
}

export interface Needs {
  readonly managers: number;
  readonly workers: number;
}

export type Step = (
  | RunStep
  | { readonly kind: 'beat' }
  | { readonly kind: 'caption'; readonly text: string }
  | { readonly kind: 'until' | 'check'; readonly sentence: string }
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'wait'; readonly us: number }
  /** `engine` is the new node's Docker version. */
  | { readonly kind: 'add'; readonly engine?: string }
  /** The phases of a demo's setup (prepare.ts), each of which expands into further steps. */
  | ({ readonly kind: 'restore' | 'form' | 'cast' } & Needs)
) & {
  /** The step's line in the script, counted from 0. The steps that form the swarm have none. */
  readonly at?: number;
};

const MAX_DEMO_NODES = 7;
export const DEMO_SIZES = `a demo can have at most ${MAX_DEMO_NODES} nodes, or start with ${MAX_DETAILED_NODES + 1} to ${MAX_NODES} and add none`;

/**
 * Whether a failure demo can draw a cluster of this size: either a few nodes as boxes, or a large cluster as
 * dots.
 */
export const isDemoSize = (nodes: number, added: number): boolean =>
  nodes + added <= MAX_DEMO_NODES || (isLarge(nodes) && nodes <= MAX_NODES && added === 0);

const MAX_SCRIPT = 100_000;
const MAX_WAIT_US = 600_000_000;
const RUN = /^(leader|node\d+)([$&]) (.+)$/;
const SWARM = /^swarm (\d) managers (\d+) workers$/;

/** Throws `ChaosError` for an invalid line. */
export function parseScript(text: string): Step[] {
  if (text.length > MAX_SCRIPT)
    throw new ChaosError(`a demo can have at most ${MAX_SCRIPT} characters`);
  const steps = text.split('\n').flatMap((line, at): Step | [] => {
    if (line === '') return [];
    const step = parseLine(line);
    if (!step) throw new ChaosError(`invalid demo step: ${line}`);
    return { ...step, at };
  });
  const nodesOf = (step: Step) => (step.kind === 'restore' ? step.managers + step.workers : 0);
  const nodes = steps.reduce((sum, step) => sum + nodesOf(step), 0);
  if (!isDemoSize(nodes, steps.filter(({ kind }) => kind === 'add').length))
    throw new ChaosError(DEMO_SIZES);
  return steps;
}

/** Parses one line of a demo script; returns undefined if the line is invalid. */
export function parseLine(line: string): Step | undefined {
  const [word = ''] = line.split(' ', 1);
  const rest = line.slice(word.length + 1);
  switch (word) {
    case 'beat':
      return { kind: 'beat' };
    case '#':
      return { kind: 'caption', text: rest };
    case 'chaos':
      return /^\s*demo\b/.test(rest) ? undefined : { kind: 'chaos', line: rest };
    case 'until':
    case 'check':
      return parseCondition(rest) && { kind: word, sentence: rest };
    case 'add':
      return versionNamed(rest) === undefined ? undefined : { kind: 'add', engine: rest };
    case 'wait': {
      const us = parseDelay(rest) ?? -1;
      return us >= 0 && us <= MAX_WAIT_US ? { kind: 'wait', us } : undefined;
    }
    case 'swarm': {
      const [, managers = 0, workers = 0] = SWARM.exec(line)?.map(Number) ?? [];
      const isValid = managers > 0 && isDemoSize(managers + workers, 0);
      return isValid ? { kind: 'restore', managers, workers } : undefined;
    }
  }
  const [, on, sign, command] = RUN.exec(line) ?? [];
  return command === undefined ? undefined : { kind: 'run', on: on!, command, waits: sign === '$' };
}

/**
 * Maps the script's node names to actual node names, and placeholders such as `{worker-token}` to their values.
 */
export type Cast = Map<string, string>;

/**
 * Substitutes values from `cast` for the placeholders in a line and, if `isScripted`, for its node names.
 * Anything that isn't in `cast` is left unchanged.
 */
export function fill(line: string, cast: Cast, isScripted: boolean): string {
  return line.replace(
    /\{([\w-]+)\}|\bnode\d+\b/g,
    (whole, name?: string) => (name || isScripted ? cast.get(name ?? whole) : whole) ?? whole,
  );
}
