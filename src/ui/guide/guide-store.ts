/** The guide's state in the furthest step (labs/guide/guide.ts), which lab-checks.ts keeps up to date. */
import { create } from 'zustand';
import { newAttempt, NEW_GUIDE, troubleOf, type GuideState } from '../../labs/guide';
import { isEqual } from '../../model';
import { useLab } from '../lesson/lab-store';

export const useGuide = create<GuideState>(() => NEW_GUIDE);

export function recordGuide(state: GuideState): void {
  if (!isEqual(state, useGuide.getState())) useGuide.setState(state, true);
}

export const beginAttempt = (step: number): void =>
  useGuide.setState((state) => newAttempt(state, step), true);

useLab.subscribe(({ lab, reached, awaitsRun }, before) => {
  if (lab !== before.lab || awaitsRun) useGuide.setState(NEW_GUIDE, true);
  else if (reached !== before.reached) beginAttempt(reached);
});

/** Whether the step's text is false, because something that it needs is missing, stopped or in the way. */
export function useIsOffTrack(): boolean {
  const isFurthest = useLab(({ progress, reached }) => progress.step === reached);
  return useGuide((state) => isFurthest && troubleOf(state) !== undefined);
}
