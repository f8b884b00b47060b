/** A rehearsal: the record of what each line of a lab's solution did when it was played. */
import { Fingerprint } from '../../lib/base/index.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { isChallenge, isOpenEnded, shownSolution, textOf } from '../lab/lab.ts';
import type { Lab, LabStep, SolutionLine } from '../lab/lab.ts';
import type { Action } from './actions.ts';
import type { ObjectId } from './object-id.ts';
import type { State } from './state.ts';

/** Empty fields are left out. */
export interface Effect {
  /** The objects that the line changed, as it left them. */
  readonly changes?: State;
  /** The objects that changed meanwhile by themselves, or as a side effect. They have no facts here. */
  readonly drifts?: State;
  /** The files that were already there when the line first changed them. */
  readonly found?: State;
  /** The objects that the line created or replaced. */
  readonly made?: readonly ObjectId[];
  /** The objects that it stopped or started, or that may have been down while it ran. */
  readonly cycled?: readonly ObjectId[];
  readonly actions?: readonly Action[];
  /** The indexes of the goals that the line brought about. */
  readonly goals?: readonly number[];
  /** The objects that the engine was asked to change, as `KIND NAME`. A prune has no name. */
  readonly writes?: readonly string[];
  /** The requests that the engine refused, although the line's main actions succeeded. */
  readonly refusals?: readonly string[];
  /** Set if the line may have left something behind, and didn't just look. */
  readonly isChange?: true;
  /** Set if a change takes several commands or an expansion, so that a second run may do something else. */
  readonly isComposite?: true;
  /** The directory that it changed to. */
  readonly directory?: string;
  /** Set if it injected a fault, or signaled a process or a daemon. Anything may then stop for a while. */
  readonly isDisruptive?: true;
}

export interface StepRehearsal {
  /** The first step's setup includes the lab's, and the state of the new cluster. */
  readonly setup: Effect;
  /** One for each of `playedLines`. */
  readonly lines: readonly Effect[];
  /** The indexes of the goals that still held at the step's end. The others name past events. */
  readonly standing: readonly number[];
  /** The indexes of the step's `assume` checks that held after every line. */
  readonly kept: readonly number[];
  /** Set if traffic was flowing, and none of its requests failed during the step. */
  readonly losesNoRequest?: true;
  readonly isSolved: boolean;
}

export type Rehearsal = readonly StepRehearsal[];

/** An assignment can withhold the solutions. */
export const playedLines = (step: LabStep): readonly SolutionLine[] =>
  step.solution.length > 0 ? step.solution : shownSolution(step);

/** For each of `playedLines`, the index of the step's part that shows it, or -1. */
export function partsOfLines(step: LabStep): number[] {
  const found: number[] = [];
  for (const line of playedLines(step)) {
    const at = step.parts.findIndex(
      (part, i) =>
        part.kind === 'command' &&
        !found.includes(i) &&
        (line.kind !== 'command' || line.command.node === part.command.node) &&
        isSameCommand(part.command.text, textOf(line)),
    );
    found.push(at);
  }
  return found;
}

/** The time that a rehearsal takes grows with the square of a lab's length. */
const MAX_LINES = 2000;

/** Whether the guide needs a rehearsal: the lab shows commands, or its steps build on each other. */
export function needsRehearsal(lab: Lab): boolean {
  if (isOpenEnded(lab)) return false;
  const { length } = lab.steps.flatMap(playedLines);
  const hasCards = lab.steps.some(({ parts }) => parts.some(({ kind }) => kind === 'command'));
  return length > 0 && length <= MAX_LINES && (hasCards || !(lab.isExam || isChallenge(lab)));
}

/** A digest of everything in a lab that its rehearsal depends on. Prose isn't included. */
export function playDigest({ seed, nodes, managers, setup, run, steps }: Lab): string {
  const played = steps.map((step) => [
    step.setup,
    step.parts.flatMap((part) => ('file' in part ? part.file : [])),
    partsOfLines(step).map((part) => part >= 0),
    playedLines(step).map((line) => ('command' in line ? line.command : line.kind + textOf(line))),
    [...step.checks, ...(step.assumes ?? [])].map(({ script, sentence }) => script ?? sentence),
  ]);
  return new Fingerprint()
    .text(JSON.stringify([seed, nodes, managers, setup, run, played]))
    .digest();
}
