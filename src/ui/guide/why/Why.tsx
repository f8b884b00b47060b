/** The place of the open explanation. Its code loads with the first question. */
import { t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useWhy } from '../../lab-state/why-store.ts';

const WhyPanel = lazyPart(() => import('./WhyPanel.tsx').then((m) => m.WhyPanel));

/** The panel covers the guide that follows it. On a page without a guide, it floats. */
export function Why({ isFloating = false }: { readonly isFloating?: boolean }) {
  const question = useWhy((s) => s.question);
  if (!question) return null;
  return (
    <Boundary name={t`The explanation`}>
      <WhyPanel question={question} isFloating={isFloating} />
    </Boundary>
  );
}
