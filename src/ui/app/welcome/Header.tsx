/** The site's header on a page without a workspace, which would otherwise provide the search. */
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { SiteHeader, type SiteHeaderProps } from '../../runs/SiteHeader.tsx';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { usePageKeys } from '../../state/page-keys.ts';
import { usePage } from '../../state/page-store.ts';
import { Palette } from '../search/Palette.tsx';

export function Header(props: SiteHeaderProps) {
  const isSearching = usePage((s) => s.paletteOpen);
  usePageKeys({ search: PAGE_ACTIONS.search });
  return (
    <>
      <SiteHeader {...props} />
      {isSearching && (
        <Boundary name={t`The search dialog`} isHidden>
          <Palette isHome />
        </Boundary>
      )}
    </>
  );
}
