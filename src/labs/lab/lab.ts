/**
 * The lab data model: steps with prose, commands, files, questions, and checks on the cluster's state. Labs
 * contain no code of their own. `readLab` builds one from text (docs/reference/lab-syntax.md).
 */
import type { DrillAction } from '../../host/index.ts';
import type { Topic } from '../../model/host/topics.ts';
import type { Survival } from '../../model/try/survival.ts';
import type { Statement } from '../../sim/conditions/index.ts';
import type { CheckResult, LabView } from '../../sim/conditions/view.ts';
import type { Action, Setup, Shell, Typed } from '../../sim/script/actions.ts';
import type { StoreGoal } from '../search/goal.ts';
import type { ClickTarget } from './click-answers.ts';

export interface Check {
  readonly sentence: string;
  /** The sentence as data. A script's title has none. */
  readonly statement?: Statement;
  /** B in "A while B". The statement is then A's. */
  readonly proviso?: Check;
  /** The text that the guide shows in place of the check sentence, such as "nginx answered your request". */
  readonly goal?: string;
  /** Line number in the lab's text. */
  readonly line?: number;
  /** The check passes once this script exits with code 0 on its node. */
  readonly script?: LabScript;
  /** The check passes once a copy of the cluster has survived these failures. */
  readonly survival?: Survival;
  /** The check is decided by trials on a copy of the cluster. */
  readonly store?: StoreGoal;
  /** The check passes once the learner has run this drill, and a copy of the cluster has survived it. */
  readonly drill?: readonly DrillLine[];
  evaluate(view: LabView): CheckResult;
}

export type DrillLine = DrillAction | DrillCheck;

export interface DrillCheck extends LabScript {
  readonly kind: 'check';
  /** Markdown for a learner whose failure Why? can't explain. */
  readonly hint?: string | undefined;
}

/** Whether a check is decided by playing failures on a copy of the cluster. */
export const isPlayed = ({ survival, store, drill }: Check): boolean =>
  Boolean(survival ?? store ?? drill);

export const hasDrills = (step: LabStep | undefined): boolean =>
  step?.checks.some(({ drill }) => drill) ?? false;

/** Any solution that survives a lab's drills counts, so the guide doesn't compare it with the author's. */
export const isOpenEnded = ({ steps }: Lab): boolean => steps.some(hasDrills);

export interface LabScript {
  readonly node: string;
  readonly text: string;
}

export { shellName } from '../../sim/script/actions.ts';
export type LabShell = Shell;

/** The place in a Markdown lesson that a block was imported from. */
export interface LabSource {
  readonly file: string;
  readonly line: number;
}

/** A page of a Markdown lesson. */
export interface LessonPage {
  readonly file: string;
  readonly title: string;
  /** The titles of the chapters around it, outermost first. */
  readonly chapters: readonly string[];
}

/** A heading of a Markdown lesson. The page's title has level 1. */
export interface LessonHeading {
  readonly level: number;
  readonly text: string;
}

