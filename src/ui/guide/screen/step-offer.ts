/** The view tabs and controls that a lab offers. A guided lab offers only those that its current step uses. */
import { isChallenge, type Lab, type LabStep } from '../../../labs/index.ts';
import { chaosCallsIn, dockerCallsIn, lessonWords } from '../../../labs/commands/lesson-words.ts';
import { proseOf, stepScreen, typedIn, viewsNamedIn } from './lab-screen.ts';

export interface StepOffer {
  /** From `VIEW_NAMES`. */
  readonly views: readonly string[];
  /** From `CONTROL_NAMES`. */
  readonly controls: readonly string[];
  readonly isCalm: boolean;
  readonly isPlain: boolean;
  readonly hasStory: boolean;
  readonly listsStory?: true;
}

// untranslated: commands
const UPDATES = new Set(['service update', 'service rollback', 'node update', 'stack deploy']);
// untranslated: commands
const ENDINGS = new Set(['container kill', 'container stop', 'container rm', 'swarm leave']);
const DISRUPTIVE_PROGRAMS = new Set(['systemctl', 'reboot', 'poweroff', 'shutdown', 'iptables']);
// untranslated: lab syntax
const TIMED_VIEWS = new Set(['Raft', 'Gossip']);
const SPEED = /\b(simulation speed|pause time|set the speed)\b|\d×/i;
const TIMELINE = /\b(rewind|timeline\b|request strip\b)/i;

/** Challenges and exams keep their screens, because a control that appears would be a hint. */
const isGuided = (lab: Lab) => !isChallenge(lab) && !lab.isExam && lab.source === undefined;

/** Everything that some steps say or type, for finding what they mention. */
function wholeText(lab: Lab, steps: readonly LabStep[]): string {
  const texts = steps.flatMap((step) => [
    step === lab.steps[0] ? lab.intro : '',
    proseOf(step),
    ...typedIn(step),
    ...step.hints,
    ...step.parts.flatMap((part) =>
      'question' in part ? [part.question.ask, part.question.after] : [],
    ),
  ]);
  return texts.join('\n');
}

/** The `chaos` commands of a step, including those that the lab itself runs. */
export const chaosOf = (step: LabStep): string[][] =>
  [
    ...typedIn(step),
    ...step.setup.flatMap((act) => (act.kind === 'chaos' ? `chaos ${act.line}` : [])),
  ].flatMap(chaosCallsIn);

/** Whether a step opens a file for work on a project. A store's program has Break it instead of a timeline. */
const editsProject = (lab: Lab, steps: readonly LabStep[]): boolean =>
  steps.some(({ show }) => show?.edit) &&
  !lab.steps.some(({ checks }) => checks.some(({ store }) => store));

/** Whether a step is about something that unfolds over time: a fault, traffic, an update or a rewind. */
function usesTime(lab: Lab, step: LabStep): boolean {
  if (step.show?.story || TIMED_VIEWS.has(stepScreen(lab, step).view ?? '')) return true;
  const text = wholeText(lab, [step]);
  if (chaosOf(step).length > 0 || SPEED.test(text) || TIMELINE.test(text)) return true;
  const lines = typedIn(step);
  if (lines.flatMap(lessonWords).some((word) => DISRUPTIVE_PROGRAMS.has(word))) return true;
  // Only a swarm reacts when a container ends.
  return lines
    .flatMap(dockerCallsIn)
    .some(({ name }) => UPDATES.has(name) || (lab.nodes > 1 && ENDINGS.has(name)));
}

function viewsOf(lab: Lab, steps: readonly LabStep[]): readonly string[] {
  const shown = steps.flatMap((step) => stepScreen(lab, step).view ?? []);
  // untranslated: lab syntax
  return [...new Set(['Overview', ...shown, ...viewsNamedIn(wholeText(lab, steps))])];
}

function controlsOf(lab: Lab, steps: readonly LabStep[], hasTime: boolean): readonly string[] {
  // Format 1 promises the controls that its English text mentions. Later formats go by the commands.
  const text = lab.format === 1 ? wholeText(lab, steps) : '';
  const faults = steps.flatMap(typedIn).flatMap(chaosCallsIn);
  const uses = (...verbs: string[]) => faults.some(([verb = '']) => verbs.includes(verb));
  // In a swarm, timeouts take a while, and elections and updates are worth watching twice.
  const isCluster = lab.nodes > 1;
  const needs = {
    clock: (isCluster && hasTime) || SPEED.test(text),
    rewind: (isCluster && hasTime) || editsProject(lab, steps) || /\brewind/i.test(text),
    faults:
      isCluster &&
      (uses('cut', 'partition') || /\bcut links\b|\bchaos (cut|partition)\b/i.test(text)),
    nodes: uses('add') || /(?<![\w-])add (a )?node\b|\bchaos add\b/i.test(text),
  };
  return Object.entries(needs).flatMap(([control, isNeeded]) => (isNeeded ? control : []));
}

/** `step` is undefined at the end of the lab. */
export function stepOffer(lab: Lab, step: LabStep | undefined): StepOffer {
  const isPlain = lab.screen === 'plain';
  const isCalm = isPlain || (lab.screen === undefined && isGuided(lab));
  const steps = isCalm ? lab.steps.filter((each) => each === step) : lab.steps;
  const hasTime = !isCalm || steps.some((each) => usesTime(lab, each));
  return {
    views: lab.views ?? viewsOf(lab, steps),
    controls: lab.controls ?? controlsOf(lab, steps, hasTime),
    isCalm,
    isPlain,
    hasStory:
      step?.show?.story ??
      ((hasTime && !isPlain && lab.path !== 'containers') || editsProject(lab, steps)),
    ...(step?.show?.story && { listsStory: true }),
  };
}

/**
 * The node that fills the Overview. A cluster can have more nodes than its lab asks for, as a real one often does,
 * and only the picture of one node has images and the browser.
 */
export function nodeToOpen(lab: Lab, { show }: LabStep): string | undefined {
  const isForOneNode =
    lab.nodes === 1 && !(lab.controls ?? controlsOf(lab, lab.steps, false)).includes('nodes');
  // A Compose project runs on one node.
  const project =
    show?.edit && /(^|\/|-)compose\b[^/]*$/.test(show.edit.path) ? show.edit.node : undefined;
  // untranslated: a node's name
  return show?.inside ?? project ?? (isForOneNode || show?.browser ? 'node1' : undefined);
}
