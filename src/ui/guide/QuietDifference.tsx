/** One line about the settings that differ from the lab's, as long as nothing has followed from them. */
import type { Difference } from '../../labs/guide';
import { settingOf, settingText } from '../../labs/guide/telling';
import { rich } from '../kit/language';

export function QuietDifference({ differences }: { readonly differences: readonly Difference[] }) {
  const first = differences[0]!;
  const own = <code>{settingText(first, 'own')}</code>;
  const all = differences.map((each) => settingText(each, 'own')).join('\n');
  return (
    <p className="guide-difference" data-difference={settingOf(first).name} title={all}>
      {rich`Different from the lab: ${own}`}
    </p>
  );
}
