/** The warning that the browser may delete the gradebook, while that would lose grades. */
import { t } from '../../../i18n';
import { EvictionWarning } from '../../kit/EvictionWarning';
import { useIsOnlyInBrowser } from './backups';

export function BookWarning() {
  return useIsOnlyInBrowser() && <EvictionWarning what={t`your gradebook`} />;
}
