/**
 * Registers the service worker (workers/offline.ts) and detects new versions. An update waits for the user,
 * because the cluster runs in this page.
 * Untranslated: messages to the worker.
 */
import { create } from 'zustand';
import { hasBackend } from '../../state/mode.ts';
import { language, onLanguageChange } from '../../../i18n/index.ts';

/** The new version's worker, fully downloaded. */
export const useUpdate = create<{ readonly next: ServiceWorker | undefined }>(() => ({
  next: undefined,
}));

/** No offline copy in real mode, which needs the network and serves a page per user. */
const canKeep = () => import.meta.env.PROD && 'serviceWorker' in navigator && !hasBackend();

let isKept = false;

export async function keepPage(): Promise<void> {
  if (isKept || !canKeep()) return;
  isKept = true;
  const { serviceWorker } = navigator;
  const options = { updateViaCache: 'none' } as const;
  // Without a service worker the page still works online.
  const found = await serviceWorker.register('./sw.js', options).catch(() => undefined);
  if (!found) return;
  const keepLanguage = () => {
    if (language() === 'en') return;
    for (const worker of [found.active, found.waiting])
      worker?.postMessage(`language ${language()}`, []);
  };
  onLanguageChange(keepLanguage);
  const tell = async (next: ServiceWorker | null) => {
    keepLanguage();
    // The first install is not an update.
    if (next?.state !== 'installed' || !serviceWorker.controller) return;
    // This page may already be the new version, while the old worker is still active.
    if (!isShown(await ask(next, 'entry'))) useUpdate.setState({ next });
  };
  const follow = (next: ServiceWorker | null) => {
    void tell(next);
    next?.addEventListener('statechange', () => void tell(next));
  };
  follow(found.waiting ?? found.installing);
  found.addEventListener('updatefound', () => follow(found.installing));
  const look = () => void found.update().catch(() => undefined);
  // Check now: browsers only check after a page load, once the worker has been idle for a while.
  look();
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) look();
  });
}

/** Makes the next reload open the new version. */
export async function takeUpdate(): Promise<void> {
  const next = useUpdate.getState().next!;
  // A worker that is already active needs no message.
  if (next.state === 'installed') await ask(next, 'open next');
}

function ask(worker: ServiceWorker, question: string): Promise<string> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.addEventListener('message', ({ data }) => resolve(data as string));
    port1.start();
    worker.postMessage(question, [port2]);
  });
}

const isShown = (entry: string) => document.querySelector(`script[src$="${entry}"]`) !== null;

export const putOff = () => useUpdate.setState({ next: undefined });
