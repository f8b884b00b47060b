/** The state of the built-in browser: its address, its page, and the messages from that page's frame. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { KeyPress } from '../../kit/controls/action.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { noteVisit } from '../../state/command-store.ts';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { setPalette, usePage } from '../../state/page-store.ts';
import { openedLink } from '../../terminal/web/open-link.ts';
import { curl } from './curl.ts';
import { answerFrame, logFromFrame, type FrameMessage } from './frame-messages.ts';
import { PageLog } from './page-log.ts';
import { visit, type Visit, type WebAnswer } from './visit.ts';

/** The browser moves to a node that the address names, and otherwise stays on `from`. */
function visitOf(address: string, from: string, form?: string): Visit {
  const host = URL.canParse(address) ? new URL(address).hostname : '';
  const named = currentModel().nodes.find(
    (each) => host && [each.name, each.address].includes(host),
  );
  return { address, form, client: { node: named?.name ?? from, log: new PageLog(), send: curl } };
}

function firstVisit(opened: string): Visit {
  const { address, node } = openedLink.getState();
  return visitOf(opened, address === opened ? node : usePage.getState().terminal);
}

export function useBrowser(opened: string) {
  const [target, setTarget] = useState(() => firstVisit(opened));
  const [answer, setAnswer] = useState<WebAnswer>();
  /** The address that the page sees. Its scripts can change the path. */
  const [address, setAddress] = useState(opened);
  const [typed, setTyped] = useState(opened);
  const [loads, setLoads] = useState(0);
  const frame = useRef<HTMLIFrameElement>(null);
  const show = useCallback((shown: string) => {
    setAddress(shown);
    setTyped(shown);
  }, []);

  // Another address mounts the browser again, but the same one may be on another node.
  useEffect(
    () => openedLink.subscribe((link) => link.address === opened && setTarget(firstVisit(opened))),
    [opened],
  );
  useEffect(() => {
    let isStale = false;
    noteVisit();
    void visit(target)
      .catch((error: unknown) => ({ ...target, page: '', error: String(error) }))
      .then((got) => {
        if (isStale) return;
        setAnswer(got);
        setLoads((count) => count + 1);
        show(got.address);
      });
    return () => void (isStale = true);
  }, [target, show]);
  useEffect(() => {
    const onMessage = ({ source, data, ports: [port] }: MessageEvent<unknown>) => {
      if (!answer || source !== frame.current?.contentWindow) return;
      const message = Object(data) as FrameMessage;
      const { key, shown, to, form } = message;
      // A page can forge this message, so accept it only while the frame has the focus.
      const isKey = key instanceof Object && document.activeElement === frame.current;
      if (isKey && PAGE_ACTIONS.search.shortcut.matches(key as KeyPress)) setPalette(true);
      if (port) void answerFrame(answer, message).then((response) => port.postMessage(response));
      logFromFrame(answer, message);
      if (typeof shown === 'string' && shown.startsWith(`${new URL(answer.address).origin}/`))
        show(shown);
      if (typeof to !== 'string' || !URL.canParse(to, address)) return;
      const body = typeof form === 'string' ? form : undefined;
      setTarget(visitOf(new URL(to, address).href, answer.client.node, body));
    };
    addEventListener('message', onMessage);
    return () => removeEventListener('message', onMessage);
  }, [answer, address, show]);
  const { client } = target;
  const go = (to: string) => {
    show(to);
    setTarget(visitOf(to, client.node));
  };
  return { go, client, answer, address, typed, setTyped, loads, frame };
}
