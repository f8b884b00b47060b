/** A reminder of a difference that an earlier step has told, with its repair. */
import { t } from '../../../i18n';
import type { Difference } from '../../../labs/guide';
import { settingText } from '../../../labs/guide/telling';
import { rich } from '../../kit/language';
import { host } from '../../state/cluster';
import { currentRepairs, repair } from '../run-repair';
import { planOf } from './Trouble';

export function Lasting({ difference }: { readonly difference: Difference }) {
  const [first] = currentRepairs();
  return (
    <p className="guide-held">
      {rich`Your run: ${<code>{settingText(difference, 'own')}</code>}`}{' '}
      {first && host().can.rewind && (
        <button type="button" title={planOf(first)} onClick={() => void repair(first)}>
          {t`Repair`}
        </button>
      )}
    </p>
  );
}
