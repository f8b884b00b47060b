/** A first visit: a swarm that lives, one thing to break, and two ways on. */
import { ArrowRight, Moon, Power, Sun, Zap } from 'lucide-react';
import { useEffect, useState } from 'react';
import { lazyPart } from '../faults/lazy-part';
import { VIEWS } from '../views/table';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { setTheme, usePage } from '../state/page-store';
import { chaos, leaderName } from '../state/session';
import { useIsStill } from '../theme/use-is-still';
import { makeSwarm } from './living-swarm';
import './opening.css';
import { narrate, type Crash } from './telling';

const Topology = lazyPart(VIEWS.topology.load);
/** An election takes longer than a first look. */
const QUICK = 3;
const FIRST_LAB = '01-first-container';

interface Props {
  /** Opens the whole page with these machines. */
  readonly play: () => void;
}

export function Opening({ play }: Props) {
  const [isMade, setMade] = useState(false);
  const [crash, setCrash] = useState<Crash>();
  useEffect(() => {
    // Whatever went wrong, the whole page can tell it better.
    makeSwarm().then(() => setMade(true), play);
  }, [play]);
  const screens = useCluster((s) => s.screens);
  const seconds = useCluster((s) => Math.floor(s.clock.now / 1_000_000));
  const { text, isCalm } = narrate(screens, crash, seconds * 1_000_000, useIsStill());
  const isWhole = !crash || screens[crash.node]?.power === 'on';
  const breakIt = () => {
    const node = leaderName();
    if (node === undefined) return;
    setCrash({ node, at: useCluster.getState().clock.now });
    host().setSpeed(QUICK);
    void chaos(`crash ${node}`);
  };
  return (
    <div className="opening">
      <header>
        <img src="./icon.svg" width={22} height={22} alt="" />
        <strong>Drydock</strong>
        <ThemeSwitch />
      </header>
      <main>
        <h1>A Docker Swarm that you can see into and break</h1>
        <p role="status">{isMade ? text : 'Three machines start, and form a swarm.'}</p>
        <div className="opening-picture">
          <Topology />
        </div>
        <nav aria-label="What to do">
          {isWhole ? (
            <button
              type="button"
              className="opening-break"
              disabled={!isMade || !isCalm}
              onClick={breakIt}
            >
              <Zap size={18} aria-hidden /> Crash the leader
            </button>
          ) : (
            <button
              type="button"
              className="opening-break"
              disabled={!isCalm}
              onClick={() => void chaos(`start ${crash.node}`)}
            >
              <Power size={18} aria-hidden /> Switch {crash.node} on again
            </button>
          )}
          <a href={`?lab=${FIRST_LAB}`}>
            Start the first lab <ArrowRight size={16} aria-hidden />
          </a>
          <button type="button" onClick={play}>
            Just play
          </button>
        </nav>
      </main>
    </div>
  );
}

function ThemeSwitch() {
  const theme = usePage((s) => s.theme);
  const other = theme === 'dark' ? 'light' : 'dark';
  const label = `Change to ${other}`;
  return (
    <button type="button" aria-label={label} title={label} onClick={() => setTheme(other)}>
      {theme === 'dark' ? <Sun size={16} aria-hidden /> : <Moon size={16} aria-hidden />}
    </button>
  );
}
