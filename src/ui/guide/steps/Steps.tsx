/** The step indicator: a bar for each step. A click opens the list of steps. */
import { t } from '../../../i18n/index.ts';
import { labText, type Lab } from '../../../labs/index.ts';
import { MenuButton } from '../../kit/controls/Menu.tsx';
import { useLab } from '../../lab-state/lab-store.ts';
import { moveStep } from './move-step.ts';

export function Steps({ lab, current }: { readonly lab: Lab; readonly current: number }) {
  const { done, assisted, visited, reached } = useLab();
  const { length } = lab.steps;
  if (length === 0) return null;
  const stateOf = (i: number) =>
    i === current ? 'now' : done.includes(i) ? 'done' : i < reached ? 'skipped' : 'later';
  const isSolved = (i: number) =>
    assisted.includes(i) && visited[i]?.results.every((result) => result.done);
  const labelOf = (title: string, i: number) => {
    if (stateOf(i) !== 'skipped') return title;
    return isSolved(i) ? t`${title} (solved for you)` : t`${title} (skipped)`;
  };
  const items = () =>
    lab.steps.map((s, i) => ({
      label: labelOf(t`Step ${i + 1}: ${labText(s.title)}`, i),
      isChecked: i === current,
      run: () => moveStep(i),
    }));
  const label = current < length ? t`Step ${current + 1} of ${length}` : t`All steps`;
  return (
    <MenuButton className="guide-progress" label={label} title={label} items={items}>
      {lab.steps.map((s, i) => (
        <i key={i} title={labelOf(labText(s.title), i)} data-state={stateOf(i)} />
      ))}
    </MenuButton>
  );
}
