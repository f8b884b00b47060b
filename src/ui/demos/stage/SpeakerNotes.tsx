/** The speaker's notes, in a second window. The remote's keys work there too. */
import { showText } from './show-text.ts';
import { demoText } from '../../../labs/index.ts';
import { useEffect } from 'react';
import { createPortal } from 'react-dom';
import { t } from '../../../i18n/index.ts';
import { markdownHtml } from '../../../labs/markdown.ts';
import { plainHtml } from '../../guide/text/plain-html.ts';
import { useLanguage } from '../../kit/language.ts';
import type { ShowMoment } from '../../lab-state/show.ts';
import { useStage } from '../../lab-state/stage-store.ts';
import { routeKey } from './use-stage-keys.ts';

const captionOf = ({ lines }: ShowMoment) =>
  lines.flatMap((line) => ('text' in line ? showText(line.text) : [])).join(' ');

/** Script lines that only test the demo or wait for it. */
const UNSPOKEN = /^(check|until|wait) /;

function Notes({ moment }: { readonly moment: ShowMoment | undefined }) {
  const html = markdownHtml(moment?.beat?.notes ?? '', (note) => ({ text: demoText(note) }));
  return <div dangerouslySetInnerHTML={{ __html: plainHtml(html) }} />;
}

export function SpeakerNotes({ target }: { readonly target: Window }) {
  const { show, moment } = useStage();
  useEffect(() => {
    const close = () => target.close();
    target.addEventListener('keydown', routeKey);
    addEventListener('pagehide', close);
    return () => {
      target.removeEventListener('keydown', routeKey);
      removeEventListener('pagehide', close);
    };
  }, [target]);
  const language = useLanguage();
  useEffect(() => {
    Object.assign(target.document, { title: t`Speaker notes` });
    Object.assign(target.document.documentElement, { lang: language, dir: document.dir });
  }, [target, language]);
  const current = show?.moments[moment];
  const next = show?.moments[moment + 1];
  const { caption = '', script = [] } = current?.beat ?? {};
  const commands = script.map(({ text }) => text).filter((text) => !UNSPOKEN.test(text));
  // The speaker needs the whole outcome to discuss the audience's guesses.
  const answer = /[?？]$/.test(caption) ? show!.moments.slice(moment + 1) : [];
  return createPortal(
    <main>
      <p>{current ? t`${moment + 1} of ${show!.moments.length}` : showText(show?.about)}</p>
      <h1>
        {current
          ? captionOf(current)
          : show
            ? showText(show.title)
            : t`Choose what to show on the stage.`}
      </h1>
      <Notes moment={current} />
      <pre style={{ whiteSpace: 'pre-wrap' }}>{commands.join('\n')}</pre>
      {answer.length > 0 && <h2>{t`The answer`}</h2>}
      {answer.map((later, i) => (
        <section key={i}>
          <b>{captionOf(later)}</b>
          <Notes moment={later} />
        </section>
      ))}
      {next && answer.length === 0 && <p>{t`Next: ${captionOf(next)}`}</p>}
    </main>,
    target.document.body,
  );
}
