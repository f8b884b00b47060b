/** The page of a talk, `stage.html?talk=my-talk.md`: slides in Markdown with live clusters in them. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import { t } from '../../../i18n/index.ts';
import '../../kit/theme/tokens.css';
import './stage.css';
import { readTextFile } from '../../../labs/files/index.ts';
import { ownKey } from '../../kit/own-storage.ts';
import { Deck } from './deck.ts';
import { loadImages } from './images.ts';
import { listenToKeys } from './keys.ts';
import { languageBar } from './language-bar.ts';
import { readTalk } from './read-talk.ts';
import { welcome } from './welcome.ts';
import { startLanguage } from '../../kit/translation/choice.ts';

const showPage = (page: HTMLElement) => document.querySelector('main')!.replaceWith(page);
const askForFile = (trouble?: () => string) => showPage(welcome(showFile, trouble));

/** The tab keeps a talk that was opened from a file, so that a reload returns to it. */
const KEPT = ownKey('drydock.talk');

async function begin(): Promise<void> {
  const dark = matchMedia('(prefers-color-scheme: dark)').matches;
  document.documentElement.dataset['theme'] = dark ? 'dark' : 'light';
  const [isLoaded] = await Promise.all([loadClusters(), startLanguage(true)]);
  document.title = t`Drydock: a talk`;
  document.body.replaceChildren(document.createElement('main'), languageBar());
  if (!isLoaded)
    return askForFile(
      () => t`The page didn’t load completely, so clusters can’t start. Reload it to try again.`,
    );
  const address = new URLSearchParams(location.search).get('talk');
  const kept = address === null && location.hash !== '' ? keptFile() : null;
  if (kept !== null) return void show(kept);
  if (address === null) return askForFile();
  const answer = await fetch(address).catch(() => undefined);
  const isPage = answer?.headers.get('content-type')?.includes('text/html');
  if (!answer?.ok || isPage) return askForFile(() => t`There is no talk at ${address}.`);
  show(await readTextFile(answer), answer.url);
}

function keptFile(): string | null {
  try {
    return sessionStorage.getItem(KEPT);
  } catch {
    return null;
  }
}

function showFile(text: string): void {
  // The address may name a talk that couldn't be loaded.
  const address = new URL(location.href);
  address.searchParams.delete('talk');
  history.replaceState(null, '', address);
  const deck = show(text);
  try {
    sessionStorage.removeItem(KEPT);
    if (deck) sessionStorage.setItem(KEPT, text);
  } catch {
    // untranslated: a message for authors
    deck?.problems.add({
      line: 1,
      text: 'the browser can’t store this file, so a reload closes it',
    });
  }
}

function show(text: string, address?: string): Deck | undefined {
  const talk = readTalk(text);
  if (talk.slides.length === 0) {
    const error = talk.problems.find(({ isError }) => isError);
    askForFile(() => (error ? t`Line ${error.line}: ${error.text}.` : t`This file has no slides.`));
    return undefined;
  }
  document.title = talk.title;
  const deck = new Deck(talk);
  loadImages(deck, text, address);
  showPage(deck.place);
  listenToKeys(deck);
  deck.goToAddress();
  addEventListener('hashchange', () => deck.goToAddress());
  return deck;
}

/** Talks use the same `<drydock-cluster>` element as embeds. */
function loadClusters(): Promise<boolean> {
  const script = document.createElement('script');
  script.src = './embed.js';
  document.head.append(script);
  return new Promise((resolve) => {
    script.onload = () => resolve(true);
    script.onerror = () => resolve(false);
  });
}

// public/boot.js shows an old browser its message.
if (!('tooOld' in document.documentElement.dataset)) void begin();
