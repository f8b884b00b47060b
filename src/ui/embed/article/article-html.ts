/** An article as one static page, which reads without JavaScript. Untranslated: markup. */
import GithubSlugger from 'github-slugger';
import { LANGUAGES } from '../../../i18n/index.ts';
import { escapeHtml, htmlWithTables } from '../../../labs/markdown.ts';
import { figureHtml, textHtml } from '../figure/figure-html.ts';
import { isCluster, type Talk } from '../talk/read-talk.ts';

/** The folder of the script and the styles that all articles share. */
export const ARTICLE_ASSETS = 'article/';

export interface Edition {
  /** The way from the page to the site's root, ending in a slash. */
  readonly root: string;
  readonly language?: string;
  readonly translate?: (text: string) => string;
  /** The page of each language, if there are several. */
  readonly editions?: Readonly<Record<string, string>>;
  /** The start of the addresses of a figure's stills. */
  readonly stillsOf?: (id: string) => string;
}

const CHAPTER = /<h2>(.*)<\/h2>/g;
const withoutTags = (html: string) => html.replace(/<[^>]*>/g, '');

/** The start of a link to Drydock's page, which opens in the article's language if it has that. */
const pageOf = ({ root, language = '' }: Edition) =>
  Object.hasOwn(LANGUAGES, language) ? `${root}?lang=${language}&amp;` : `${root}?`;

function bodyOf({ slides }: Talk, edition: Edition) {
  const { translate = String, stillsOf } = edition;
  const slugger = new GithubSlugger();
  const chapters: string[] = [];
  const proseHtml = (markdown: string) => {
    // Every language has the English anchors.
    const titles = [...htmlWithTables(markdown).matchAll(CHAPTER)].map(([, title]) => title!);
    return htmlWithTables(markdown, (text) => ({ text: translate(text) }))
      .replace(CHAPTER, (_, title: string) => {
        const id = slugger.slug(withoutTags(titles.shift() ?? title));
        chapters.push(`<li><a href="#${id}">${withoutTags(title)}</a></li>`);
        return `<h2 id="${id}">${title}</h2>`;
      })
      .replaceAll('<a href="?', `<a href="${pageOf(edition)}`)
      .replace(/<p>(?=<a [^>]*>[^<]*<\/a><\/p>)/g, '<p class="onward">');
  };
  const pieceHtml = (piece: Talk['slides'][number][number]) => {
    if (typeof piece === 'string') return proseHtml(piece);
    const figure = isCluster(piece) ? piece.block?.figure : undefined;
    if (!figure) return '';
    const id = slugger.slug(figure.attributes['id'] ?? 'figure');
    return figureHtml(figure, { id, translate, stills: stillsOf?.(id) });
  };
  const text = slides.map((pieces) => pieces.map(pieceHtml).join('\n')).join('\n<hr>\n');
  const contents = `<nav aria-labelledby="article.contents"><p id="article.contents">${textHtml('contents')}</p><ol>${chapters.join('')}</ol></nav>`;
  return chapters.length > 1 ? text.replace('<h2 id=', () => `${contents}\n<h2 id=`) : text;
}

function languagesHtml({ editions = {}, language = 'en' }: Edition): string {
  const links = Object.entries(editions).map(([tag, page]) => {
    const current = tag === language ? ' aria-current="page"' : '';
    const name = LANGUAGES[tag]?.name ?? 'English';
    return `<a href="${page}" lang="${tag}" hreflang="${tag}"${current}>${name}</a>`;
  });
  if (links.length === 0) return '';
  const isUnreviewed = language !== 'en' && !LANGUAGES[language]?.reviewedBy;
  return `<p class="languages">${links.join(' ')}${isUnreviewed ? ` ${textHtml('model')}` : ''}</p>`;
}

export function articleHtml(talk: Talk, asked: Edition): string {
  const edition = { language: talk.article!.language, ...asked };
  const { root, translate = String, language } = edition;
  const [title, summary] = [talk.title, talk.article!.summary].map((text) =>
    escapeHtml(translate(text)),
  );
  const body = bodyOf(talk, edition);
  const titled = body.startsWith('<h1>') ? body : `<h1>${title}</h1>\n${body}`;
  return `<!doctype html>
<html lang="${escapeHtml(language)}" data-theme="light" data-site="${root}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="dark light">
<meta name="generator" content="Drydock">
<title>${title}</title>
<meta name="description" content="${summary}">
<meta property="og:type" content="article">
<meta property="og:title" content="${title}">
<meta property="og:description" content="${summary}">
<link rel="icon" href="${root}icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${root}${ARTICLE_ASSETS}reader.css">
<script src="${root}${ARTICLE_ASSETS}reader.js"></script>
</head>
<body>
<header>
<a class="home" href="${pageOf(edition)}home"><img src="${root}icon.svg" width="22" height="22" alt=""><b translate="no">Drydock</b></a>
<span>${title}</span>
<a class="playground" href="${pageOf(edition)}nodes=3">${textHtml('playground')}</a>
</header>
<main>
${titled.replace('</h1>', () => `</h1>${languagesHtml(edition)}`)}
</main>
</body>
</html>
`;
}
