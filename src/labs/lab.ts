/**
 * A lab as data: steps with prose, commands, files, questions, and what the cluster must then show. No lab
 * has code of its own. `readLab` makes it from a text (docs/labs.md).
 */
import type { CheckResult, LabView } from './view';

export interface Check {
  readonly sentence: string;
  /** Of the lab's text. */
  readonly line?: number;
  /** It holds once this ends well on that machine. */
  readonly script?: LabScript;
  evaluate(view: LabView): CheckResult;
}

export interface LabScript {
  readonly node: string;
  readonly text: string;
}

/** Where something is typed: `node1`, or `node1:2` for a second shell there. */
export interface LabShell {
  readonly node: string;
  /** 1 is the second shell. Without it, the machine's own is meant. */
  readonly slot?: number;
}

/** As a lab's text has it. */
export const shellName = ({ node, slot = 0 }: LabShell): string =>
  slot === 0 ? node : `${node}:${slot + 1}`;

/** One command that the guide offers to run. */
export interface LabCommand extends LabShell {
  /** May hold `{worker-token}` and `{manager-token}`. */
  readonly text: string;
  /** One types it oneself: there is no button. */
  readonly byHand?: boolean;
  /** The manager whose swarm the tokens are of, where there may be several. */
  readonly of?: string;
}
/** A file that the guide offers to write, or that one types in the editor. */
export interface LabFile {
  readonly node: string;
  /** Absolute. */
  readonly path: string;
  readonly text: string;
}
export interface LabQuestion {
  /** Markdown, as are the choices and what is said after the answer. */
  readonly ask: string;
  readonly choices: readonly { readonly text: string; readonly isRight: boolean }[];
  /** What may be typed where there is nothing to choose, as `plainAnswer` has it. */
  readonly answers: readonly string[];
  /** A command whose output is the right answer. */
  readonly asks?: { readonly node: string; readonly text: string };
  readonly after: string;
}
/** A box of a picture: a machine, a service, a port. */
export interface PictureBox {
  /** What the arrow that leads to it says; undefined where none does. */
  readonly arrow?: string;
  readonly name: string;
  readonly note: string;
  /** What is in it: tasks, files. */
  readonly holds: readonly string[];
}
/** A step's text in the order of the page. */
export type LabPart =
  | { readonly kind: 'prose'; readonly markdown: string }
  | { readonly kind: 'command'; readonly command: LabCommand }
  | { readonly kind: 'file'; readonly file: LabFile }
  | { readonly kind: 'picture'; readonly rows: readonly (readonly PictureBox[])[] }
  | { readonly kind: 'question'; readonly question: LabQuestion }
  /** Answered by what the next command shows. */
  | { readonly kind: 'prediction'; readonly question: LabQuestion };

/** What is done to the machines without the learner. */
export type LabAct =
  | { readonly kind: 'file'; readonly file: LabFile }
  | { readonly kind: 'script'; readonly node: string; readonly text: string }
  /** So many virtual seconds after the step, or the lab, has begun. */
  | { readonly kind: 'chaos'; readonly after: number; readonly line: string };

/** What a line is typed for, and so how long it is waited for. */
export type Typed = 'shell' | 'program' | 'moment';

/** One line of a solution: a heading, a command, or a condition to wait for. */
export type SolutionLine =
  | { readonly kind: 'step'; readonly title: string }
  | { readonly kind: 'command'; readonly command: LabCommand; readonly typed?: Typed }
  /** Keys as the bytes that a terminal sends. */
  | ({ readonly kind: 'keys'; readonly keys: readonly string[] } & LabShell)
  | { readonly kind: 'chaos'; readonly line: string }
  | { readonly kind: 'wait'; readonly check: Check }
  | { readonly kind: 'pause'; readonly seconds: number }
  | LabWrite;

/** The step's own file of that path is written. */
export interface LabWrite {
  readonly kind: 'write';
  readonly path: string;
  readonly step: string;
  /** How many of that path the step has written before: it may offer one file in several states. */
  readonly earlier?: number;
}

export interface LabStep {
  readonly title: string;
  /** Of its heading in the lab's text. */
  readonly line: number;
  readonly setup: readonly LabAct[];
  readonly parts: readonly LabPart[];
  readonly checks: readonly Check[];
  /** Shown one after the other. */
  readonly hints: readonly string[];
  /** Without headings. */
  readonly solution: readonly SolutionLine[];
}

export interface LabSettings {
  readonly title: string;
  readonly minutes: number;
  readonly nodes: number;
  readonly seed: number;
  /** Version of Docker that it is written for, where it needs one: "20.10". */
  readonly engine?: string;
  /** What is said when all steps are done. */
  readonly ending: string;
  /** The view that is open when it begins. */
  readonly view?: string;
  /** Where it stands in a catalogue: "containers". */
  readonly path?: string;
  /** Name of the file with a saved run, at whose end it begins. */
  readonly start?: string;
}

export interface Lab extends LabSettings {
  readonly id: string;
  /** Prose before the first step; '' if there is none. */
  readonly intro: string;
  /** What is done before the first step. */
  readonly setup: readonly LabAct[];
  /** The saved run itself. */
  readonly run?: string;
  readonly steps: readonly LabStep[];
}

/** The file that a line writes. Who writes more often than the step offers it, writes the last again. */
export function fileOf(
  step: LabStep | undefined,
  { path, earlier = 0 }: LabWrite,
): LabFile | undefined {
  const files = (step?.parts ?? []).flatMap((part) =>
    part.kind === 'file' && part.file.path === path ? [part.file] : [],
  );
  return files[earlier] ?? files.at(-1);
}

/** All of a lab's solution, with the headings of its steps. */
export function solutionOf(lab: Lab): SolutionLine[] {
  return lab.steps.flatMap(({ title, solution }) => [{ kind: 'step', title }, ...solution]);
}
