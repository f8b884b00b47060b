/** An embedded cluster: its lens, its terminals, and a narrow line with what a reader needs. */
import { ExternalLink, Pause, Play, RotateCcw } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { Canvas } from '../canvas/Canvas';
import { Boundary } from '../faults/Boundary';
import { lazyPart } from '../faults/lazy-part';
import { LazyInspector } from '../inspector/LazyInspector';
import { WaitingNote } from '../share/StallNotice';
import { watchCluster } from '../share/waiting';
import { useCluster } from '../state/cluster-store';
import { usePage } from '../state/page-store';
import { TerminalPanel } from '../terminal/TerminalPanel';
import { CALLS } from './calls';
import './embed.css';
import type { EmbedOptions } from './options';
import { stopTime, usePace } from './pace';
import { beginAgain } from './start-state';

const WebPage = lazyPart(() => import('../web/WebPage').then((m) => m.WebPage));

export function Embedded({ options }: { readonly options: EmbedOptions }) {
  const { lens: view, hasTerminal, caption, commands, run } = options;
  const isFresh = commands === '' && run === undefined;
  const web = usePage((s) => s.web);
  const failure = useCluster((s) => s.failure);
  useEffect(watchCluster, []);
  return (
    <div className="embed">
      <main className="embed-parts" data-parts={view && hasTerminal ? 2 : 1}>
        {view && (
          <div className="embed-lens">
            <Canvas isFixed first={hasTerminal && isFresh && <First />} />
            <LazyInspector />
          </div>
        )}
        {hasTerminal && (
          <div className="embed-terminals">
            <Boundary name="The terminals">
              <TerminalPanel />
              {!view && web !== undefined && <WebPage key={web} opened={web} />}
            </Boundary>
          </div>
        )}
        <WaitingNote />
      </main>
      {failure !== undefined && (
        <p className="embed-failure" role="alert">
          The cluster stopped. {failure}
        </p>
      )}
      <Foot caption={caption} />
    </div>
  );
}

function First() {
  return (
    <p className="because" data-kind="first">
      Type <code>docker swarm init</code> in the terminal of node1.
    </p>
  );
}

function Foot({ caption }: { readonly caption: string }) {
  const isStopped = usePace((s) => s.isStopped);
  const problem = usePage((s) => s.errorMessage);
  const end = useRef<HTMLAnchorElement>(null);
  useWayOut(end);
  const pace = isStopped ? 'Let time run' : 'Pause time';
  return (
    <footer className="embed-foot">
      <button type="button" aria-label={pace} title={pace} onClick={() => stopTime(!isStopped)}>
        {isStopped ? <Play size={14} aria-hidden /> : <Pause size={14} aria-hidden />}
      </button>
      <button type="button" title="Back to where it began" onClick={() => void beginAgain()}>
        <RotateCcw size={14} aria-hidden /> <span>Begin again</span>
      </button>
      <p role="status">{problem || caption}</p>
      <kbd className="embed-way-out">F6, Tab leaves</kbd>
      <a
        ref={end}
        href="./"
        target="_blank"
        rel="noreferrer"
        title="The same cluster in Drydock’s whole page, in a tab of its own"
        onClick={openWhole}
      >
        <ExternalLink size={14} aria-hidden /> <span>Open in Drydock</span>
      </a>
    </footer>
  );
}

/** Browsers let a click open a tab at once only, and the run takes a moment. */
function openWhole(event: React.MouseEvent): void {
  event.preventDefault();
  const tab = open('about:blank', '_blank');
  if (!tab) return;
  void Promise.resolve(CALLS.link()).then((link) => tab.location.replace(link));
}

/** Terminals take the Tab key for themselves: F6 goes to the last thing here, from which Tab goes on in the page. */
function useWayOut(end: React.RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.key !== 'F6') return;
      event.preventDefault();
      const first = document.querySelector<HTMLElement>('.embed button, .embed [tabindex="0"]');
      (event.shiftKey ? first : end.current)?.focus();
    };
    addEventListener('keydown', listen, true);
    return () => removeEventListener('keydown', listen, true);
  }, [end]);
}
