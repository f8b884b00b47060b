/** The Overview: the scene, and next to it the panel of the current focus (Services, Request or Compose). */
import type { ComponentType } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useIsLarge } from '../../state/cluster-store.ts';
import { usePage, type View } from '../../state/page-store.ts';
import { Scene } from './Scene.tsx';
import './frame.css';

const Large = lazyPart(() => import('../large/LargeOverview.tsx').then((m) => m.LargeOverview));
const Services = lazyPart(() => import('../services/Services.tsx').then((m) => m.Services));
const Requests = lazyPart(() => import('../request/RequestPanel.tsx').then((m) => m.RequestPanel));
const ComposeView = lazyPart(() => import('../compose/ComposeView.tsx').then((m) => m.ComposeView));

const PANELS: Partial<Record<View, readonly [name: string, Panel: ComponentType]>> = localized(
  () => ({
    services: [t`Services`, Services],
    request: [t`Request`, Requests],
    compose: [t`Compose`, ComposeView],
  }),
);

export function Overview() {
  const view = usePage((s) => s.view);
  const [name, Panel] = PANELS[view] ?? [];
  const isLarge = useIsLarge();
  return (
    <div className="overview">
      <div className="overview-scene">{isLarge ? <Large inside={<Scene />} /> : <Scene />}</div>
      {Panel && (
        <aside className="overview-focus" data-view={view} aria-label={name}>
          <Boundary name={t`The ${name} panel`} key={view}>
            <Panel />
          </Boundary>
        </aside>
      )}
    </div>
  );
}
