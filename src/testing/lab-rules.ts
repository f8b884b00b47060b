/** The rules that every built-in lab follows, beyond being valid (CONTRIBUTING.md#add-a-built-in-lab). */
import { cardsOf } from '../labs/progress/cards.ts';
import { allows } from '../labs/progress/help.ts';
import {
  hasDrills,
  isChallenge,
  isExperimentOnly,
  isIncident,
  isPractice,
  openQuestionIn,
  type Lab,
  type LabPart,
  type LabStep,
} from '../labs/lab/lab.ts';
import { untaught } from './taught-commands.ts';

/** The pace of a careful learner, for estimating a lab's duration: words read and actions done per minute. */
const WORDS_A_MINUTE = 130;
const ACTIONS_PER_MINUTE = 2;
const PARAGRAPH_WORDS = 55;
const CARD_WORDS = 60;
const PATHS = new Set(['containers', 'swarm', 'inside']);
const SUMMARY_LENGTH = 90;
const COMMAND_LINE_LENGTH = 100;

const wordsIn = (text: string) => text.match(/\S+/g)?.length ?? 0;
const textsOf = (parts: readonly LabPart[]) =>
  parts.flatMap((part) => ('markdown' in part ? part.markdown : []));

/** The words that a card shows before any answer: its prose, tasks, questions and choices. */
function cardWords(parts: readonly LabPart[]): number {
  const asked = parts.flatMap((part) =>
    'question' in part ? [part.question.ask, ...part.question.choices.map(({ text }) => text)] : [],
  );
  return wordsIn([...textsOf(parts), ...asked].join(' '));
}

const longCards = (step: LabStep) =>
  cardsOf(step).flatMap((card, i) => {
    const words = cardWords(card.map((at) => step.parts[at]!));
    return words > CARD_WORDS
      ? `has at most ${CARD_WORDS} words in card ${i + 1}, not ${words}`
      : [];
  });

/** Whether a lab is a review quiz, which has questions and then tasks. */
export const isQuiz = ({ id }: Lab): boolean => id.endsWith('-review');

const predictsBeforeTask = ({ parts }: LabStep) =>
  /prediction.*task/.test(parts.map(({ kind }) => kind).join());

/** Returns the rules that `lab` breaks. `labs` are all built-in labs. */
export function brokenRules(lab: Lab, labs: readonly Lab[]): string[] {
  if (isPractice(lab)) return broken(practiceRules(lab, labs));
  // Like an experiment, an open question isn't needed to complete the lab, so it adds no minutes.
  const parts = lab.steps.flatMap((step) => (openQuestionIn(step) ? [] : step.parts));
  const has = (kind: LabPart['kind']) => parts.some((part) => part.kind === kind);
  // An exercise must be worked out, and then typed.
  const actions = parts.reduce(
    (sum, { kind }) => sum + (kind === 'task' ? 2 : kind === 'prose' ? 0 : 1),
    0,
  );
  const minutes =
    wordsIn([lab.intro, ...textsOf(parts)].join(' ')) / WORDS_A_MINUTE +
    actions / ACTIONS_PER_MINUTE;
  const { summary = '', keywords = [], requires, renumbered = [] } = lab;
  const longest = lab.project ? 25 : 15;
  const rules: Record<string, boolean> = {
    [`has a summary of at most ${SUMMARY_LENGTH} characters`]:
      summary !== '' && summary.length <= SUMMARY_LENGTH,
    'names its Docker versions': lab.engine !== undefined,
    'has at least three keywords': keywords.length >= 3,
    'requires built-in labs, or none':
      requires?.every((id) => id !== lab.id && labs.some((other) => other.id === id)) ?? false,
    // An introduction or a prediction would give away an incident's cause.
    ...(isIncident(lab)
      ? incidentRules(lab)
      : {
          'says in its introduction what you will be able to do': /\bable to\b/.test(lab.intro),
          // A project can be solved in any way, so its drills take the place of predictions.
          'has a prediction': isQuiz(lab) || has('prediction') || lab.steps.some(hasDrills),
        }),
    'gives its experiment a step of its own':
      !lab.experiment || lab.steps.some((step) => isExperimentOnly(lab, step)),
    'has a task': has('task'),
    // An open prediction hides what follows it.
    'shows each task of a challenge before its prediction':
      !isChallenge(lab) || !lab.steps.some(predictsBeforeTask),
    'has a recap': isQuiz(lab) || lab.recap !== undefined,
    [`takes 5 to ${longest} minutes`]: lab.minutes >= 5 && lab.minutes <= longest,
    [`declares at least its estimated ${Math.ceil(minutes)} minutes`]: minutes <= lab.minutes,
    'renumbers its earlier steps in order': renumbered.every(
      (step, i) => step <= lab.steps.length && step >= (renumbered[i - 1] ?? 1),
    ),
    'gives each step its own title':
      new Set(lab.steps.map(({ title }) => title)).size === lab.steps.length,
  };
  const inSteps = lab.steps.flatMap((step) =>
    [
      ...broken(stepRules(step, lab, labs)),
      ...(PATHS.has(lab.path ?? '') ? longCards(step) : []),
      ...(isChallenge(lab) ? [] : untaught(lab, step, labs)).map(
        (needed) => `hides \`${needed}\` only after a lab has taught it`,
      ),
    ].map((rule) => `"${step.title}" ${rule}`),
  );
  return [...broken(rules), ...inSteps];
}

