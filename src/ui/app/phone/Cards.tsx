/** The phone layout: the picture, the guide and the terminal share the screen, or one of them fills it. */
import { BookOpen, Network, SquareTerminal } from 'lucide-react';
import { useEffect } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import { Canvas } from '../../workspace/Canvas.tsx';
import { Timeline } from '../../workspace/timeline/Timeline.tsx';
import { First } from '../../workspace/First.tsx';
import { Boundary } from '../../errors/Boundary.tsx';
import { Guide } from '../panes/Guide.tsx';
import { Why } from '../../guide/why/Why.tsx';
import { LazyInspector } from '../../views/inspector/LazyInspector.tsx';
import { AdviserPlace } from '../../guide/adviser/AdviserPlace.tsx';
import { showCard, usePage, type Card } from '../../state/page-store.ts';
import { KeyRow, TerminalPanel } from '../../terminal/TerminalPanel.tsx';
import { useProgram } from '../../terminal/use-work.ts';
import './phone.css';

const CARDS = localized(
  () =>
    [
      ['guide', t`Guide`, BookOpen],
      ['canvas', t`Cluster`, Network],
      ['terminal', t`Terminal`, SquareTerminal],
    ] as const,
);

/** The few rows below the guide are too few for a full-screen program. */
function useRoomForProgram(): void {
  const isRunning = useProgram() === 'full';
  useEffect(() => {
    if (!isRunning || usePage.getState().card !== 'guide') return undefined;
    showCard('terminal');
    return () => {
      if (usePage.getState().card === 'terminal') showCard('guide');
    };
  }, [isRunning]);
}

export function Cards() {
  useRoomForProgram();
  const card = usePage((s) => s.card);
  // The other panes stay mounted beside the screen, and come back when they get the focus.
  const reveal = (pane: Card) => () => {
    const shown = usePage.getState().card;
    if (shown !== 'guide' && shown !== pane) showCard(pane);
  };
  return (
    <>
      <main className="cards" data-card={card}>
        <div className="card card-canvas" onFocus={reveal('canvas')}>
          <Canvas>
            <Timeline first={<First />} isFixed={false} />
          </Canvas>
          <LazyInspector />
        </div>
        <div className="card card-guide" onFocus={reveal('guide')}>
          <Why />
          <Boundary name={t`The guide`}>
            <Guide />
          </Boundary>
        </div>
        <div className="card card-terminal" onFocus={reveal('terminal')}>
          <Boundary name={t`The terminals`}>
            <TerminalPanel />
          </Boundary>
          {card === 'terminal' && <AdviserPlace />}
          <Boundary name={t`The key row`}>
            <KeyRow />
          </Boundary>
        </div>
      </main>
      <nav className="cards-nav" aria-label={t`Page sections`}>
        {CARDS.map(([name, label, Icon]) => (
          <button
            key={name}
            type="button"
            aria-current={card === name ? 'page' : undefined}
            onClick={() => showCard(name)}
          >
            <Icon size={18} aria-hidden />
            {label}
          </button>
        ))}
      </nav>
    </>
  );
}
