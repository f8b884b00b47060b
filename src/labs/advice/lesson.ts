/** The step's side of advice: what it waits for, and whether a command is what it intends. */
import { plainImage } from '../../api/index.ts';
import { joinLines } from '../../lib/base/index.ts';
import { commandFacts, failureOf, flagValues, type CommandFacts } from '../../model/index.ts';
import { changesDirectory, lessonWords, quotedLike } from '../commands/lesson-words.ts';
import type { Situation } from '../guide/observation.ts';
import { heldCommand } from '../progress/cards.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { openPredictions } from '../progress/progress.ts';
import { actionsOf, refusalsIn, type Action } from '../effects/actions.ts';
import { partsOfLines, playedLines, type Effect } from '../effects/rehearsal.ts';
import { idsIn, objectOf, type ObjectId } from '../effects/object-id.ts';
import { agreesWith } from '../effects/state.ts';
import { isAlike } from '../guide/deeds.ts';
import { wordsIn } from '../guide/expected.ts';
import { textOf, type LabCommand, type LabStep } from '../lab/lab.ts';
import { plainLine, type Lesson, type Rule, type Typed } from './rule.ts';

export interface Awaited {
  readonly command: LabCommand;
  readonly effect: Effect;
}

/** The command that the open card waits for. */
export function awaitedIn({ lab, rehearsal, progress }: Situation): Awaited | undefined {
  const command = heldCommand(lab, progress);
  if (!command || progress.cards!.hold === 'unwritten') return undefined;
  const line = partsOfLines(lab.steps[progress.step]!).indexOf(progress.cards!.heldAt!);
  const effect = rehearsal[progress.step]?.lines[line];
  return effect && { command, effect };
}

/** Whether the goal at this index is unmet. One that has lapsed must hold again while a prediction is open. */
export function isUnmet({ lab, progress }: Situation, goal: number): boolean {
  const { done, hasLapsed } = progress.results[goal] ?? {};
  return !done || (!!hasLapsed && openPredictions(lab.steps[progress.step]!, progress).length > 0);
}

/** The last change on the way to the first unmet goal. */
export function unmetEffect(situation: Situation): Effect | undefined {
  const { rehearsal, progress } = situation;
  const lines = rehearsal[progress.step]?.lines ?? [];
  const due = lines.findIndex(({ goals }) => goals?.some((goal) => isUnmet(situation, goal)));
  return lines.slice(0, due + 1).findLast(({ isChange }) => isChange);
}

/** The names and ports in the step's tasks and goals. An exercise's solution may have chosen others freely. */
export function askedWords({ lab, progress }: Situation): Set<string> {
  const { parts, checks } = lab.steps[progress.step]!;
  const tasks = parts.flatMap((part) => (part.kind === 'task' ? part.markdown : []));
  return wordsIn([...tasks, ...checks.map(({ sentence }) => sentence)].join(' '));
}

/** Whether a command's container has failed, while the one that a goal waits for keeps running. */
function hasCrashed({ node, writes }: CommandFacts, situation: Situation): boolean {
  const { made = [], changes } = unmetEffect(situation) ?? {};
  const { lines = [] } = situation.rehearsal[situation.progress.step] ?? {};
  const keepsRunning = (id: ObjectId) =>
    changes![id]?.['state'] === 'running' && !lines.some(({ drifts }) => drifts && id in drifts);
  const containers = situation.view.screens[node]?.containers ?? [];
  return (
    made.some(keepsRunning) &&
    containers.some(({ Id, State }) => State === 'exited' && writes.some(({ name }) => name === Id))
  );
}

export const actionsIn = ({ facts }: Typed, { view }: Situation): Action[] =>
  facts ? actionsOf(facts, [], view) : [];

const isAkin = (a: Action, b: Action) =>
  a.verb === b.verb || a.terms.some((term) => /^in \w/.test(term) && b.terms.includes(term));

/**
 * Whether an action failed as the wanted one does, perhaps with more flags, or with a program in another
 * image.
 */
const failsLike = (given: Action, { verb, failure, terms }: Action) =>
  Boolean(failure) &&
  given.failure === failure &&
  given.verb === verb &&
  terms.every(
    (term, i) => given.terms.includes(term) || (i === 0 && terms[1]?.startsWith('--program=')),
  );

