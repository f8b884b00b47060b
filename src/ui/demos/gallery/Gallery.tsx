/** The list of failure demos. Each thumbnail steps through its demo's pauses. */
import { demoText } from '../../../labs/index.ts';
import { Play, Presentation } from 'lucide-react';
import { useEffect, useState } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import type { Demo } from '../../../host/index.ts';
import { ScenePicture } from '../../views/diagram/ScenePicture.tsx';
import { EASY_DEMOS, OTHER_GROUPS } from './order.ts';
import { stillsOf } from './stills.ts';

const FRAME_MS = 1400;

/** `unknown` is a name in the URL that no demo has, or ''. */
export function Gallery({ unknown }: { readonly unknown: string }) {
  const [isMoving, setMoving] = useState(!matchMedia('(prefers-reduced-motion: reduce)').matches);
  // The fourth pause is usually the surprising one.
  const [frame, setFrame] = useState(3);
  useEffect(() => {
    if (!isMoving) return undefined;
    const timer = setInterval(() => setFrame((last) => last + 1), FRAME_MS);
    return () => clearInterval(timer);
  }, [isMoving]);
  // The browser looked for the address's section before it was rendered.
  useEffect(() => void document.getElementById(location.hash.slice(1))?.scrollIntoView(), []);
  return (
    <main>
      <div className="gallery-title">
        <h1>{t`Failure demos`}</h1>
        <button type="button" onClick={() => setMoving(!isMoving)}>
          {isMoving ? t`Pause the pictures` : t`Play the pictures`}
        </button>
      </div>
      <p>{t`See what a swarm does when something breaks. Each demo takes about a minute.`}</p>
      {unknown !== '' && <p role="alert">{t`There is no demo named “${unknown}”.`}</p>}
      <nav className="gallery-subjects" aria-label={t`Subjects`}>
        {OTHER_GROUPS.map(({ id, title, demos }) => (
          <a key={id} href={`#${id}`}>
            {demoText(title)} <small>{demos.length}</small>
          </a>
        ))}
      </nav>
      <section className="gallery-easy">
        <h2 className="visually-hidden">{t`Start here`}</h2>
        <ul>
          {EASY_DEMOS.map((demo) => (
            <Card key={demo.name} demo={demo} frame={frame} />
          ))}
        </ul>
      </section>
      {OTHER_GROUPS.map(({ id, title, demos }) => (
        <section key={id} id={id}>
          <h2>{demoText(title)}</h2>
          <ul>
            {demos.map((demo) => (
              <Card key={demo.name} demo={demo} frame={frame} />
            ))}
          </ul>
        </section>
      ))}
    </main>
  );
}

function Card({ demo, frame }: { readonly demo: Demo; readonly frame: number }) {
  const stills = stillsOf(demo);
  const { scene, view } = stills[frame % stills.length]!;
  return (
    <li>
      <a href={`?demos=${demo.name}`}>
        <div aria-hidden>
          <ScenePicture scene={scene} view={view} isNarrow={EASY_DEMOS.includes(demo)} />
        </div>
        <h3>{demoText(demo.title)}</h3>
        <p>{demoText(demo.summary)}</p>
        <span className="gallery-watch">
          <Play size={14} fill="currentColor" aria-hidden /> {inContext('a demo')`Watch`}
        </span>
      </a>
      <a className="gallery-present" href={`?stage=${demo.name}`} title={t`Present`}>
        <Presentation size={16} aria-hidden />
        <span className="visually-hidden">
          {t`Present`} {demoText(demo.title)}
        </span>
      </a>
    </li>
  );
}
