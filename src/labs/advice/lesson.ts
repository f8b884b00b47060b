/** Comparisons of the learner's command with the lab: it is what the step intends, or it nearly is. */
import { distance, joinLines, nearest } from '../../lib/base';
import { commandFacts, failureOf } from '../../model';
import { changesDirectory, lessonWords, quotedLike } from '../commands/lesson-words';
import type { Situation } from '../guide/observation';
import { heldCommand } from '../progress/cards';
import { isSameCommand } from '../progress/command-attempts';
import { actionsOf, refusalsIn, type Action } from '../effects/actions';
import { partsOfLines, playedLines, type Effect } from '../effects/rehearsal';
import { idsIn, objectOf } from '../effects/object-id';
import { agreesWith } from '../effects/state';
import { isAlike } from '../guide/deeds';
import { textOf, type Check, type LabCommand, type LabStep } from '../lab/lab';
import { plainLine, type Lesson, type Line, type Rule, type Typed } from './rule';
import type { Difference } from './tips';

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
  const [step, { facts }] = [lab.steps[progress.step], typed];
  if (!step || !facts) return false;
  const hasFailed = failureOf(facts) !== undefined || facts.requests.some((each) => each.httpError);
  const isSolved = step.checks.length > 0 && progress.results.every(({ done }) => done);
  if (isSolved && !hasFailed) return true;
  const given = actionsIn(typed, situation);
  const words = facts.docker.flatMap((call) => [call.node, ...call.words.join('=').split('=')]);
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
  const [{ steps, format = 1 }, at] = [situation.lab, situation.progress.step];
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
  const [word, meant] = [ran?.directory, lesson?.directory];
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

/** The command succeeded and resembles the awaited one, but it ran elsewhere or made something else. */
export const onOtherEffect: Rule = (line, { lesson, model }) => {
  const awaited = lesson && awaitedIn(lesson.situation);
  const wanted = awaited?.effect.actions?.at(-1);
  const given =
    wanted && actionsIn(line, lesson!.situation).findLast(({ verb }) => verb === wanted.verb);
  if (!awaited || !given || given.failure || wanted.failure) return undefined;
  const { command } = awaited;
  const only = (a: Action, b: Action) => a.terms.filter((term) => !b.terms.includes(term));
  // Another tag of the image is seldom the cause, if a flag is missing too.
  const isSameImage = given.terms[0]?.split(':')[0] === wanted.terms[0]?.split(':')[0];
  const tags =
    isSameImage && only(wanted, given).length > 1 ? [given.terms[0], wanted.terms[0]] : [];
  const untagged = (terms: string[]) => terms.filter((term) => !tags.includes(term));
  const [own, step] = [untagged(only(given, wanted)), untagged(only(wanted, given))];
  if (line.node !== command.node)
    return own.length > 0 &&
      own.map((term) => term.replace(line.node, command.node)).join() === step.join()
      ? { tip: { kind: 'other-node', word: line.node, meant: command.node }, command }
      : undefined;
  const nameOf = ({ terms }: Action) =>
    terms
      .find((term) => term.startsWith('--name='))
      ?.slice('--name='.length)
      .toLowerCase();
  const [name, meant] = [nameOf(given), nameOf(wanted)];
  const isAttempt =
    name && meant ? nearest(name, [meant]) : isSameImage || wanted.verb === 'image build';
  // A service can get the rest of its settings in a later update.
  const isPartial = wanted.verb.startsWith('service ') && own.length === 0 && name === meant;
  // Until a service's tasks run, nobody knows whether its settings matter. Slower traffic only takes longer.
  const isStarting =
    wanted.verb === 'chaos traffic' ||
    model.services.some(
      (each) => each.name === (name ?? given.terms[0]) && each.running < each.desired,
    );
  if (
    !wanted.isChange ||
    !wanted.verb.includes(' ') ||
    !isAttempt ||
    isPartial ||
    isStarting ||
    step.length === 0
  )
    return undefined;
  const text = (terms: string[]) => terms.map((term) => term.replace(/=true$/, '')).join(' ');
  const kind = own.length === 0 ? 'step-also-has' : 'step-differs';
  return { tip: { kind, own: text(own), step: text(step) }, needsFix: true };
};

/** Whether a failure may come from a typo. A valid request that the engine refuses doesn't. */
const mayBeTypo = ({ facts }: Line): boolean =>
  facts !== undefined &&
  (failureOf(facts) !== undefined || facts.notFound.length > 0) &&
  facts.apiErrors.every(({ status }) => status === 400 || status === 404);

/** The fraction of a command that may differ. */
const SLIPPED = 0.25;

const wordsOf = (text: string) => plainLine(text).split(' ');
/** Excludes commands with tokens, which are filled in, and multiline commands, which are typed line by line. */
const isLiteral = (text: string) => !/\n|-token\}/.test(text);

export const onStepLine: Rule = (line, { lesson }) => {
  if (!lesson || line.facts?.status === undefined || !mayBeTypo(line)) return undefined;
  const typed = plainLine(line.text);
  const all = [...lesson.shown, ...lesson.solution];
  const isTyped = (text: string) => `&& ${quotedLike(typed, text)}`.endsWith(`&& ${text}`);
  if (all.map(plainLine).some(isTyped)) return undefined;
  const meant = closest(typed, all.filter(isLiteral));
  // An attempt at the step's task isn't a mistyped example, and the task's command stays hidden.
  if (meant === undefined || !lesson.shown.includes(meant)) return undefined;
  const tip = difference(quotedLike(typed, meant), meant);
  const { lab, progress } = lesson.situation;
  const isInGoal = ({ script }: Check) => script?.text.split(/\s+/).includes(tip.own);
  if (lab.steps[progress.step]?.checks.some(isInGoal)) return undefined;
  return { tip, command: { node: line.node, text: meant } };
};

function closest(typed: string, commands: readonly string[]): string | undefined {
  const far = (text: string) => distance(typed.toLowerCase(), plainLine(text).toLowerCase());
  const isPart = (whole: string, part: string) =>
    whole.startsWith(`${part} `) || whole.endsWith(` ${part}`);
  const isLike = (text: string) =>
    isPart(text, typed) || typed.startsWith(`${text} `) || far(text) <= SLIPPED * text.length;
  return commands.filter(isLike).toSorted((a, b) => far(a) - far(b))[0];
}

/** Describes the words that differ, ignoring the common prefix and suffix. */
function difference(typed: string, meant: string): Difference {
  const [own, other] = [wordsOf(typed), wordsOf(meant)];
  const alike = (at: number) => own.length > 0 && own.at(at) === other.at(at);
  while (alike(0)) for (const words of [own, other]) words.shift();
  if (own.length === 0) return { kind: 'step-continues', own: '', step: other.join(' ') };
  while (alike(-1)) for (const words of [own, other]) words.pop();
  const kind =
    own.length === 0 ? 'step-also-has' : other.length === 0 ? 'step-lacks' : 'step-differs';
  return { kind, own: own.join(' '), step: other.join(' ') };
}
