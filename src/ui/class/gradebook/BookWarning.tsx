/** The warning that the browser may delete the gradebook, while that would lose grades. */
import { t } from '../../../i18n/index.ts';
import { EvictionWarning } from '../../kit/EvictionWarning.tsx';
import { useIsOnlyInBrowser } from './backups.ts';

export function BookWarning() {
  return useIsOnlyInBrowser() && <EvictionWarning what={t`your gradebook`} />;
}
