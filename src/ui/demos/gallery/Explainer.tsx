/** One failure demo to tap through at your own pace, with the speaker notes as its explanation. */
import { demoText } from '../../../labs/index.ts';
import { useEffect, useState } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import type { Demo } from '../../../host/index.ts';
import { markdownHtml } from '../../../labs/markdown.ts';
import { useIsNarrow } from '../../kit/use-is-phone.ts';
import { turnWhatIf } from '../../views/what-if/remote.ts';
import { usePreparedWhatIf } from '../../views/what-if/use-prepared.ts';
import { MovingStill } from './MovingStill.tsx';
import { demoAfter } from './order.ts';
import { stillsOf } from './stills.ts';
import { whatIfQuestion } from '../what-if-question.ts';

const KEYS = new Map(Object.entries({ ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 }));

export const showWhatIf = (text: string, demo: Demo): void =>
  void import('../../views/what-if/open.tsx').then(({ openWhatIf }) => openWhatIf(text, demo));

function useTurnKeys(turn: (by: number) => void): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.altKey) return;
      if (document.querySelector('.what-if')) turnWhatIf(event);
      else if (!document.querySelector('dialog')) turn(KEYS.get(event.key) ?? 0);
    };
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  });
}

/** The index of the pause. As on the stage, `beat=3` in the URL is the third, so a reload returns to it. */
function useBeatInAddress(last: number) {
  const [at, setAt] = useState(() => {
    const beat = Math.floor(Number(new URLSearchParams(location.search).get('beat'))) || 1;
    return Math.max(0, Math.min(last, beat - 1));
  });
  useEffect(() => {
    const address = new URL(location.href);
    if (at === 0) address.searchParams.delete('beat');
    else address.searchParams.set('beat', String(at + 1));
    if (address.href !== location.href) history.replaceState(history.state, '', address);
  }, [at]);
  return [at, setAt] as const;
}

export function Explainer({ demo }: { readonly demo: Demo }) {
  const stills = stillsOf(demo);
  const last = stills.length - 1;
  const [at, setAt] = useBeatInAddress(last);
  const move = (by: number) => setAt(Math.max(0, Math.min(last, at + by)));
  const { text, notes, seconds } = stills[at]!;
  const number = at + 1;
  const total = stills.length;
  const next = demoAfter(demo);
  const nextText = t`Next demo: ${demoText(next.title)}`;
  const question = whatIfQuestion(demo);
  const isAsking = at === last && question !== undefined;
  const isNarrow = useIsNarrow();
  // On a phone, the simulator's download waits until the question is shown.
  usePreparedWhatIf(question !== undefined && (isAsking || !isNarrow) ? demo : undefined);
  const goOn = () => {
    if (at < last) move(1);
    else if (isAsking) showWhatIf(demo.whatIf, demo);
    else location.assign(`?demos=${next.name}`);
  };
  useTurnKeys((by) => (by > 0 && isAsking ? goOn() : move(by)));
  return (
    <main>
      <div className="gallery-title">
        <h1>{demoText(demo.title)}</h1>
        <a href="?demos">{t`All demos`}</a>
        <a href={`?stage=${demo.name}`}>{t`Run it live`}</a>
      </div>
      <div className="explainer-picture" onClick={() => move(1)}>
        <MovingStill key={at} still={stills[at]!} isNarrow={isNarrow} />
      </div>
      <div
        className="explainer-text"
        aria-live="polite"
        tabIndex={0}
        role="region"
        aria-label={t`Caption`}
      >
        <small>
          {seconds > 0
            ? plural(
                seconds,
                form`${number} of ${total}, ${seconds} second later`,
                form`${number} of ${total}, ${seconds} seconds later`,
              )
            : t`${number} of ${total}`}
        </small>
        <h2>{demoText(text)}</h2>
        <div
          dangerouslySetInnerHTML={{
            __html: markdownHtml(notes, (note) => ({ text: demoText(note) })),
          }}
        />
      </div>
      <nav aria-label={t`Pauses`}>
        <button type="button" aria-disabled={at === 0} onClick={() => move(-1)}>{t`Back`}</button>
        {isAsking && <a href={`?demos=${next.name}`}>{nextText}</a>}
        {/* One button throughout, so that it keeps the keyboard focus. */}
        <button type="button" className="explainer-next" onClick={goOn}>
          {at < last ? t`Next` : (question ?? nextText)}
        </button>
      </nav>
    </main>
  );
}
