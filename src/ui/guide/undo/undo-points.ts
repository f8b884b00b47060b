/** The step's progress as it was before each of the learner's commands, which Undo restores. */
import type { LabProgress } from '../../../labs/index.ts';
import type { GuideState } from '../../../labs/guide/index.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { useGuide } from '../checks/guide-store.ts';
import { stepCommands } from '../steps/step-commands.ts';

interface Point {
  readonly progress: LabProgress;
  readonly guide: GuideState;
  readonly isTouched: boolean;
}

/** By the number of commands that the step had by then. */
let points: (Point | undefined)[] = [];
let counted = 0;

function currentPoint(): Point | undefined {
  const { progress, reached, isTouched } = useLab.getState();
  return progress.step === reached
    ? { progress, guide: useGuide.getState(), isTouched }
    : undefined;
}

/** Call this at a Return, because a command's output arrives before its trace. */
export function notePoint(): void {
  points[stepCommands()?.length ?? 0] = currentPoint();
}

/** Call this when the traces change. A fault from the mouse has no Return. */
export function noteTraces(): void {
  const { length } = stepCommands() ?? [];
  // A reload reports all commands at once, and the saved progress is from after them.
  if (length === counted + 1 && !isBusy()) points[counted] ??= currentPoint();
  counted = length;
}

/** Also forgets the later points, whose commands are about to be discarded. */
export function pointBefore(id: number): Point | undefined {
  const index = stepCommands()?.findIndex((trace) => trace.id === id) ?? -1;
  return points.splice(Math.max(0, index))[0];
}

export function forgetPoints(): void {
  points = [];
  counted = 0;
}
