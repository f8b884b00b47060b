/** The page of a talk, `stage.html?talk=my-talk.md`: slides in Markdown with live clusters in them. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import { t } from '../../../i18n';
import '../../kit/theme/tokens.css';
import './stage.css';
import { readTextFile } from '../../../labs/files';
import { Deck } from './deck';
import { listenToKeys } from './keys';
import { languageBar } from './language-bar';
import { readTalk } from './read-talk';
import { welcome } from './welcome';
import { startLanguage } from '../../kit/translation/choice';

const showPage = (page: HTMLElement) => document.querySelector('main')!.replaceWith(page);
const askForFile = (trouble?: () => string) => showPage(welcome(show, trouble));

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
  if (address === null) return askForFile();
  const answer = await fetch(address).catch(() => undefined);
  const isPage = answer?.headers.get('content-type')?.includes('text/html');
  if (!answer?.ok || isPage) return askForFile(() => t`There is no talk at ${address}.`);
  show(await readTextFile(answer));
}

function show(text: string): void {
  const talk = readTalk(text);
  if (talk.slides.length === 0) {
    const error = talk.problems.find(({ isError }) => isError);
    return askForFile(() =>
      error ? t`Line ${error.line}: ${error.text}.` : t`This file has no slides.`,
    );
  }
  document.title = talk.title;
  const deck = new Deck(talk);
  showPage(deck.place);
  listenToKeys(deck);
  deck.goToAddress();
  addEventListener('hashchange', () => deck.goToAddress());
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

void begin();
