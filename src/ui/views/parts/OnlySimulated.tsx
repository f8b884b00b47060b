/** A note that real engines don't expose some data, with a button that switches to the simulator. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { changeMode } from '../../state/mode.ts';

export function OnlySimulated({ children }: { readonly children: ReactNode }) {
  return (
    <div className="only-simulated" role="note">
      <p>{children}</p>
      <button
        type="button"
        onClick={() => changeMode('simulated')}
      >{t`See it in the simulator`}</button>
    </div>
  );
}
