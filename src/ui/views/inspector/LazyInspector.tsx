/** The inspector, if something is selected. Its code loads on first use, or while the page is idle. */
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { usePage } from '../../state/page-store.ts';

const Inspector = lazyPart(() => import('./Inspector.tsx').then((m) => m.Inspector));

export function LazyInspector() {
  const selected = usePage((s) => s.selection !== undefined);
  const isHidden = !useHelp('views');
  if (!selected || isHidden) return null;
  return (
    <Boundary name={t`The inspector`}>
      <Inspector />
    </Boundary>
  );
}