/** Whether a command did what one of the step's lines does, even if that is to fail or to break something. */
export function isIntended(typed: Typed, situation: Situation): boolean {
  const { lab, rehearsal, progress, view } = situation;
  const step = lab.steps[progress.step];
  const { facts } = typed;
  if (!step || !facts) return false;
  const hasFailed = failureOf(facts) !== undefined || facts.requests.some((each) => each.httpError);
  const isSolved = step.checks.length > 0 && progress.results.every(({ done }) => done);
  if (isSolved && !hasFailed) return true;
  if (hasCrashed(facts, situation)) return false;
  const given = actionsIn(typed, situation);
  const words = facts.docker.flatMap((call) =>
    // A build's context often has the name of the image.
    call.command.endsWith(' build')
      ? flagValues(call, 'tag').map(plainImage)
      : [call.node, ...call.words.join('=').split('=')],
  );
  // A lookup's action has no outcome.
  const actsAlike = ({ actions = [] }: Effect) =>
    actions
      .filter(({ verb, failure }) => Boolean(failure) === hasFailed || verb === 'nslookup')
      // Work on the right file doesn't excuse a wrong `docker` command on the same line.
      .filter(({ verb }) => verb !== 'cat' || facts.changeCount === 0)
      .some((wanted) => given.some((each) => isAlike(each, wanted)));
  const failsAlike = ({ actions = [], goals, refusals = [] }: Effect) =>
    refusalsIn(facts, view).some((refusal) => refusals.includes(refusal)) ||
    actions.some((wanted) => given.some((each) => failsLike(each, wanted))) ||
    (goals?.every((goal) => progress.results[goal]?.done) &&
      actions.some((wanted) => wanted.failure && given.some((each) => isAkin(each, wanted))));
  const hasWorked = view.commands
    ?.map(commandFacts)
    .some((each) => each.isAction && !failureOf(each));
  const endsAlike = (effect: Effect) => {
    const { changes = {} } = effect;
    // Running a change twice fails, but does no harm.
    const isRepeat =
      hasWorked &&
      effect.actions?.some(({ verb }) => verb === given.at(-1)?.verb) &&
      (effect.goals ?? []).every((goal) => progress.results[goal]?.done);
    const isNamed = idsIn(changes).some((id) => words.includes(objectOf(id).name));
    return (!hasFailed || isRepeat) && isNamed && agreesWith(changes, view);
  };
  return playedLines(step).some((line, i) => {
    const effect = rehearsal[progress.step]?.lines[i] ?? {};
    const isPrinted =
      'command' in line &&
      line.command.node === typed.node &&
      isSameCommand(textOf(line), typed.text);
    if (isPrinted && !(hasFailed && effect.actions)) return true;
    return actsAlike(effect) || (hasFailed && failsAlike(effect)) || endsAlike(effect);
  });
}

/** The lab's commands for one node. */
export function lessonOf(situation: Situation, node: string): Lesson {
  const { steps, format = 1 } = situation.lab;
  const at = situation.progress.step;
  const linesOf = (items: LabStep['parts'] | LabStep['solution'] = []) =>
    items.flatMap((item) =>
      item.kind === 'command' && item.command.node === node ? joinLines(item.command.text) : [],
    );
  const moves = steps.slice(0, at + 1).flatMap((step, index) =>
    playedLines(step).flatMap((line, i) => {
      const isHere = line.kind === 'command' && line.command.node === node;
      return (isHere && situation.rehearsal[index]?.lines[i]?.directory) || [];
    }),
  );
  return {
    situation,
    // An older or imported lab may ask for a `cd` in its prose.
    directory: format > 1 && situation.rehearsal[at] ? (moves.at(-1) ?? '/root') : undefined,
    shown: linesOf(steps[at]?.parts),
    solution: linesOf(steps[at]?.solution),
  };
}

/** One of the step's commands failed, or one of its files wasn't found, in a directory other than the step's. */
export const onOtherDirectory: Rule = (line, { lesson }) => {
  const ran = line.facts?.lines.at(-1);
  const word = ran?.directory;
  const meant = lesson?.directory;
  if (!ran?.status || !word || !meant || word === meant) return undefined;
  if (line.facts!.within !== undefined) return undefined;
  // A request or a container fails alike in every directory.
  if (line.facts!.requests.length > 0 || /^container (?!cp)/.test(line.call?.command ?? ''))
    return undefined;
  const missing = lessonWords(line.text).filter(
    (path) => /^\w.*[./]/.test(path) && ran.error.includes(`${path}: No such file`),
  );
  const at = lesson!.solution
    .map(plainLine)
    .findIndex(
      (text) =>
        quotedLike(plainLine(line.text), text) === text ||
        lessonWords(text).some((path) => missing.includes(path)),
    );
  if (at < 0 || lesson!.solution.slice(at).some(changesDirectory)) return undefined;
  return {
    tip: { kind: 'other-directory', word, meant },
    command: { node: line.node, text: `cd ${meant} && ${line.text}` },
  };
};
