/** The picture, which is the current view, with the web page and the inspector. */
import { useRef, type ReactNode } from 'react';
import { t } from '../../i18n/index.ts';
import { Boundary } from '../errors/Boundary.tsx';
import { lazyPart } from '../errors/lazy-part.tsx';
import '../views/parts/view.css';
import { COMPONENTS } from '../views/components.ts';
import { useHelp } from '../lab-state/allowed-help.ts';
import { VIEW_KEYS } from '../state/view-names.ts';
import { AdviserPlace } from '../guide/adviser/AdviserPlace.tsx';
import { useHasChart } from '../views/load/use-load.ts';
import { LazyMenu } from '../views/menu/LazyMenu.tsx';
import { ClusterSource } from '../state/cluster-store.ts';
import { useWhileSeen } from '../state/use-while-seen.ts';
import { paneOf, usePage } from '../state/page-store.ts';
import { useViewTitle } from './ViewBar.tsx';
import './canvas.css';

const WebPage = lazyPart(() => import('../views/browser/WebPage.tsx').then((m) => m.WebPage));
const StatusBoard = lazyPart(() =>
  import('../guide/incident/StatusBoard.tsx').then((m) => m.StatusBoard),
);
const LoadChart = lazyPart(() => import('../views/traffic/LoadChart.tsx').then((m) => m.LoadChart));
const BrokenRun = lazyPart(() =>
  import('../guide/break-it/BrokenRun.tsx').then((m) => m.BrokenRun),
);
const Workshop = lazyPart(() => import('../guide/lab-editor/Workshop.tsx').then((m) => m.Workshop));

interface Props {
  /** A panel that shares the picture's width. */
  readonly beside?: ReactNode;
  /** Whether the view, the web page and that panel take turns, instead of sharing the width. */
  readonly isOnePane?: boolean;
  /** The timeline, in a layout that gives it only the picture's width. */
  readonly children?: ReactNode;
}

export function Canvas({ beside, isOnePane = false, children }: Props) {
  const pane = usePage((s) => (isOnePane ? paneOf(s) : undefined));
  const view = usePage((s) => s.view);
  const web = usePage((s) => s.web);
  const workshop = usePage((s) => s.workshopOpen);
  const isHidden = !useHelp('views');
  const hasTips = useHelp('tips');
  const title = useViewTitle();
  const label = isHidden ? t`Monitoring` : title;
  const View = isHidden ? StatusBoard : COMPONENTS[view];
  const key = VIEW_KEYS.find((name) => COMPONENTS[name] === View);
  const picture = useRef<HTMLDivElement>(null);
  const brokenRun = usePage((s) => s.brokenRunOpen);
  const whatIf = usePage((s) => s.whatIfOpen);
  const hasChart = useHasChart();
  const source = useWhileSeen(picture, workshop || whatIf || brokenRun || pane === 'web');
  return (
    <section className="canvas" aria-label={t`Cluster`}>
      <div className="canvas-row" data-pane={pane}>
        <div
          ref={picture}
          className="canvas-view"
          role="tabpanel"
          aria-label={label}
          tabIndex={-1}
          data-picture
        >
          <Boundary name={t`The ${label} view`} key={key}>
            <ClusterSource value={source}>
              <View />
            </ClusterSource>
          </Boundary>
        </div>
        {web !== undefined && (
          <Boundary name={t`The web page`}>
            <WebPage key={web} opened={web} />
          </Boundary>
        )}
        {beside}
      </div>
      {hasChart && (pane ?? 'view') === 'view' && (
        <Boundary name={t`The chart`} isHidden>
          <div className="canvas-chart">
            <LoadChart />
          </div>
        </Boundary>
      )}
      {brokenRun && (
        <Boundary name={t`The diagram`}>
          <BrokenRun />
        </Boundary>
      )}
      {workshop && (
        <Boundary name={t`The lab editor`}>
          <Workshop />
        </Boundary>
      )}
      {hasTips && <AdviserPlace isFallback />}
      {children}
      <LazyMenu key={view} />
    </section>
  );
}
