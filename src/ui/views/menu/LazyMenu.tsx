/** The open context menu, if there is one. Its code loads on first use, or while the page is idle. */
import { useEffect } from 'react';
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { closeMenu, useMenu } from './menu-store.ts';

const ActionMenu = lazyPart(() => import('./ActionMenu.tsx').then((m) => m.ActionMenu));

export function LazyMenu() {
  const menu = useMenu((s) => s.menu);
  useEffect(() => closeMenu, []);
  return (
    menu && (
      <Boundary name={t`The menu`} isHidden>
        <ActionMenu key={`${menu.at.x} ${menu.at.y}`} {...menu} />
      </Boundary>
    )
  );
}