/** One command that the guide offers to run. */
export interface LabCommand extends LabShell {
  /** The command line, which may contain `{worker-token}` and `{manager-token}`. */
  readonly text: string;
  /** The learner must type the command; there is no button. */
  readonly byHand?: boolean;
  /** The command is meant to fail, and the text after it explains the error. */
  readonly fails?: boolean;
  /**
   * The manager whose join tokens replace `{worker-token}` and `{manager-token}` in this command. Needed in labs
   * that can have several swarms.
   */
  readonly of?: string;
  /** The learner has to complete the command, as in `docker stop <id>`. No solution runs it. */
  readonly isTemplate?: boolean;
  /** Where in its terminal it belongs: the node's own shell, a container's shell, or a program's prompt. */
  readonly place?: 'outside' | 'inside' | 'prompt';
  /** Later commands belong at a prompt that this one opens. */
  readonly opens?: boolean;
  /** The place is a guess. Without a place, it is the prompt that the opening command happens to leave. */
  readonly isUnsure?: boolean;
  /** The lesson's author has excluded it. It has no button, and isn't tested. */
  readonly isSkipped?: boolean;
  readonly source?: LabSource;
}
/** A file that the guide offers to write, or that the learner types in the editor. */
export interface LabFile {
  readonly node: string;
  /** The file's absolute path on the node. */
  readonly path: string;
  readonly text: string;
  readonly source?: LabSource;
}
export interface LabChoice {
  readonly text: string;
  readonly isRight: boolean;
  /** Feedback for a learner who picks this choice. */
  readonly why?: string;
}
export interface LabQuestion {
  /** The question's text. It is Markdown, as are the choices and the explanation shown after the answer. */
  readonly ask: string;
  readonly choices: readonly LabChoice[];
  /** Accepted typed answers for a question without choices, normalized by `plainAnswer`. */
  readonly answers: readonly string[];
  /** Wrong typed answers that have their own feedback, normalized like `answers`. */
  readonly mistakes?: readonly LabChoice[];
  /** A command whose output is the correct answer. */
  readonly asks?: { readonly node: string; readonly text: string };
  /** Set if the learner answers this prediction by clicking an object in the picture. */
  readonly click?: ClickTarget;
  /** The name of a puzzle. Any moves that win it are a right answer. */
  readonly puzzle?: string;
  /** In a student's copy of an exam, which lacks the answer: how many choices are right. */
  readonly sealed?: 'one' | 'several';
  readonly after: string;
  /**
   * For a prediction (a question asked before a command runs): a check that passes once that command has had its
   * intended effect.
   */
  readonly expect?: Check;
  /** The step of a built-in lab that teaches the answer, by lab ID and step title. */
  readonly see?: { readonly lab: string; readonly step: string };
}
/** A question that learners answer in their own words. It has no key, and its step has nothing else to grade. */
export interface OpenQuestion {
  readonly kind: 'open';
  readonly markdown: string;
  /** The author's answer, as Markdown. It is '' if there is none, as in the students' copy of an assignment. */
  readonly sample: string;
}
/** A box in a picture, such as a node, service or port. */
export interface PictureBox {
  /** Label of the arrow that points to the box; undefined if there is no arrow. */
  readonly arrow?: string;
  readonly name: string;
  readonly note: string;
  /** The box's contents, such as tasks or files. */
  readonly holds: readonly string[];
}
/**
 * One block of a lab step's content, such as prose, a command or a question. Blocks are listed in the order
 * that they are displayed.
 */
export type LabPart =
  | { readonly kind: 'prose'; readonly markdown: string }
  /** A goal for which the learner has to find the command. */
  | { readonly kind: 'task'; readonly markdown: string }
  | { readonly kind: 'command'; readonly command: LabCommand }
  | { readonly kind: 'file'; readonly file: LabFile }
  | { readonly kind: 'picture'; readonly rows: readonly (readonly PictureBox[])[] }
  /** The source of a what-if: a comparison of two copies of the learner's cluster (demos/what-if.ts). */
  | { readonly kind: 'whatif'; readonly text: string }
  | { readonly kind: 'question'; readonly question: LabQuestion }
  | OpenQuestion
  /** A question that the output of the next command answers. */
  | { readonly kind: 'prediction'; readonly question: LabQuestion };

/** An action that a lab performs on the nodes automatically, without the learner. */
export type LabAct =
  | { readonly kind: 'file'; readonly file: LabFile }
  | Setup
  /** A `chaos` command that runs `after` virtual seconds after the step or lab starts. */
  | { readonly kind: 'chaos'; readonly after: number; readonly line: string };

/** One line of a solution: a heading, a command, or a condition to wait for. */
export type SolutionLine =
  | { readonly kind: 'step'; readonly title: string }
  | { readonly kind: 'command'; readonly command: LabCommand; readonly typed?: Typed }
  | { readonly kind: 'wait'; readonly check: Check }
  | Exclude<Action, { kind: 'command' | 'wait' }>
  | LabWrite;

/**
 * A line of a lab's solution that writes a file. The contents come from the file with this path in the lab
 * step.
 */
export interface LabWrite {
  readonly kind: 'write';
  readonly path: string;
  readonly step: string;
  /**
   * How many earlier solution lines in this step wrote the same path. It selects the version to write when the
   * step offers several versions of the file.
   */
  readonly earlier?: number;
}

/** The view, layout and highlights that a step asks for. The guide picks defaults for omitted fields. */
export interface LabShow {
  /** The line of the lab's text at which these display settings are written. */
  readonly line: number;
  /** One of `VIEW_NAMES`. */
  readonly view?: string;
  /** Which pane gets most of the height. */
  readonly split?: 'picture' | 'even' | 'terminal';
  /** The node that the Overview zooms in on. By default, it shows all nodes. */
  readonly inside?: string;
  /** The objects to highlight in the view, as `KIND:NAME`. */
  readonly highlight: readonly string[];
  /** Sentences that are drawn as goals, but not checked. They stand for what a check script wants. */
  readonly goals?: readonly Check[];
  /** The settings to draw inside containers, instead of those that the step's commands are about. */
  readonly settings?: readonly Topic[];
  /** Whether the timeline tells the story of each command. */
  readonly story?: boolean;
  /** The port whose page a small browser in the picture shows. */
  readonly browser?: number;
  /** The file that the editor opens, at the first line that starts with `at`. */
  readonly edit?: { readonly node: string; readonly path: string; readonly at: string };
  /** The command that deploys that file, which Break it runs first. */
  readonly deploy?: string;
  /** The service whose replicas are charted with the clients' requests. */
  readonly chart?: string;
  /** The simulation speed while a command that was typed on node1 runs. */
  readonly speed?: number;
  /** The folder on node1 that a button downloads. */
  readonly download?: string;
}

