/** The built-in article: its page in each language, and the stills of its figures. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LANGUAGES } from '../../i18n/index.ts';
import { overlayOf } from '../../labs/translation/overlay.ts';
import { ARTICLE_ASSETS, articleHtml } from '../../ui/embed/article/article-html.ts';
import { articlePage } from '../../ui/kit/manual/links.ts';
import { readArticle } from './publish.ts';

/** From the project's root. */
export const ARTICLE_FOLDER = 'src/labs/articles/how-it-works';
export const ARTICLE_FILE = `${ARTICLE_FOLDER}/article.md`;
export const STILLS_FOLDER = `${ARTICLE_FOLDER}/stills`;
const STILLS = `${ARTICLE_ASSETS}stills/`;

export function builtInArticleFiles(root: string): Map<string, string | Uint8Array> {
  const talk = readArticle(join(root, ARTICLE_FILE));
  const languages = ['en', ...Object.keys(LANGUAGES)];
  const editions = Object.fromEntries(languages.map((tag) => [tag, articlePage(tag)]));
  const files = new Map<string, string | Uint8Array>();
  for (const language of languages) {
    const po = join(root, ARTICLE_FOLDER, `${language}.po`);
    const overlay = overlayOf(existsSync(po) ? readFileSync(po, 'utf8') : '');
    const translate = (text: string) => overlay(text) ?? text;
    const stillsOf = (id: string) => `${STILLS}${id}-`;
    const edition = { root: './', language, editions, translate, stillsOf };
    files.set(articlePage(language), articleHtml(talk, edition));
  }
  for (const name of readdirSync(join(root, STILLS_FOLDER)))
    files.set(STILLS + name, readFileSync(join(root, STILLS_FOLDER, name)));
  return files;
}
