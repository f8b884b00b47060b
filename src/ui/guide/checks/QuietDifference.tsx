/** One line about the settings that differ from the lab's, as long as nothing has followed from them. */
import { blameOf, type Difference } from '../../../labs/guide';
import { settingOf, settingText } from '../../../labs/guide/telling';
import { rich } from '../../kit/language';
import { useLab } from '../../lab-state/lab-store';
import { UndoButton } from '../adviser/UndoButton';
import { useGuide } from './guide-store';
import { useCanUndo } from '../undo/use-undo';

export function QuietDifference({ differences }: { readonly differences: readonly Difference[] }) {
  const first = differences[0]!;
  const own = <code>{settingText(first, 'own')}</code>;
  const all = differences.map((each) => settingText(each, 'own')).join('\n');
  const blamed = useGuide((state) => blameOf(state, first)?.id);
  // Only a goal that has found something else makes the setting a slip.
  const isSlip = useLab(({ progress }) =>
    progress.results.some((each) => !each.done && each.reason),
  );
  const canUndo = useCanUndo() && isSlip;
  return (
    <div className="guide-difference" data-difference={settingOf(first).name} title={all}>
      {rich`Different from the lab: ${own}`}
      {canUndo && blamed !== undefined && (
        <div>
          <UndoButton id={blamed} isMain={false} />
        </div>
      )}
    </div>
  );
}
