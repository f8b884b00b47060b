/** The lines about what differs from the lab's run, as long as nothing has followed from it. */
import { blameOf, type Difference } from '../../../labs/guide/index.ts';
import { goneText, settingOf, settingText } from '../../../labs/guide/telling.ts';
import { CodeText } from '../../kit/CodeText.tsx';
import { rich } from '../../kit/language.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { UndoButton } from '../adviser/UndoButton.tsx';
import { useGuide } from './guide-store.ts';
import { useCanUndo } from '../undo/use-undo.ts';

export function GoneNote({ ids }: { readonly ids: Parameters<typeof goneText>[0] }) {
  return (
    <div className="guide-difference">
      <CodeText text={goneText(ids)} />
    </div>
  );
}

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
