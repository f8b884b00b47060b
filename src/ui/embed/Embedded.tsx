/** An embedded cluster: its view, its terminals, and a footer with controls. */
import { ExternalLink, Pause, Play, RotateCcw } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { rich } from '../kit/language.ts';
import { t, translated } from '../../i18n/index.ts';
import { Canvas } from '../workspace/Canvas.tsx';
import { Timeline } from '../workspace/timeline/Timeline.tsx';
import { Boundary } from '../errors/Boundary.tsx';
import { lazyPart } from '../errors/lazy-part.tsx';
import { AdviserPlace } from '../guide/adviser/AdviserPlace.tsx';
import { Why } from '../guide/why/Why.tsx';
import { LazyInspector } from '../views/inspector/LazyInspector.tsx';
import { WaitingNote } from '../sharing/StallNotice.tsx';
import { watchCluster } from '../sharing/waiting.ts';
import { useCluster } from '../state/cluster-store.ts';
import { usePage } from '../state/page-store.ts';
import { TerminalPanel } from '../terminal/TerminalPanel.tsx';
import { useFoldsPicture } from '../terminal/use-work.ts';
import { CALLS } from './calls.ts';
import './embed.css';
import { useMistakes } from './mistakes.ts';
import type { EmbedOptions } from './options.ts';
import { stopTime, usePace } from './pace.ts';
import { noteReset } from './reader-input.ts';
import { beginAgain, startedAt } from './start-state.ts';
import { LanguageMenu } from '../kit/translation/LanguageMenu.tsx';

const WebPage = lazyPart(() => import('../views/browser/WebPage.tsx').then((m) => m.WebPage));

export function Embedded({ options }: { readonly options: EmbedOptions }) {
  const { view, hasTerminal, caption, commands, run } = options;
  const isFresh = commands === '' && run === undefined;
  const web = usePage((s) => s.web);
  const failure = useCluster((s) => s.failure);
  const isFolded = useFoldsPicture() && hasTerminal;
  useEffect(watchCluster, []);
  return (
    <div className="embed">
      <main className="embed-parts" data-parts={view && hasTerminal && !isFolded ? 2 : 1}>
        {view && (
          <div className="embed-view" hidden={isFolded}>
            <Canvas>
              <Timeline first={hasTerminal && isFresh && <First />} isFixed />
            </Canvas>
            <LazyInspector />
          </div>
        )}
        {hasTerminal && (
          <div className="embed-terminals">
            <Boundary name={t`The terminals`}>
              <TerminalPanel />
              {!view && web !== undefined && <WebPage key={web} opened={web} />}
            </Boundary>
          </div>
        )}
        {!view && <AdviserPlace />}
        <WaitingNote />
      </main>
      {failure !== undefined && (
        <p className="embed-failure" role="alert">
          {t`The cluster stopped. ${translated(failure)}`}
        </p>
      )}
      <Mistakes />
      <Why isFloating />
      <Foot caption={caption} />
    </div>
  );
}

function Mistakes() {
  const mistakes = useMistakes().filter(({ isNote }) => !isNote);
  if (mistakes.length === 0) return null;
  return (
    <div className="embed-failure" role="alert" lang="en">
      {mistakes.map(({ attribute, text }) => (
        <p key={attribute + text}>
          <code>{attribute}</code>: {text}
        </p>
      ))}
    </div>
  );
}

function First() {
  return (
    <p
      className="because"
      data-kind="first"
    >{rich`Type ${<code>docker swarm init</code>} in the node1 terminal.`}</p>
  );
}

function Foot({ caption }: { readonly caption: string }) {
  const isStopped = usePace((s) => s.isStopped);
  const problem = usePage((s) => s.errorMessage);
  const end = useRef<HTMLAnchorElement>(null);
  useWayOut(end);
  const pace = isStopped ? t`Resume` : t`Pause`;
  return (
    <footer className="embed-foot">
      <button type="button" aria-label={pace} title={pace} onClick={() => stopTime(!isStopped)}>
        {isStopped ? <Play size={14} aria-hidden /> : <Pause size={14} aria-hidden />}
      </button>
      <button
        type="button"
        title={t`Return to the initial state`}
        onClick={() => void beginAgain().then(() => noteReset(startedAt()))}
      >
        <RotateCcw size={14} aria-hidden /> <span className="embed-label">{t`Start over`}</span>
      </button>
      <p role="status">{translated(problem) || caption}</p>
      <kbd className="embed-way-out">{t`F6, then Tab to leave`}</kbd>
      <LanguageMenu />
      <a
        ref={end}
        href="./"
        target="_blank"
        rel="noreferrer"
        title={t`Open this cluster in a new tab, with the full Drydock page`}
        onClick={openWhole}
      >
        <ExternalLink size={14} aria-hidden />{' '}
        <span className="embed-label">{t`Open in Drydock`}</span>
      </a>
    </footer>
  );
}

/** Opens the tab first: browsers only allow that right after a click, and building the link takes a moment. */
function openWhole(event: React.MouseEvent): void {
  event.preventDefault();
  const tab = open('about:blank', '_blank');
  if (!tab) return;
  void Promise.resolve(CALLS.link()).then((link) => tab.location.replace(link));
}

/** Terminals capture Tab, so F6 focuses the last control here. From there, Tab continues in the host page. */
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
