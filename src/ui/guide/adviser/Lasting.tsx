/** A reminder of the differences that earlier steps have told, with their repair. */
import { t } from '../../../i18n';
import type { Difference } from '../../../labs/guide';
import { settingText } from '../../../labs/guide/telling';
import { rich } from '../../kit/language';
import { host } from '../../state/cluster';
import { currentRepairs, repair } from '../run-repair';
import { planOf } from './Trouble';

const MAX_LISTED = 3;

export function Lasting({ differences }: { readonly differences: readonly Difference[] }) {
  const [first] = currentRepairs(differences[0]);
  const settings = differences.slice(0, MAX_LISTED).map((each) => settingText(each, 'own'));
  return (
    <p className="guide-held">
      {rich`Your run: ${<code>{[...new Set(settings)].join('; ')}</code>}`}{' '}
      {first && host().can.rewind && (
        <button type="button" title={planOf(first)} onClick={() => void repair(first)}>
          {t`Repair`}
        </button>
      )}
    </p>
  );
}