export interface LabStep {
  /** The step's name in links and tables, which stays the same when its title is reworded. */
  readonly id: string;
  readonly title: string;
  /** Line number of the step's heading in the lab's text. */
  readonly line: number;
  readonly show?: LabShow;
  /** The page of an imported lesson that starts here. */
  readonly page?: LessonPage;
  /** Its headings in an imported lesson, unless that is one heading of level 2. */
  readonly headings?: readonly LessonHeading[];
  /** The names and data URLs of pictures, which any step of an imported lesson can show. */
  readonly images?: readonly (readonly [name: string, data: string])[];
  readonly setup: readonly LabAct[];
  readonly parts: readonly LabPart[];
  readonly checks: readonly Check[];
  /** The step's hints, which are revealed one at a time. */
  readonly hints: readonly string[];
  /** The step's solution, without headings. */
  readonly solution: readonly SolutionLine[];
  /** What the author states that the step assumes, in addition to what is derived (assumptions/derive.ts). */
  readonly assumes?: readonly Check[];
  /** Whether the author has turned off the derived assumptions. */
  readonly assumesNothingElse?: boolean;
  /** Checks that must pass at the start of the step. Only verification runs them. */
  readonly evidence?: readonly Check[];
  readonly alternatives?: readonly LabAlternative[];
  /** Set by plays.ts when it has replaced the solution with one that the checks must reject. */
  readonly mustFail?: boolean;
  /** With `mustFail`, the title of the drill that must reject it. */
  readonly rejectedBy?: string | undefined;
}

/** Another solution, right or wrong, that a learner might try. Verification runs it to test the step's checks. */
export interface LabAlternative {
  readonly title: string;
  readonly mustFail: boolean;
  readonly solution: readonly SolutionLine[];
}

export interface LabVariation {
  /** The number of this variation of the lab, counted from 1. */
  readonly number: number;
  readonly count: number;
  /**
   * The number of choices in the first line of the `vary` block. Variations 1 to `cases` cover each choice once.
   */
  readonly cases: number;
  /** The value of each placeholder. */
  readonly values: ReadonlyMap<string, string>;
}

/** A what-if with a parameter, which is offered after its step and after the lab, and runs on a new cluster. */
export interface Experiment {
  readonly line: number;
  /** The question that it answers, as plain text. */
  readonly ask: string;
  readonly nodes: number;
  /** If set, the nodes start as a swarm. */
  readonly managers?: number;
  /** What to draw and measure instead of the swarm. */
  readonly view?: 'Gossip' | 'Build' | 'Layers' | 'Health';
  readonly text: string;
}

export interface LabSettings {
  readonly title: string;
  readonly minutes: number;
  readonly nodes: number;
  /** If set, the nodes start as one swarm with this many managers. */
  readonly managers?: number;
  readonly seed: number;
  /** The Docker version that the lab starts with, if it names one: "20.10". */
  readonly engine?: string;
  /** Further versions that the lab must pass with. */
  readonly otherEngines?: readonly string[];
  /** The time that an engine takes to start a container, if not the default. */
  readonly containerStartUs?: number;
  /** The text shown when all steps are done. */
  readonly ending: string;
  /** The view that is open when the lab starts. */
  readonly view?: string;
  /** The lab's group in a lab catalog, such as "containers". */
  readonly path?: string;
  /** File name of a saved run; the lab starts from the end of that run. */
  readonly start?: string;
  /** The file name of the Markdown lesson that the lab was imported from, or of its first page. */
  readonly source?: string;
  /** One line that describes the lab in a catalog. */
  readonly summary?: string;
  readonly keywords?: readonly string[];
  /** IDs of the labs to take first. */
  readonly requires?: readonly string[];
  /** The views that the lab offers, from `VIEW_NAMES`. Defaults to the views that the lab mentions. */
  readonly views?: readonly string[];
  /** The controls that the lab offers, from `CONTROL_NAMES`. By default, those that it needs. */
  readonly controls?: readonly string[];
  /** A plain screen leaves out the tools and details that a beginner has no use for. */
  readonly screen?: 'plain' | 'full';
  /**
   * Converts progress saved before the lab was rewritten: for each step of its original version, the number of
   * the step that replaced it, counted from 1.
   */
  readonly renumbered?: readonly number[];
  /** The path of the folder on node1 whose files the learner writes in their own way. */
  readonly project?: string;
  /** The lab's place in a course, from 1. The learner can start it with the project from the chapter before. */
  readonly chapter?: number;
}

