/** The guide's state in the furthest step (labs/guide/guide.ts), which lab-checks.ts keeps up to date. */
import { create } from 'zustand';
import { followTrades } from '../../../labs/index.ts';
import {
  newAttempt,
  NEW_GUIDE,
  withChoices,
  writtenLab,
  type GuideState,
} from '../../../labs/guide/index.ts';
import { isEqual } from '../../../model/index.ts';
import { followChoices, useLab } from '../../lab-state/lab-store.ts';

export const useGuide = create<GuideState>(() => NEW_GUIDE);

export function recordGuide(state: GuideState): void {
  if (!isEqual(state, useGuide.getState())) useGuide.setState(state, true);
}

export const beginAttempt = (step: number): void =>
  useGuide.setState((state) => newAttempt(state, step), true);

useLab.subscribe(({ lab, reached, awaitsRun }, before) => {
  if (writtenLab(lab) !== writtenLab(before.lab) || awaitsRun) useGuide.setState(NEW_GUIDE, true);
  else if (reached !== before.reached) beginAttempt(reached);
});

// The choices are part of the progress, so a reload keeps them and a rewind takes them back.
function followNodes({ lab, progress, visited } = useLab.getState()): void {
  const all = [...Object.values(visited), progress].toSorted((a, b) => a.step - b.step);
  const chosen = withChoices(lab, all);
  if (chosen === lab) return;
  followTrades(all.flatMap(({ choice }) => choice ?? []));
  followChoices(chosen);
}

useLab.subscribe(() => followNodes());
followNodes();
