/** The picture area: the view bar, the current view, the request strip and the story. */
import { useState, type ReactNode } from 'react';
import { t } from '../../i18n';
import { Boundary } from '../errors/Boundary';
import { lazyPart } from '../errors/lazy-part';
import { hidesCause, useLab } from '../lesson/lab-store';
import '../views/view.css';
import { COMPONENTS } from '../views/components';
import { VIEW_KEYS } from '../state/view-names';
import { AdviserPlace } from '../guide/adviser/AdviserPlace';
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import { ViewBar, useViewTitle } from './ViewBar';
import { WhatHappened } from './WhatHappened';
import './canvas.css';

const WebPage = lazyPart(() => import('../terminal/web/WebPage').then((m) => m.WebPage));
const StatusBoard = lazyPart(() =>
  import('../guide/incident/StatusBoard').then((m) => m.StatusBoard),
);
const Workshop = lazyPart(() => import('../guide/workshop/Workshop').then((m) => m.Workshop));
const RequestStrip = lazyPart(() =>
  import('../views/traffic/RequestStrip').then((m) => m.RequestStrip),
);

interface Props {
  /** The caption before the first command. */
  readonly first: ReactNode;
  /** Shows one view, without the view bar. */
  readonly isFixed?: boolean;
}

export function Canvas({ first, isFixed = false }: Props) {
  const view = usePage((s) => s.view);
  const web = usePage((s) => s.web);
  const workshop = usePage((s) => s.workshopOpen);
  const isHidden = useLab(hidesCause);
  const title = useViewTitle();
  const label = isHidden ? t`Monitoring` : title;
  const View = isHidden ? StatusBoard : COMPONENTS[view];
  const key = VIEW_KEYS.find((name) => COMPONENTS[name] === View);
  return (
    <section className="canvas" aria-label={t`Cluster`}>
      {!isFixed && !isHidden && <ViewBar />}
      <div className="canvas-view" role="tabpanel" aria-label={label}>
        <Boundary name={t`The ${label} view`} key={key}>
          <View />
        </Boundary>
        {web !== undefined && (
          <Boundary name={t`The web page`}>
            <WebPage key={web} opened={web} />
          </Boundary>
        )}
      </div>
      {workshop && (
        <Boundary name={t`The lab editor`}>
          <Workshop />
        </Boundary>
      )}
      {!isHidden && <Requests />}
      {!isHidden && <Footer first={first} />}
    </section>
  );
}

function Footer({ first }: Pick<Props, 'first'>) {
  return (
    <footer className="canvas-foot">
      <AdviserPlace isFallback />
      <Boundary name={t`The story`} isHidden>
        <WhatHappened first={first} />
      </Boundary>
    </footer>
  );
}

function Requests() {
  const hasRequests = useCluster((s) => s.requests !== undefined);
  // Once needed, the strip stays mounted: a rewind may replay the time before the traffic began.
  const [hasStrip, setHasStrip] = useState(false);
  if (hasRequests && !hasStrip) setHasStrip(true);
  return (
    hasStrip && (
      <Boundary name={t`The request strip`} isHidden>
        <RequestStrip />
      </Boundary>
    )
  );
}
