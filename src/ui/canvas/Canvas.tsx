/** The canvas and its views: which lens is on the cluster now. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useIsPhone } from '../phone/use-is-phone';
import { Boundary } from '../faults/Boundary';
import { lazyPart } from '../faults/lazy-part';
import '../views/view.css';
import { viewList } from '../views/table';
import { RemarkNote } from '../remarks/place';
import { useCluster } from '../state/cluster-store';
import { setView, usePage } from '../state/page-store';
import { Because } from './Because';
import './canvas.css';

const WebPage = lazyPart(() => import('../web/WebPage').then((m) => m.WebPage));
const Workshop = lazyPart(() => import('../workshop/Workshop').then((m) => m.Workshop));
const RequestStrip = lazyPart(() => import('../traffic/RequestStrip').then((m) => m.RequestStrip));
const VIEWS = viewList.map(([name, { title, load }]) => [name, title, lazyPart(load)] as const);

interface Props {
  /** Stands below the picture before anything was done. */
  readonly first: ReactNode;
  /** One lens only, without the names of the others. */
  readonly isFixed?: boolean;
}

export function Canvas({ first, isFixed = false }: Props) {
  const view = usePage((s) => s.view);
  const web = usePage((s) => s.web);
  const workshop = usePage((s) => s.workshopOpen);
  const guideOpen = usePage((s) => s.guideOpen);
  const phone = useIsPhone();
  const [, label, View] = VIEWS.find(([name]) => name === view)!;
  const names = useRef<HTMLDivElement>(null);
  // On a phone there is room for a few; another one may have been opened from elsewhere. `scrollIntoView` would
  // bring this card to the front as well.
  useEffect(() => {
    const row = names.current;
    const tab = row?.querySelector<HTMLElement>('[aria-selected=true]');
    if (row && tab) row.scrollLeft = tab.offsetLeft - (row.clientWidth - tab.offsetWidth) / 2;
  }, [view]);
  const step = (by: number) => {
    const at = VIEWS.findIndex(([name]) => name === view);
    setView(VIEWS[(at + by + VIEWS.length) % VIEWS.length]![0]);
  };
  return (
    <section className="canvas" aria-label="Cluster">
      {!isFixed && (
        <div ref={names} className="canvas-views" role="tablist" aria-label="Views of the cluster">
          {VIEWS.map(([name, text]) => (
            <button
              key={name}
              type="button"
              role="tab"
              aria-selected={view === name}
              tabIndex={view === name ? 0 : -1}
              onClick={() => setView(name)}
              onKeyDown={(event) => {
                if (event.key === 'ArrowRight') step(1);
                if (event.key === 'ArrowLeft') step(-1);
              }}
            >
              {text}
            </button>
          ))}
        </div>
      )}
      <div className="canvas-view" role="tabpanel" aria-label={label}>
        <Boundary name={`The ${label} view`} key={view}>
          <View />
        </Boundary>
        {web !== undefined && (
          <Boundary name="The web page">
            <WebPage key={web} opened={web} />
          </Boundary>
        )}
      </div>
      {workshop && (
        <Boundary name="The writing of labs">
          <Workshop />
        </Boundary>
      )}
      <Requests />
      <footer className="canvas-foot">
        <Boundary name="The sentence below the picture" isHidden>
          {(phone || !guideOpen) && <RemarkNote />}
          <Because first={first} />
        </Boundary>
      </footer>
    </section>
  );
}

function Requests() {
  const hasRequests = useCluster((s) => s.requests !== undefined);
  // Once needed, the strip stays mounted: a rewind may replay the time before the traffic began.
  const [hasStrip, setHasStrip] = useState(false);
  if (hasRequests && !hasStrip) setHasStrip(true);
  return (
    hasStrip && (
      <Boundary name="The request strip" isHidden>
        <RequestStrip />
      </Boundary>
    )
  );
}
