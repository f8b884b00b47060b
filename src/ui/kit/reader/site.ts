/** The script of each page in the site's `manual` folder. */
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '../theme/tokens.css';
import './reader.css';
import type { SearchEntry } from './search.ts';
import { connectSearch } from './search-form.ts';
import { followTheme } from './theme.ts';

followTheme();
addEventListener('DOMContentLoaded', () => {
  connectSearch(async () => (await (await fetch('search.json')).json()) as SearchEntry[]);
  // In a low window, the sidebar scrolls.
  const contents = document.querySelector<HTMLElement>('.contents')!;
  const current = contents.querySelector<HTMLElement>('[aria-current]');
  if (current) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
});
