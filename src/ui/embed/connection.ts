/**
 * An embed's connection to its host page: the MessagePort, the theme and the keys that turn slides. Any page may
 * connect, because an embed is new and holds no user data.
 * Untranslated: the embed API's errors are for programmers.
 */
import { askForLanguage } from '../kit/translation/choice.ts';
import { showTheme } from '../state/page-store.ts';
import type { ClusterEvents } from './embed-api.ts';
import type { Call, ClusterCalls, FrameMessage } from './protocol.ts';
import { onTurnKeys } from './turn-keys.ts';

export type Emit = <Name extends keyof ClusterEvents>(
  name: Name,
  detail: ClusterEvents[Name],
) => void;
type Calls = Partial<Record<keyof ClusterCalls, (...words: never[]) => unknown>>;

const PAGE_CALLS = {
  theme: (theme: string) => showTheme(theme === 'light' ? 'light' : 'dark'),
  lang: askForLanguage,
};

/** Asks the host page for a port, and serves its calls once `started` resolves. */
export function connect(
  calls: Calls,
  started?: Promise<void>,
  onPort?: (emit: Emit) => void,
): void {
  const query = new URLSearchParams(location.search);
  startTheme(query.get('theme'));
  if (parent === window) return;
  addEventListener('message', ({ source, data, ports: [port] }) => {
    if (source !== parent || data !== 'drydock: port' || !port) return;
    const emit = serve(port, { ...calls, ...PAGE_CALLS }, started);
    if (query.has('turns')) onTurnKeys((by) => emit('turn', { by }));
    onPort?.(emit);
  });
  parent.postMessage('drydock: here', '*');
}

function startTheme(asked: string | null): void {
  if (asked === 'dark' || asked === 'light') return showTheme(asked);
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const follow = () => showTheme(dark.matches ? 'dark' : 'light');
  follow();
  dark.addEventListener('change', follow);
}

function serve(port: MessagePort, calls: Calls, started: Promise<void> | undefined): Emit {
  const tell = (told: FrameMessage) => port.postMessage(told);
  port.onmessage = async ({ data }) => {
    const { id, name, words } = data as Call;
    try {
      if (!Object.hasOwn(calls, name)) throw new Error(`there is no call "${name}"`);
      if (!(name in PAGE_CALLS)) await started;
      const call = calls[name] as (...all: readonly unknown[]) => unknown;
      tell({ id, value: await call(...words) });
    } catch (error) {
      tell({ id, error: error instanceof Error ? error.message : String(error) });
    }
  };
  return (event, detail) => tell({ event, detail });
}
