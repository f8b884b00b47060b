/** The drop area of an empty gradebook or assignment, which also says who else can reach the grades. */
import { t } from '../../../i18n/index.ts';

export function DropHint({ children }: { readonly children: string }) {
  const { host, pathname } = location;
  // Browsers separate storage by origin, not by folder. On GitHub Pages, an owner's top site has neighbors too.
  const isShared = host !== '' && (pathname.includes('/', 1) || host.endsWith('.github.io'));
  return (
    <p className="teach-drop">
      {children}
      {isShared && (
        <small className="book-shared">{t`All sites on ${host} share this browser’s storage, so any that you open can read or change your grades.`}</small>
      )}
    </p>
  );
}
