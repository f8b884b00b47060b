/**
 * The manual's search field and its list of results.
 * Untranslated: the manual is in English.
 */
import { searchIn, type Match, type SearchEntry } from './search.ts';
import { SEARCH_ID } from './search-id.ts';

const SHOWN_MAX = 20;

/** `load` is called when the field is first used. */
export function connectSearch(load: () => Promise<readonly SearchEntry[]>): void {
  const field = document.getElementById(SEARCH_ID) as HTMLInputElement;
  const form = field.form!;
  const status = form.querySelector('[role="status"]')!;
  const list = form.querySelector('ol')!;
  let loading: Promise<ReturnType<typeof searchIn>> | undefined;
  const show = (message: string, matches: readonly Match[] = []) => {
    status.textContent = message;
    list.replaceChildren(...matches.slice(0, SHOWN_MAX).map(itemOf));
  };
  const update = async () => {
    const search = await (loading ??= load().then(searchIn)).catch(() => (loading = undefined));
    const query = field.value.trim();
    if (query === '') return show('');
    if (!search) return show('Search didn’t load. Check your connection, then type again.');
    const matches = search(query);
    show(summaryOf(matches.length, query), matches);
  };
  field.addEventListener('focus', () => void update());
  field.addEventListener('input', () => void update());
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void update().then(() => list.querySelector('a')?.click());
  });
  form.addEventListener('keydown', (event) => {
    if (event.key === 'Escape') {
      form.reset();
      show('');
      field.focus();
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      const stops = [field, ...list.querySelectorAll('a')];
      const at = stops.findIndex((stop) => stop === document.activeElement);
      stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  });
  // Close the list after a choice, and when the reader moves on. Safari doesn't focus a link that is clicked, so
  // the field's losing focus can't be the signal.
  list.addEventListener('click', () => setTimeout(() => show('')));
  for (const type of ['pointerdown', 'focusin'])
    addEventListener(type, ({ target }) => form.contains(target as Node) || show(''));
  if (location.hash.endsWith(SEARCH_ID)) field.focus();
}

function summaryOf(count: number, query: string): string {
  if (count === 0) return `No results for “${query}”. Try fewer or different words.`;
  if (count > SHOWN_MAX) return `The best ${SHOWN_MAX} of ${count} results`;
  return count === 1 ? '1 result' : `${count} results`;
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...parts: (Node | string)[]) {
  const made = document.createElement(tag);
  made.append(...parts);
  return made;
}

function itemOf({ address, page, heading, excerpt }: Match): HTMLElement {
  const title = element('strong', page === heading ? page : `${page} › ${heading}`);
  const pieces = excerpt.map((piece, at) => (at % 2 === 1 ? element('mark', piece) : piece));
  const link = element('a', title, ' ', element('span', ...pieces));
  link.href = address;
  return element('li', link);
}
