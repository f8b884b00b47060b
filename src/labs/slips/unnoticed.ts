/** The search for goals that pass after a mix-up (mix-ups.ts), while the guide doesn't say what differs. */
import { SECOND_US } from '../../lib/base/index.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { askedWords } from '../advice/lesson.ts';
import { objectOf } from '../effects/object-id.ts';
import { volumesOf } from '../effects/state.ts';
import { onAnyNode } from '../guide/deeds.ts';
import { keyOf } from '../guide/difference.ts';
import { expectedOf, type Line } from '../guide/expected.ts';
import { isAboutItsNode, matters } from '../guide/mix-up.ts';
import { textOf, type Check, type SolutionLine } from '../lab/lab.ts';
import type { CarelessLearner } from './careless-learner.ts';
import type { Finding } from './findings.ts';
import { otherObjectsIn, unitsIn, type MixUp } from './mix-ups.ts';
import { typed, type Command } from './slips.ts';

/** The guide gives an engine two seconds to finish what a command has begun. */
const PAUSE_US = 3 * SECOND_US;

/** The names that the step's exercises give to new objects. */
function inventedBy(learner: CarelessLearner): string[] {
  const { lab, rehearsal, progress } = learner.situation();
  return expectedOf(lab, rehearsal, progress.step).lines.flatMap(({ line, effect, isShown }) => {
    const made = (isShown ? [] : (effect.made ?? [])).map((id) => objectOf(id).name);
    return made.filter((name) => textOf(line).split(' ').includes(name));
  });
}

async function mixUpsOf(line: Command, own: Line, before: CarelessLearner) {
  const { isShown, effect } = own;
  const { nodes, look } = before.cluster;
  const view = before.view();
  const asked = askedWords(before.situation());
  // An exercise may leave the choice of a node to the learner, and its solution may invent an object.
  const invented = inventedBy(before);
  const isAsked = (name: string) =>
    isShown || asked.has(name) || !(nodes.includes(name) || invented.includes(name));
  const { node, text } = line.command;
  const wrong = nodes.find((each) => each !== node && view.screens[each]?.power === 'on');
  const services = clusterOf(view)?.services.map(({ Spec }) => Spec.Name!) ?? [];
  const spread = isAboutItsNode(own, before.step) ? [] : services;
  const actions = effect.actions?.map((each) => onAnyNode(each, spread)) ?? [];
  const isLocal = isAsked(node) && actions.some(({ terms }) => terms.includes(`on ${node}`));
  const moved: MixUp[] =
    wrong && isLocal ? [{ mistake: { kind: 'node', wrong }, line: typed(wrong, text) }] : [];
  const volumes = await volumesOf(view, look);
  return [...otherObjectsIn(line, view, volumes, isAsked), ...moved, ...unitsIn(line)];
}

/** Whether the guide has something new to say, or follows the learner to their node. */
async function isTold(learner: CarelessLearner, before: CarelessLearner): Promise<boolean> {
  await learner.inspect();
  const { trouble, differences, departure } = learner;
  const known = before.differences.map(keyOf);
  const isNew = differences.some((each) => !known.includes(keyOf(each)));
  return Boolean(trouble ?? learner.situation().progress.choice ?? departure?.gone[0]) || isNew;
}

/**
 * Plays a line, and the rest of the solution. Resolves to the learner at the end, unless the line failed or the
 * guide spoke up. `mayFail` is set if the lab's own line fails.
 */
async function playSilently(
  before: CarelessLearner,
  line: Command,
  rest: readonly SolutionLine[],
  mayFail: boolean,
): Promise<CarelessLearner | undefined> {
  const learner = before.fork();
  learner.patienceUs = before.patienceUs;
  await learner.follow([line]);
  if (learner.hasFailed() && !mayFail) return undefined;
  await learner.wait(PAUSE_US);
  if (await isTold(learner, before)) return undefined;
  const hasTip = async () => (await learner.advice())?.kind === 'tip';
  const isLast = rest.every(({ kind }) => kind === 'wait' || kind === 'pause');
  // After the last command, a tip has to outlast the passing of the goals.
  if (!isLast && (await hasTip())) return undefined;
  await learner.follow(rest);
  await learner.finish();
  return (await isTold(learner, before)) || (await hasTip()) ? undefined : learner;
}

/** The goals and claims that the guide has accepted since `before`. */
function acceptedBy(learner: CarelessLearner, before: CarelessLearner): Check[] {
  const claims = learner.step.parts.flatMap((part, at) => {
    const isNew = [learner, before].map((each) => /^(right|wrong)$/.test(each.prediction(at)));
    return (part.kind === 'prediction' && isNew[0] && !isNew[1] && part.question.expect) || [];
  });
  return [...before.unmet.filter((goal) => !learner.unmet.includes(goal)), ...claims];
}

/** `start` has just opened the step, and a learner waits for `patienceUs` in it. */
export async function* unnoticedMixUps(
  start: CarelessLearner,
  patienceUs: number,
): AsyncGenerator<Finding> {
  const { lab, rehearsal, progress } = start.situation();
  const { solution, line: heading } = start.step;
  const { lines } = expectedOf(lab, rehearsal, progress.step);
  const before = start.fork();
  before.patienceUs = patienceUs;
  for (const [i, line] of solution.entries()) {
    const own = lines[i]!;
    const isTyped = line.kind === 'command' && (line.typed ?? 'shell') === 'shell';
    const mayFail = own.effect.actions?.some(({ failure }) => failure) ?? false;
    const play = (wrong: Command) => playSilently(before, wrong, solution.slice(i + 1), mayFail);
    const mixUps = isTyped && matters(own, start.step) ? await mixUpsOf(line, own, before) : [];
    for (const { mistake, line: wrong, control } of mixUps) {
      const after = await play(wrong);
      if (!after) continue;
      let weak = acceptedBy(after, before);
      const isSolved = after.unmet.length === 0;
      // A unit that a command accepts, and that leaves nothing behind, may make no difference.
      const isPrescribed = own.isShown && (mayFail || own.effect.changes !== undefined);
      // A goal about a value is wrong to accept it with a unit, even if another goal holds the step back.
      if (control && weak.length > 0 && !(isSolved && isPrescribed)) {
        const other = await play(control);
        weak = other ? weak.filter((goal) => other.unmet.includes(goal)) : [];
      } else if (!isSolved) continue;
      const slip = { ...mistake, line, isChange: true, moves: solution.with(i, wrong) };
      for (const { line: at = heading, sentence } of weak.slice(0, 1))
        yield { kind: 'by-mix-up', line: at, goal: sentence, slip };
    }
    if (lines.slice(i + 1).some((each) => matters(each, start.step))) await before.follow([line]);
    else return;
  }
}
