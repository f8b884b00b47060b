/** The interface of a chaos verb, and helpers that the verbs share. */
import type { NodeScreen, ScreenPart } from '../../../api/index.ts';
import type { Change, Condition } from './changes.ts';
import type { ChaosNode } from './node-faults.ts';
import { listNodes } from './targets.ts';
import { ChaosError, type NodeNames, type Words } from './words.ts';
import type { Found } from './workloads.ts';

/** The cluster state that a verb can read. */
export interface ClusterView extends NodeNames {
  node(name: string): ChaosNode;
  condition(node: string): Condition;
  /** The condition of any node, for the fields that are the same on all. */
  readonly shared: Condition;
  isUnderWay(flight: number): boolean;
  /** The links that will drop their next messages. */
  dropping(): readonly { readonly from: string; readonly to: string }[];
  /** One part of the state of all nodes, or of one. */
  screens(part: ScreenPart, node?: string): readonly NodeScreen[];
  readonly isReal: boolean;
  /** Throws if this cluster can't do what `form` stands for, such as "delay SERVICE". */
  require(form: string): void;
}

export interface Outcome {
  readonly changes: readonly Change[];
  /** What the command did. */
  readonly text: string;
  /** How the fault ends. Unset for a repair. */
  readonly advice?: string;
  /** The state that makes a repair unnecessary, if `text` doesn't describe it. */
  readonly intact?: string;
  /** A second line, for what the command left out or postponed. */
  readonly note?: string | undefined;
  /** Why the command can't be undone. */
  readonly isFinal?: string | undefined;
  readonly containers?: readonly Found[];
}

export interface Verb {
  readonly usage: string;
  readonly summary: string;
  /** More lines for `chaos help VERB`. */
  readonly details?: string;
  /** Works out the command's changes. It makes none itself, so it can run again once it has the screens. */
  run(words: Words, cluster: ClusterView): Outcome;
}

export const endWith = (line: string): string => `end this with "chaos ${line}"`;

/** Whether the node has power, even if Docker is stopped or the node is shutting down. */
export const hasPower = ({ power, isHostUp }: ChaosNode): boolean =>
  power === 'on' || isHostUp === true;

/** Whether Docker runs on the node, and the node isn't shutting down. */
export const isRunning = ({ power, isHostUp }: ChaosNode): boolean =>
  power === 'on' && isHostUp !== false;

/** The state that keeps a node's programs from running, if any. */
export const haltOf = (node: ChaosNode): string | undefined =>
  hasPower(node) ? (node.frozen ? 'frozen' : undefined) : 'down';

/** Fails if a node is in a state that `objection` names. */
export function refuseUnfit(
  nodes: readonly string[],
  objection: (node: string) => string | undefined,
): void {
  const state = nodes.map(objection).find(Boolean);
  if (!state) return;
  const unfit = nodes.filter((node) => objection(node) === state);
  const advice = state === 'frozen' ? `; resume it with "chaos thaw ${listNodes(unfit)}"` : '';
  throw new ChaosError(`${areNodes(unfit)} ${state}${unfit.length > 1 ? '' : advice}`, 1);
}

/** "node1 is", or "node1,node2 are". */
export const areNodes = (nodes: readonly string[]): string =>
  `${listNodes(nodes)} ${nodes.length > 1 ? 'are' : 'is'}`;

export const conditionChanges = (
  nodes: readonly string[],
  condition: Partial<Condition>,
): Change[] => nodes.map((node) => ({ kind: 'condition', node, condition }));
