/**
 * Repairs, for a step that Undo can't bring back: a few commands, or else a replay of the earlier steps'
 * solutions. The page and `drydock labs --slips` each supply the means.
 * Untranslated: the strings are commands.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { leaderOf, type LabView } from '../../sim/conditions/index.ts';
import { idOf, objectOf, type LabObject } from '../effects/object-id.ts';
import { containerOf } from '../effects/state.ts';
import type { Check, SolutionLine } from '../lab/lab.ts';
import { isBlocking, keyOf, type Difference, type Trouble } from './difference.ts';
import { troubleOf } from './guide.ts';
import type { GuideState } from './observation.ts';

export type Repair =
  | { readonly kind: 'commands'; readonly lines: readonly SolutionLine[] }
  | { readonly kind: 'replay' };

const run = (node: string, text: string): SolutionLine => ({
  kind: 'command',
  command: { node, text },
});

function removal({ kind, name, node }: LabObject, view: LabView): SolutionLine[] {
  const place = node || leaderOf(view.screens)?.name;
  if (!place || !/container|service|network|volume|secret|config/.test(kind)) return [];
  if (kind !== 'container') return [run(place, `docker ${kind} rm ${name}`)];
  return [run(node, `docker rm -f ${containerOf(view, { kind, name, node })?.Names[0]!.slice(1)}`)];
}

/** A failed `assume` check that a container is running is repaired like a difference in its state. */
function asDifference({ statement, goal }: Check, view: LabView): Difference | undefined {
  const [name = '', lab = '', node = ''] = statement?.values ?? [];
  const own = containerOf(view, { kind: 'container', name, node })?.State;
  const isState = statement?.kind === 'container web is running on node1' && !goal;
  return isState && own
    ? { id: idOf('container', node, name), aspect: 'state', own, lab }
    : undefined;
}

/** `isLastResort` allows commands that may restore the object only roughly. */
function commandsFor(trouble: Trouble, view: LabView, isLastResort: boolean): SolutionLine[] {
  const difference = 'aspect' in trouble ? trouble : asDifference(trouble, view);
  if (!difference) return [];
  const { id, aspect, own, lab, holder, version } = difference;
  const object = objectOf(id);
  const { name, node } = object;
  if (holder) return removal(objectOf(holder), view);
  if (aspect === 'power')
    return isLastResort
      ? [{ kind: 'chaos', line: `${lab === 'on' ? 'start' : 'crash'} ${name}` }]
      : [];
  if (aspect === 'member' && own === 'elsewhere' && lab === 'no')
    return [run(name, 'docker swarm leave --force')];
  if (aspect === 'state' && lab === 'running')
    return [run(node, `docker ${own === 'paused' ? 'unpause' : 'start'} ${name}`)];
  if (aspect === 'exists' && own) return removal(object, view);
  const { recipe = [], isPristine } = version ?? {};
  if (recipe.length === 0 || !(isPristine || isLastResort)) return [];
  return [...(aspect === 'exists' ? [] : removal(object, view)), ...new Set(recipe)];
}

/**
 * The repairs for the first trouble, or else for another setting, in the order in which to try them. Real nodes
 * can't replay, and neither can an assignment, where replayed steps would no longer count.
 */
export function repairsFor(
  state: GuideState,
  view: LabView,
  canReplay: boolean,
  trouble = troubleOf(state) ?? state.differences[0],
): Repair[] {
  if (!trouble) return [];
  // If the step's own command has gone wrong after an earlier difference, repeating it won't help.
  const isLasting = (each: Difference) =>
    !isBlocking(each) && state.inherited.includes(keyOf(each));
  const isOwn = 'aspect' in trouble && (trouble.version?.line ?? -1) >= 0 && isBlocking(trouble);
  if (isOwn && canReplay && state.differences.some(isLasting)) return [{ kind: 'replay' }];
  const lines = commandsFor(trouble, view, !canReplay);
  const repairs: Repair[] = lines.length > 0 ? [{ kind: 'commands', lines }] : [];
  if (canReplay) repairs.push({ kind: 'replay' });
  return repairs;
}

export interface Repairer {
  /** Looks at the cluster again, and returns the trouble and its repairs. */
  inspect(): Promise<{ trouble: Trouble | undefined; repairs: readonly Repair[] }>;
  apply(repair: Repair): Promise<void>;
  wait(us: number): Promise<void>;
}

/** The pauses after a repair. The first one catches a container that exits again. */
const PAUSES_US = [3, 5, 12].map((seconds) => seconds * SECOND_US);
const REPAIRS_MAX = 12;

/** Repairs one trouble after another. Resolves to false if one is left. */
export async function repairStep(repairer: Repairer): Promise<boolean> {
  const tried = new Set<string>();
  const keyOf = (repair: Repair | undefined) => JSON.stringify(repair);
  let { trouble, repairs } = await repairer.inspect();
  while (trouble && tried.size < REPAIRS_MAX) {
    const repair = repairs.find((each) => !tried.has(keyOf(each)));
    if (!repair) break;
    tried.add(keyOf(repair));
    await repairer.apply(repair);
    for (const pause of PAUSES_US) {
      await repairer.wait(pause);
      ({ trouble, repairs } = await repairer.inspect());
      if (!trouble || (repairs[0]?.kind === 'commands' && !tried.has(keyOf(repairs[0])))) break;
    }
  }
  return !trouble;
}
