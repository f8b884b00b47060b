/**
 * The learner's choice of another node with the same role. The lab and its rehearsal then trade the two nodes'
 * names, so that the step's text, goals and prediction are about the learner's node.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { isEqual } from '../../model/index.ts';
import type { CommandFacts } from '../../model/commands/facts.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { commandCheck } from '../checks/script.ts';
import { actionsOf, covers, type Action } from '../effects/actions.ts';
import { idOf, isKind, objectOf } from '../effects/object-id.ts';
import type { Rehearsal } from '../effects/rehearsal.ts';
import { parseCheck } from '../format/check.ts';
import { isChallenge, type Check, type Lab } from '../lab/lab.ts';
import type { LabProgress, NodeChoice } from '../progress/progress.ts';
import { tradeNames } from '../lab/trade-names.ts';
import type { Seen } from './observation.ts';

/** A copy with the names traded in all strings and keys. What names neither node keeps its identity. */
function traded<T>(value: T, choice: NodeChoice, format?: number): T {
  if (typeof value === 'string') return tradeNames(value, choice) as T;
  if (typeof value !== 'object' || value === null) return value;
  const before = Object.entries(value);
  const after = before.map(([key, each]) => [
    tradeNames(key, choice),
    traded(each, choice, format),
  ]);
  if (after.every(([key, each], i) => key === before[i]![0] && each === before[i]![1]))
    return value;
  if (Array.isArray(value)) return after.map(([, each]) => each as unknown) as T;
  const copy = Object.fromEntries(after) as T & object;
  if (!('evaluate' in copy)) return copy;
  const { script, sentence, statement } = copy as unknown as Check;
  const parsed = parseCheck(sentence, format);
  const check = script && !parsed?.script ? commandCheck(script, sentence, statement) : parsed;
  return { ...copy, ...check };
}

const choicesIn = (all: readonly LabProgress[]) =>
  all
    .toSorted((a, b) => a.step - b.step)
    .flatMap(({ step, choice }) => (choice ? { ...choice, step } : []));

function following<T>(steps: readonly T[], choices: Choices, format?: number): T[] {
  return steps.map((original, i) =>
    choices
      .filter(({ step, isLasting }) => step === i || (isLasting && step < i))
      .reduce((step, choice) => traded(step, choice, format), original),
  );
}

type Choices = ReturnType<typeof choicesIn>;

const origins = new WeakMap<Lab, { readonly lab: Lab; readonly choices: Choices }>();

/** The lab as its author wrote it. */
export const writtenLab = (lab: Lab): Lab => origins.get(lab)?.lab ?? lab;

/** The lab with the choices of these steps. Returns the same object if they haven't changed. */
export function withChoices(lab: Lab, progress: readonly LabProgress[]): Lab {
  const written = writtenLab(lab);
  const choices = choicesIn(progress);
  if (isEqual(choices, origins.get(lab)?.choices ?? [])) return lab;
  if (choices.length === 0) return written;
  const chosen = { ...written, steps: following(written.steps, choices, written.format ?? 1) };
  origins.set(chosen, { lab: written, choices });
  return chosen;
}

/** The written lab's rehearsal, with the choices that `lab` has. */
export const rehearsalFor = (lab: Lab, written: Rehearsal): Rehearsal =>
  origins.has(lab) ? following(written, origins.get(lab)!.choices) : written;

/** What a node is to the step: its settings and objects at the start, and the services that it runs. */
function roleOf(name: string, { objects, existing, view }: Seen) {
  const { nodes = [], tasks = [] } = clusterOf(view) ?? {};
  const node = nodes.find(({ Description }) => Description.Hostname === name);
  const [host, member] = (['host', 'node'] as const).map(
    (kind) => objects.get(idOf(kind, '', name))?.[0]!.facts,
  );
  if (!node || node.ManagerStatus?.Leader || !host || member?.['member'] !== 'yes')
    return undefined;
  const own = existing.filter((id) => objectOf(id).node === name && !isKind(id, 'image'));
  // Tasks that have ended count too, because the learner's command may have just ended them.
  const services = tasks
    .filter(({ NodeID }) => NodeID === node.ID)
    .map((task) => task.ServiceID ?? '');
  return [host, member, own.map((id) => objectOf(id).name).sort(), [...new Set(services)].sort()];
}

/** A choice is recognized while the cluster is still much as the command found it. */
const FRESH_US = 5 * SECOND_US;

/** The choice that a recent command makes. The learner may have started another since, as in a second terminal. */
export function choiceIn(seen: Seen): NodeChoice | undefined {
  const { lab, commands, progress, now } = seen;
  // A grader knows only the lab as it is written, and in a challenge the node is part of the task.
  if (seen.isGraded || lab.isExam || isChallenge(lab) || seen.isRevisit) return undefined;
  if (progress.choice) return undefined;
  const recent = commands.filter(({ at, endedAt = at }) => now <= endedAt + FRESH_US);
  return recent.flatMap((command) => choiceBy(command, seen) ?? []).at(-1);
}

/** The choice that a command makes, if it does one of the step's lines with another node. */
function choiceBy(command: CommandFacts, seen: Seen): NodeChoice | undefined {
  const { lines, commands, view } = seen;
  const wanted = lines.flatMap(({ effect }) => effect.actions ?? []);
  const isDoneBy = (action: Action, doer: CommandFacts) =>
    actionsOf(doer, commands, view).some((given) => covers(given, action));
  if (wanted.some((action) => isDoneBy(action, command))) return undefined;
  const nodesIn = ({ terms }: Action) => terms.join().match(/\bnode\d+\b/g) ?? [];
  const used = wanted.filter((action) => commands.some((each) => isDoneBy(action, each)));
  const named = [command.node, ...actionsOf(command, commands, view).flatMap(nodesIn)];
  for (const action of wanted.filter((each) => !used.includes(each)))
    for (const meant of nodesIn(action))
      for (const chosen of new Set(named)) {
        const choice = { meant, chosen, isLasting: action.isChange === true };
        const isTaken = used.flatMap(nodesIn).some((node) => node === meant || node === chosen);
        if (isTaken || !isDoneBy(traded(action, choice), command)) continue;
        const role = roleOf(meant, seen);
        if (role && isEqual(role, roleOf(chosen, seen))) return choice;
      }
  return undefined;
}
