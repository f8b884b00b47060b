/** A small browser that shows the web page at a simulated node's published port. */
import { ExternalLink, RotateCw, X } from 'lucide-react';
import { useEffect, useRef, useState, type RefObject } from 'react';
import { t } from '../../../i18n/index.ts';
import { type KeyPress } from '../../kit/controls/action.ts';
import { noteVisit } from '../../state/command-store.ts';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { openWeb, setPalette } from '../../state/page-store.ts';
import { fetchFor } from './request.ts';
import { visit, type Visit, type WebAnswer } from './visit.ts';
import './web.css';

interface Message {
  readonly to: string;
  readonly form?: string;
}

const isKey = (data: unknown): data is { readonly key: KeyPress } =>
  typeof data === 'object' && data !== null && 'key' in data && data.key instanceof Object;

const isMessage = (data: unknown): data is Message =>
  typeof data === 'object' && data !== null && 'to' in data && typeof data.to === 'string';

/** Loads pages, and handles the messages from their frame. */
function useBrowser(opened: string) {
  const [target, go] = useState<Visit>({ address: opened });
  const [answer, setAnswer] = useState<WebAnswer>();
  const [typed, setTyped] = useState(opened);
  const [problem, setProblem] = useState('');
  const [loads, setLoads] = useState(0);
  const frame = useRef<HTMLIFrameElement>(null);

  useEffect(() => {
    let isStale = false;
    noteVisit();
    void visit(target)
      .catch((error: unknown) => ({ address: target.address, page: '', error: String(error) }))
      .then((got) => {
        if (isStale) return;
        setAnswer(got);
        setProblem('');
        setLoads((count) => count + 1);
        setTyped(got.address);
      });
    return () => {
      isStale = true;
    };
  }, [target]);
  useEffect(() => {
    const onMessage = ({ source, data, ports: [port] }: MessageEvent<unknown>) => {
      if (source !== frame.current?.contentWindow) return;
      // A page can forge this message, so accept it only while the frame has the focus.
      if (
        isKey(data) &&
        document.activeElement === frame.current &&
        PAGE_ACTIONS.search.shortcut.matches(data.key)
      ) {
        setPalette(true);
      }
      if (port && answer) {
        void fetchFor(new URL(answer.address), data)
          .catch((error: Error) => setProblem(error.message))
          .then((response) => port.postMessage(response));
      }
      const reported = Object(data) as Record<string, unknown>;
      if (typeof reported['shown'] === 'string') setTyped(reported['shown']);
      if (typeof reported['problem'] === 'string')
        setProblem(t`Script error: ${reported['problem']}`);
      if (!isMessage(data) || !answer) return;
      const form = typeof data.form === 'string' ? data.form : undefined;
      go({ address: new URL(data.to, answer.address).href, form });
    };
    addEventListener('message', onMessage);
    return () => removeEventListener('message', onMessage);
  }, [answer]);
  return { go, answer, typed, setTyped, problem, loads, frame };
}

export function WebPage({ opened }: { readonly opened: string }) {
  const { go, answer, typed, setTyped, problem, loads, frame } = useBrowser(opened);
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
          go({ address: /^https?:/.test(typed) ? typed : `http://${typed}` });
        }}
      >
        <button type="button" aria-label={t`Reload`} onClick={() => go({ address: typed })}>
          <RotateCw size={14} aria-hidden />
        </button>
        <input
          aria-label={t`Address`}
          spellCheck={false}
          value={typed}
          onChange={(event) => setTyped(event.target.value)}
        />
        <button type="button" aria-label={t`Close the web page`} onClick={() => openWeb(undefined)}>
          <X size={15} aria-hidden />
        </button>
      </form>
      {answer && <Content key={loads} answer={answer} frame={frame} />}
      {problem !== '' && (
        <p className="web-note" role="status">
          {problem.slice(0, 300)}
        </p>
      )}
      {answer?.isIncomplete && (
        <p className="web-note">{t`The security policy of this Drydock site blocks some of the page’s scripts or images.`}</p>
      )}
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
        <ExternalLink size={14} aria-hidden /> {answer.error}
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
