/** A note for pages that real mode serves, where an assignment's link leaves the real engines. */
import { t } from '../../i18n/index.ts';
import { hasBackend } from '../state/mode.ts';

export function SimulatorNote() {
  if (!hasBackend()) return null;
  return <p>{t`Assignments run in the simulator. Work on real engines can’t be handed in.`}</p>;
}
