/** The open context menu, if there is one. Its code loads on first use, or while the page is idle. */
import { useEffect } from 'react';
import { t } from '../../../i18n';
import { Boundary } from '../../errors/Boundary';
import { lazyPart } from '../../errors/lazy-part';
import { closeMenu, useMenu } from './menu-store';

const ActionMenu = lazyPart(() => import('./ActionMenu').then((m) => m.ActionMenu));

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
