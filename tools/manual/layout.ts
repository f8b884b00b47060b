/** The parts of the manual around a page's text: header, navigation and footer. */
import { SEARCH_ID } from '../../src/ui/kit/reader/search-id.ts';
import { articleOf, escapeHtml, type Context } from './article.ts';
import { CONTENTS, LEGAL, README, navigationOf, type Group, type Page } from './sources.ts';

/** Has a period, so that it can't be a heading's anchor. */
const CONTENTS_ID = 'manual.contents';

const titleOf = ({ path, title }: Page) =>
  escapeHtml(path === README ? 'Drydock manual' : `${title} · Drydock manual`);

export interface Parts {
  /** The elements that load the styles and the script. */
  readonly head: string;
  /** The address of Drydock's page, if the manual has a way to refer to it. */
  readonly app?: string;
  /** The pages in this document. Only the first is visible at the start. */
  readonly shown: readonly Page[];
}

export function documentOf({ head, app, shown }: Parts, context: Context): string {
  const page = shown[0]!;
  const groups: Group[] = [
    {
      title: '',
      links: [
        { label: 'Overview', path: README },
        { label: 'All pages', path: CONTENTS },
      ],
    },
    ...navigationOf(context.pages),
  ];
  const list = (links: Group['links']) => listOf(links, page, context);
  const group = ({ title, links }: Group) =>
    `${title && `<h2>${escapeHtml(title)}</h2>`}${list(links)}`;
  const legal = Object.entries(LEGAL).map(([path, label]) => ({ path, label }));
  const start = context.addresses.page('index');
  const name = '<b translate="no">Drydock</b>';
  const icon = `<img src="${app}icon.svg" width="22" height="22" alt="">`;
  const logo = app ? `<a href="${app}?home" aria-label="Drydock home">${icon}${name}</a>` : name;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<title>${titleOf(page)}</title>
${head}
</head>
<body>
<header>
<div class="home">${logo} <a href="${start}" aria-label="Drydock manual">Manual</a></div>
<a class="to-contents" href="#${CONTENTS_ID}">Contents</a>
<form role="search">
<input id="${SEARCH_ID}" type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off" autocapitalize="off" spellcheck="false">
<div class="found"><p role="status"></p><ol></ol></div>
</form>
</header>
<main>
${shown.map((each) => pageOf(each, each !== page, context)).join('\n')}
</main>
<nav id="${CONTENTS_ID}" class="contents" aria-label="Contents">${groups.map(group).join('\n')}</nav>
<footer>${list(legal)}</footer>
</body>
</html>
`;
}

function listOf(links: Group['links'], current: Page, { pages, addresses }: Context): string {
  const items = links.map(({ label, path }) => {
    const page = pages.find((each) => each.path === path);
    if (!page) return '';
    const state = page === current ? ' aria-current="page"' : '';
    return `<li><a href="${addresses.page(page.name)}"${state}>${escapeHtml(label)}</a></li>`;
  });
  return `<ul>${items.join('')}</ul>`;
}

function pageOf(page: Page, isHidden: boolean, context: Context): string {
  const items = page.sections
    .filter(({ level }) => level === 2)
    .map(({ anchor, heading }) => {
      const address = context.addresses.page(page.name, anchor);
      return `<li><a href="${address}">${escapeHtml(heading)}</a></li>`;
    });
  const outline = `<nav class="outline" aria-label="On this page"><p>On this page</p><ul>${items.join('')}</ul></nav>`;
  const text = articleOf(page, context);
  const state = isHidden ? ' hidden' : '';
  return `<article data-page="${page.name}" data-title="${titleOf(page)}"${state}>
<div class="text">${text}</div>${items.length > 1 ? outline : ''}
</article>`;
}