function incidentRules({ steps, setup, variation, recap = '' }: Lab) {
  const { parts, checks, hints, evidence = [], alternatives = [] } = steps[0]!;
  return {
    'has one step, which starts with a quoted report':
      steps.length === 1 && textsOf(parts)[0]!.startsWith('> '),
    'shows no command': parts.every(({ kind }) => kind !== 'command'),
    // Require a single check. A check stays passed once it has passed, so with several, a learner could finish
    // without ever satisfying all of them at once.
    'has a single check script': checks.length === 1 && checks[0]!.script !== undefined,
    'has three hints': hints.length === 3 && !hints.includes(''),
    'has variations and evidence': variation !== undefined && evidence.length > 0,
    'accepts another fix, and rejects a wrong one':
      new Set(alternatives.map(({ mustFail }) => mustFail)).size === 2,
    'has a debrief': /Cause:[^]*Evidence:[^]*Prevention:/.test(recap),
    'uses no chaos fault, which `chaos list` would give away':
      !JSON.stringify(setup).includes('chaos'),
  };
}

function practiceRules(
  { steps, requires = [], variation, ending, minutes }: Lab,
  labs: readonly Lab[],
) {
  const { parts, checks, hints, alternatives = [] } = steps[0]!;
  const kinds = parts.map(({ kind }) => kind).filter((kind) => kind !== 'prose');
  return {
    'has one step, with only text and a task': steps.length === 1 && kinds.join() === 'task',
    'names the labs that teach it':
      requires.length > 0 && requires.every((id) => labs.some((lab) => lab.id === id)),
    'has a single check script': checks.length === 1 && checks[0]!.script !== undefined,
    'hints at the idea, and then at a command with blanks':
      hints.length === 2 && !hints[0]!.includes('`docker ') && hints[1]!.includes('___'),
    'has five variations': variation?.count === 5,
    'accepts another route, and rejects a wrong one':
      new Set(alternatives.map(({ mustFail }) => mustFail)).size === 2,
    'has an ending, and takes at most 3 minutes': ending !== '' && minutes <= 3,
  };
}

const broken = (rules: Record<string, boolean>) =>
  Object.keys(rules).filter((rule) => !rules[rule]);

function stepRules(step: LabStep, lab: Lab, labs: readonly Lab[]) {
  const isReview = isQuiz(lab);
  const isExperiment = isExperimentOnly(lab, step);
  const open = openQuestionIn(step);
  const { parts, checks, solution, hints, show } = step;
  const questions = parts.flatMap((part) => ('question' in part ? part.question : []));
  const commands = parts.flatMap((part) => (part.kind === 'command' ? part.command.text : []));
  const paragraphs = textsOf(parts).flatMap((text) => text.split(/\n\s*\n|\n(?=- |\d+\. )/));
  const isLeftToLearner = solution.some((line) =>
    line.kind === 'command' ? !commands.includes(line.command.text) : line.kind === 'chaos',
  );
  return {
    'has something to type or answer':
      isExperiment ||
      open !== undefined ||
      hasDrills(step) ||
      solution.length + questions.length > 0,
    'gives its open question a sample answer': open?.sample !== '',
    'names its view':
      isReview || isExperiment || !allows('views', { lab }) || show?.view !== undefined,
    [`has paragraphs of at most ${PARAGRAPH_WORDS} words`]: paragraphs.every(
      (text) => wordsIn(text) <= PARAGRAPH_WORDS,
    ),
    [`has command lines of at most ${COMMAND_LINE_LENGTH} characters`]: commands.every((text) =>
      text.split('\n').every((line) => line.length <= COMMAND_LINE_LENGTH),
    ),
    'checks what happened, and not only what was printed': checks.every(
      ({ sentence }) => !/^\w+ printed /.test(sentence),
    ),
    'gives a goal to each check of the terminal': checks.every(
      ({ sentence, goal, script }) => script || goal !== undefined || !/ printed /.test(sentence),
    ),
    'labels each goal that joins two sentences': checks.every(
      ({ proviso, goal }) => !proviso || goal !== undefined,
    ),
    'gives each task a check, a hint, and a solution that the text does not show':
      !parts.some(({ kind }) => kind === 'task') ||
      (checks.length > 0 && (hints.length > 0 || hasDrills(step)) && isLeftToLearner),
    'says what each prediction expects': parts.every(
      (part) => part.kind !== 'prediction' || part.question.expect !== undefined,
    ),
    'explains each answer, and each wrong choice': questions.every(
      ({ after, choices }) => after !== '' && choices.every(({ isRight, why }) => isRight || why),
    ),
    'links each review question to an existing step': questions.every(({ see }) =>
      see
        ? labs.some(({ id, steps }) => id === see.lab && steps.some((s) => s.id === see.step))
        : !isReview,
    ),
  };
}
