/** Hands the unmet goals that the guide shows to the picture. */
import { useEffect } from 'react';
import { goalObjects, type GoalObject } from '../../../labs/index.ts';
import { isSettingUp, useLab } from '../../lab-state/lab-store.ts';
import { drawGoals, useScreen } from '../../state/screen-store.ts';
import { useShownGoals } from '../checks/goal-store.ts';

export function useDrawnGoals(): void {
  const directedBy = useScreen((s) => s.directedBy);
  const { shown } = useShownGoals();
  // As text, the goals compare by value.
  const text = useLab((state) => {
    const { lab, progress } = state;
    const isShown = directedBy === lab.steps[progress.step] && !isSettingUp(state);
    return JSON.stringify(isShown ? goalObjects(lab, progress, shown) : []);
  });
  useEffect(() => {
    drawGoals(JSON.parse(text) as GoalObject[]);
    return () => drawGoals([]);
  }, [text]);
}
