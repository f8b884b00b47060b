/** The script of an article. It is a classic one in the head, so it sets the theme before the first paint. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '../../kit/theme/tokens.css';
import '../figure/figure.css';
import './article.css';
import { languageFor, tagFor } from '../../../i18n/standalone.ts';
import { followTheme } from '../../kit/reader/theme.ts';
import { enliven } from '../figure/live-figure.ts';
import { figureTexts, showTexts } from '../figure/texts.ts';

/** The first figure's downloads go first. */
const PRINT_READY_MS = 2000;

const { dataset, lang } = document.documentElement;
// The theme in the HTML is only for readers without JavaScript.
delete dataset['theme'];
followTheme();
// A page that was opened as a file can't run the simulator, and keeps its stills.
const canRun = location.protocol !== 'file:';
if (canRun) dataset['scripted'] = '';

/** Marks the chapter that is being read. */
function followChapters(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('nav a')];
  const hasBegun = ({ hash }: HTMLAnchorElement) =>
    document.getElementById(decodeURI(hash.slice(1)))!.getBoundingClientRect().top <
    innerHeight / 2;
  const mark = () => {
    const current = links.findLast(hasBegun);
    for (const link of links) link.setAttribute('aria-current', String(link === current));
  };
  addEventListener('scroll', mark, { passive: true });
  mark();
}

/** Print shows the light stills in either theme, and Safari doesn't load lazy images for it. */
function loadPrintedImages(): void {
  const images = document.querySelectorAll<HTMLImageElement>('img:not([data-for="dark"] img)');
  for (const image of images) image.loading = 'eager';
}

addEventListener('load', () =>
  // oxlint-disable-next-line no-restricted-properties -- Safari, which lacks it, uses the timer
  setTimeout(() => (window.requestIdleCallback ?? setTimeout)(loadPrintedImages), PRINT_READY_MS),
);

addEventListener('DOMContentLoaded', () => {
  const texts = figureTexts(tagFor(languageFor(lang)));
  showTexts(document, texts);
  followChapters();
  if (canRun) enliven(document, { site: dataset['site']!, texts: () => texts });
});
