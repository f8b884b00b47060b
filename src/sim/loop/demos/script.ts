/**
 * A compiled failure demo: a script (sim/script) with the directives below. node1 is the leader at the
 * start, the other managers come next, and the workers last. The player replaces these names with the nodes
 * that have those roles.
 *
 *   swarm 3 managers 0 workers    forms the swarm
 *   beat                          starts a beat
 *   add 20.10                     adds a node with that Docker version
 *   until 2 managers are leaders  the compiled form of `wait CONDITION`
 *   check no request failed       states a fact that must hold when the beat pauses
 *   # text                        ends the beat with this caption
 */
import { isLarge, MAX_DETAILED_NODES, MAX_NODES } from '../../../api/index.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import { parseCondition } from '../../conditions/index.ts';
import { parseScript, type Action } from '../../script/index.ts';
import { ChaosError } from '../chaos/words.ts';

export interface ActionStep {
  readonly kind: 'action';
  readonly action: Action;
  /** The name under which the command's output is saved. */
  readonly save?: string;
  /** Marks the command as a status check, which is neither shown nor logged as a separate command. */
  readonly quiet?: boolean;
}

export interface Needs {
  readonly managers: number;
  readonly workers: number;
}

type Directive =
  | { readonly kind: 'beat' }
  | { readonly kind: 'caption'; readonly text: string }
  | { readonly kind: 'check'; readonly sentence: string }
  /** `engine` is the new node's Docker version. */
  | { readonly kind: 'add'; readonly engine?: string }
  /** The phases of a demo's setup (prepare.ts), each of which expands into further steps. */
  | { readonly kind: 'guard' | 'clear' }
  | ({ readonly kind: 'restore' | 'form' | 'cast' } & Needs);

export type Step = (ActionStep | Directive) & {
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
const MAX_WAIT_S = 600;
const SWARM = /^swarm (\d) managers (\d+) workers$/;

/** Throws `ChaosError` for an invalid line. */
export function parseDemoScript(text: string): Step[] {
  if (text.length > MAX_SCRIPT)
    throw new ChaosError(`a demo can have at most ${MAX_SCRIPT} characters`);
  const lines = text.split('\n');
  const parsed = parseScript(
    lines.map((line) => line.replace(/^until /, 'wait ')),
    { directive: demoDirective },
  );
  const steps = parsed.map(({ at, value }): Step => {
    if (value.kind === 'directive') return { ...value.step, at };
    if (value.kind === 'invalid' || !isPlayable(value))
      throw new ChaosError(`invalid demo step: ${lines[at]}`);
    return { kind: 'action', action: value, at };
  });
  const nodesOf = (step: Step) => (step.kind === 'restore' ? step.managers + step.workers : 0);
  const nodes = steps.reduce((sum, step) => sum + nodesOf(step), 0);
  if (!isDemoSize(nodes, steps.filter(({ kind }) => kind === 'add').length))
    throw new ChaosError(DEMO_SIZES);
  return steps;
}

/** A demo or a what-if can't start another demo, or wait for very long. */
export function isPlayable(action: Action): boolean {
  if (action.kind === 'chaos') return !/^demo\b/.test(action.line);
  return action.kind !== 'pause' || action.seconds <= MAX_WAIT_S;
}

export function demoDirective(line: string) {
  const step = directiveOf(line);
  return step && ({ kind: 'directive', step } as const);
}

function directiveOf(line: string): Directive | undefined {
  const [word = ''] = line.split(' ', 1);
  const rest = line.slice(word.length + 1);
  switch (word) {
    case 'beat':
      return { kind: 'beat' };
    case '#':
      return { kind: 'caption', text: rest };
    case 'check':
      return parseCondition(rest) && { kind: word, sentence: rest };
    case 'add':
      return versionNamed(rest) === undefined ? undefined : { kind: 'add', engine: rest };
    case 'swarm': {
      const [, managers = 0, workers = 0] = SWARM.exec(line)?.map(Number) ?? [];
      const isValid = managers > 0 && isDemoSize(managers + workers, 0);
      return isValid ? { kind: 'restore', managers, workers } : undefined;
    }
  }
  return undefined;
}

/** Maps the script's node names to actual node names, and holds the output that the setup has saved. */
export type Cast = Map<string, string>;

export const castText = (text: string, cast: Cast): string =>
  text.replace(
    /\{(node\d+)\}|\bnode\d+\b/g,
    (whole, name?: string) => cast.get(name ?? whole) ?? whole,
  );

/** Replaces the script's node names in an action. */
export function castAction(action: Action, cast: Cast): Action {
  const named = (_: string, value: unknown) =>
    typeof value === 'string' ? castText(value, cast) : value;
  return JSON.parse(JSON.stringify(action), named) as Action;
}
