/** A small browser that shows the web page at a simulated node's published port. */
import { RotateCw, X } from 'lucide-react';
import type { RefObject } from 'react';
import { t } from '../../../i18n/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { openWeb } from '../../state/page-store.ts';
import { LOOPBACK } from '../../terminal/web/open-link.ts';
import { ConsoleList } from './ConsoleList.tsx';
import { useBrowser } from './use-browser.ts';
import type { WebAnswer } from './visit.ts';
import './web.css';

export function WebPage({ opened }: { readonly opened: string }) {
  const { go, client, answer, address, typed, setTyped, loads, frame } = useBrowser(opened);
  const url = URL.canParse(address) ? new URL(address) : undefined;
  const hasNodes = useModel(({ nodes }) => nodes.length > 1);
  return (
    <section
      className="web"
      aria-label={t`Web page`}
      onKeyDown={(event) => event.key === 'Escape' && openWeb(undefined)}
    >
      <form
        className="web-bar"
        onSubmit={(event) => {
          event.preventDefault();
          go(/^\s*\w+:\/\//.test(typed) ? typed.trim() : `http://${typed.trim()}`);
        }}
      >
        <button type="button" aria-label={t`Reload`} onClick={() => go(address)}>
          <RotateCw size={14} aria-hidden />
        </button>
        <input
          aria-label={t`Address`}
          spellCheck={false}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        {hasNodes && LOOPBACK.test(url?.hostname ?? '') && <small>{t`on ${client.node}`}</small>}
        <button type="button" aria-label={t`Close the web page`} onClick={() => openWeb(undefined)}>
          <X size={15} aria-hidden />
        </button>
      </form>
      {answer ? <Content key={loads} answer={answer} frame={frame} /> : <div />}
      {answer?.isIncomplete && (
        <p className="web-note">{t`The security policy of this Drydock site blocks some of the page’s scripts or images.`}</p>
      )}
      <ConsoleList log={client.log} origin={url?.origin ?? ''} />
    </section>
  );
}

interface ContentProps {
  readonly answer: WebAnswer;
  readonly frame: RefObject<HTMLIFrameElement | null>;
}

/** The frame is mounted only once its page has loaded, to avoid a white flash. */
function Content({ answer, frame }: ContentProps) {
  if (answer.error !== '') {
    return (
      <p className="web-error" role="alert">
        {t`This site can’t be reached.`} <code>{answer.error.replace('net::', '')}</code>
      </p>
    );
  }
  return (
    <iframe
      ref={frame}
      title={t`Web page at ${answer.address}`}
      sandbox="allow-scripts allow-forms"
      srcDoc={answer.page}
    />
  );
}
