/** Failure demos: the list, and the running demo with each command as it is typed. */
import { demoText } from '../../../labs/index.ts';
import { rich } from '../../kit/language.ts';
import { inContext, localized, t } from '../../../i18n/index.ts';
import { OnlySimulated } from '../../views/parts/OnlySimulated.tsx';
import { currentMode } from '../../state/cluster.ts';
import { useEffect, useRef, useState } from 'react';
import type { DemoLine } from '../../../api/index.ts';
import { demoGroups, demoNamed, type Demo } from '../../../host/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { linesOf, type Play } from '../../state/play.ts';
import { chaos } from '../../state/session.ts';
import './failures.css';
import { startDemo } from './start.ts';

export function Failures() {
  if (currentMode() === 'simulated') return <SimulatedFailures />;
  return (
    <div className="guide-body failures" tabIndex={0} role="region" aria-label={t`Failures`}>
      <OnlySimulated>{rich`Failure demos need simulated time. To break a real node or link, right-click it in the Overview, or see ${<code>chaos help</code>} in a terminal.`}</OnlySimulated>
    </div>
  );
}

function SimulatedFailures() {
  const play = useCluster((s) => s.play);
  const [closed, close] = useState<number>();
  const demo = play && demoNamed(play.name);
  if (!play || !demo || play.cause === closed) return <List />;
  return <Playing play={play} demo={demo} leave={() => close(play.cause)} />;
}

function List() {
  const gallery = <a href="?demos" target="_blank">{t`gallery`}</a>;
  return (
    <div className="guide-body failures" tabIndex={0} role="region" aria-label={t`Failures`}>
      <h1>{t`Failure demos`}</h1>
      <p>{rich`Each demo sets up a swarm and breaks it, using commands that you could type yourself. To start one from a terminal, run ${<code>chaos demo</code>}. The ${gallery} shows them in pictures.`}</p>
      {demoGroups().map(([title, demos]) => (
        <section key={title}>
          <h2>{demoText(title)}</h2>
          <ul>
            {demos.map((demo) => (
              <li key={demo.name}>
                <button
                  type="button"
                  title={demoText(demo.summary)}
                  onClick={() => void startDemo(demo)}
                >
                  {demoText(demo.title)}
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

interface PlayingProps {
  readonly play: Play;
  readonly demo: Demo;
  readonly leave: () => void;
}

const ENDINGS = localized(
  () =>
    ({
      done: inContext('demo')`Finished`,
      failed: inContext('demo')`Failed`,
      stopped: inContext('demo')`Stopped`,
    }) as const,
);

function Playing({ play, demo, leave }: PlayingProps) {
  const body = useRef<HTMLDivElement>(null);
  // The first two lines are the title and the summary, which are shown above.
  const lines = linesOf(play).slice(2);
  useEffect(() => {
    body.current?.scrollTo({ top: body.current.scrollHeight });
  }, [lines.length]);
  return (
    <>
      <div className="failures-head">
        <h1>{demoText(demo.title)}</h1>
        <p className="failures-watch">{demoText(demo.summary)}</p>
      </div>
      <div
        className="guide-body failures"
        ref={body}
        tabIndex={0}
        role="region"
        aria-label={t`Steps`}
      >
        <ol aria-live="polite">
          {lines.map((line, i) => (
            <Line key={i} line={line} now={play.state === 'running' && i === lines.length - 1} />
          ))}
        </ol>
      </div>
      <nav className="guide-moves" aria-label={t`Failure`}>
        {play.state === 'running' ? (
          <button
            type="button"
            onClick={() => void chaos(/* untranslated: a command */ 'demo stop')}
          >{t`Stop`}</button>
        ) : (
          <>
            <button type="button" onClick={leave}>{t`All failures`}</button>
            <span className="failures-state">{ENDINGS[play.state]}</span>
            <button
              type="button"
              title="chaos mend"
              onClick={() => void chaos('mend')}
            >{t`Clear all faults`}</button>
          </>
        )}
      </nav>
    </>
  );
}

function Line({ line, now }: { readonly line: DemoLine; readonly now: boolean }) {
  if (line.kind === 'beat') return <li data-kind="said">{demoText(line.text)}</li>;
  if (line.kind !== 'typed')
    return (
      <li data-kind={line.kind} translate={line.kind === 'answer' ? 'no' : undefined}>
        {line.text}
      </li>
    );
  if (line.until !== '') {
    return (
      <li data-kind="until" data-now={now} title={line.text}>
        {now ? t`Waiting until ${line.until}` : t`Waited until ${line.until}`}
      </li>
    );
  }
  return (
    <li data-kind={line.node === '' ? 'chaos' : 'typed'} data-now={now}>
      {line.node !== '' && <b translate="no">{line.node}</b>}
      <code>{line.text}</code>
    </li>
  );
}
