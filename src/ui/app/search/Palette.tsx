/**
 * The search dialog (command palette). Its field is in the first load and takes the focus immediately, so no
 * keystroke reaches a shell while the list's code is loading.
 */
import { useEffect, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { setPalette } from '../../state/page-store.ts';
import './palette.css';

export const PaletteList = lazyPart(() => import('./PaletteList.tsx').then((m) => m.PaletteList));

export function Palette({ isHome = false }: { readonly isHome?: boolean }) {
  const [typed, setTyped] = useState('');
  const [isEntered, setEntered] = useState(false);
  const [isLoaded, setLoaded] = useState(false);
  useEffect(() => void PaletteList.fetch().then(() => setLoaded(true)), []);
  return (
    <Dialog title={t`Search`} className="palette" isModal isBare onClose={() => setPalette(false)}>
      {isLoaded ? (
        <PaletteList typed={typed} isEntered={isEntered} isHome={isHome} />
      ) : (
        <input
          aria-label={t`Search`}
          data-autofocus
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            // The action may move the focus, and the key must not reach the new target.
            event.preventDefault();
            setEntered(true);
          }}
        />
      )}
    </Dialog>
  );
}