export interface Lab extends LabSettings {
  /** The version of the lab syntax. */
  readonly format?: number;
  readonly id: string;
  /** Prose before the first step; '' if there is none. */
  readonly intro: string;
  /** Actions that run before the first step. */
  readonly setup: readonly LabAct[];
  /** The contents of the saved run that the lab starts from, if any. */
  readonly run?: string;
  /** Markdown that is shown after the last step, to sum up the lab's commands. */
  readonly recap?: string;
  readonly experiment?: Experiment;
  readonly variation?: LabVariation;
  /** In an exam, the page gives no help, and first answers count. */
  readonly isExam?: boolean;
  readonly steps: readonly LabStep[];
}

/** Whether a setup action writes a file of the lab's project. The learner's own files take its place. */
export const isProjectFile = ({ project }: Lab, act: LabAct): act is LabAct & { kind: 'file' } =>
  act.kind === 'file' &&
  project !== undefined &&
  act.file.node === 'node1' &&
  act.file.path.startsWith(`${project}/`);

/** Whether a lab is a troubleshooting challenge, whose cause the page must not give away. */
export const isIncident = ({ path }: { readonly path?: string | undefined }): boolean =>
  path === 'incidents';

/** Whether a lab is a single task that tests one skill (docs/learn/practice.md). */
export const isPractice = ({ path }: { readonly path?: string | undefined }): boolean =>
  path === 'practice';

/** Whether a lab gives only a goal, and leaves the route to the learner. */
export const isChallenge = (lab: Pick<Lab, 'path'>): boolean =>
  lab.path === 'challenges' || isIncident(lab) || isPractice(lab);

/** Whether a step has only the lab's experiment, and perhaps text that introduces it. */
export const isExperimentOnly = (lab: Lab, step: LabStep): boolean =>
  step === stepWithExperiment(lab) &&
  step.checks.length + step.solution.length === 0 &&
  step.parts.every(({ kind }) => kind === 'prose');

const stepWithExperiment = ({ steps, experiment }: Lab) =>
  experiment && steps.findLast(({ line }) => line < experiment.line);

/** The step that offers the lab's experiment. A last step with other work leaves that to the lab's end. */
export function experimentStep(lab: Lab): LabStep | undefined {
  const step = stepWithExperiment(lab);
  return step && (step !== lab.steps.at(-1) || isExperimentOnly(lab, step)) ? step : undefined;
}

/** The puzzle that a step asks for, and the index of its question among the step's parts. */
export const puzzleIn = (step: Pick<LabStep, 'parts'> | undefined) =>
  step?.parts.flatMap((part, at) =>
    part.kind === 'question' && part.question.puzzle ? { name: part.question.puzzle, at } : [],
  )[0];

export const openQuestionIn = (step: Pick<LabStep, 'parts'> | undefined) =>
  step?.parts.find((part) => part.kind === 'open');

/** The command line of a solution's line, or '' if it has none. */
export function textOf(line: SolutionLine): string {
  if (line.kind === 'chaos') return `chaos ${line.line}`;
  return line.kind === 'command' ? line.command.text : '';
}

/**
 * Returns the file that a line of the lab's solution writes. A step may offer several versions of a file,
 * which are used in order; any further writes repeat the last version.
 */
export function fileOf(
  step: LabStep | undefined,
  { path, earlier = 0 }: LabWrite,
): LabFile | undefined {
  const files = (step?.parts ?? []).flatMap((part) =>
    part.kind === 'file' && part.file.path === path ? [part.file] : [],
  );
  return files[earlier] ?? files.at(-1);
}

/** A lab's complete solution, with step headings. */
export function solutionOf(lab: Lab): SolutionLine[] {
  return lab.steps.flatMap(({ title, solution }) => [{ kind: 'step', title }, ...solution]);
}

/** Builds a step's default solution, which runs every command and writes every file that the step shows. */
export function shownSolution({ title, parts }: Pick<LabStep, 'title' | 'parts'>): SolutionLine[] {
  return parts.flatMap((part): SolutionLine[] => {
    if (part.kind === 'command')
      return part.command.isTemplate || part.command.isSkipped ? [] : [part];
    return part.kind === 'file' ? [{ kind: 'write', path: part.file.path, step: title }] : [];
  });
}
