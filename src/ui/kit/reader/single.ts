/** The script of the single-file page's manual, which has all pages in one document and shows one at a time. */
import '../theme/tokens.css';
import './reader.css';
import type { SearchEntry } from './search.ts';
import { connectSearch } from './search-form.ts';
import { followTheme } from './theme.ts';

/** Shows the page and section that the fragment `#page/anchor` names. */
function show(fragment: string): void {
  const id = decodeURIComponent(fragment.slice(1));
  const [name] = id.split('/');
  const pages = [...document.querySelectorAll('article')];
  const page = pages.find(({ dataset }) => dataset['page'] === name);
  if (!page) return focusOn(document.getElementById(id));
  for (const each of pages) each.hidden = each !== page;
  document.title = page.dataset['title']!;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.contents a'))
    link.ariaCurrent = link.hash === `#${name}` ? 'page' : null;
  focusOn(document.getElementById(id) ?? page.querySelector('h1'));
}

/** Moves the focus as well as the view, as following a link would. */
function focusOn(target: HTMLElement | null): void {
  if (!target) return;
  if (target.tabIndex < 0) target.tabIndex = -1;
  target.focus({ preventScroll: true });
  target.scrollIntoView();
}

followTheme();
// Chromium doesn't follow a link to a fragment in a document that a local file made.
addEventListener('click', (event) => {
  const fragment = (event.target as Element).closest('a')?.getAttribute('href');
  if (!fragment?.startsWith('#')) return;
  event.preventDefault();
  history.pushState(fragment, '');
  show(fragment);
});
const showCurrent = () => show((history.state as string | null) ?? location.hash);
addEventListener('popstate', showCurrent);
addEventListener('DOMContentLoaded', () => {
  showCurrent();
  const entries = document.getElementById('manual.entries')!;
  connectSearch(() => Promise.resolve(JSON.parse(entries.textContent) as SearchEntry[]));
});
