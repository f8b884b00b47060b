/** The files with which `drydock site` publishes a teacher's articles. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { isWithin } from '../../backend/user-paths.ts';
import { htmlWithTables, Problems } from '../../labs/markdown.ts';
import { articleHtml } from '../../ui/embed/article/article-html.ts';
import { figuresOf, readTalk, type Talk } from '../../ui/embed/talk/read-talk.ts';
import { inertFile, isInertPicture } from '../inert-file.ts';
import { idOf, textOf } from '../labs/find.ts';
import { ARTICLE_PAGE, ARTICLES } from './published.ts';
import { checkFigure } from './check-figure.ts';

/** Throws if the file isn't an article, or has an error. */
export function readArticle(path: string): Talk {
  const talk = readTalk(textOf(path));
  const problems = new Problems('');
  for (const block of figuresOf(talk)) checkFigure(block, problems);
  const errors = [...talk.problems, ...problems.all].filter(({ isError }) => isError);
  if (errors.length > 0)
    throw new Error(errors.map(({ line, text }) => `${path}:${line}: ${text}`).join('\n'));
  if (!talk.article)
    throw new Error(`${path} needs "format: 2" and "type: article" in its front matter.`);
  return talk;
}

/** The pictures that the text shows from its own folder, by their relative paths. */
function picturesOf(path: string, { slides }: Talk): [string, string | Uint8Array][] {
  const html = slides
    .flat()
    .map((piece) => (typeof piece === 'string' ? htmlWithTables(piece) : ''));
  const folder = realpathSync(dirname(path));
  return [...html.join('').matchAll(/<img src="(?![a-z]+:|\/)([^"?#]+)/gi)].map(([, address]) => {
    const name = decodeURIComponent(address!.replaceAll('&amp;', '&'));
    const file = resolve(folder, name);
    const isFile = statSync(file, { throwIfNoEntry: false })?.isFile();
    if (!isFile || name.split(/[\\/]/).includes('..') || !isWithin(folder, realpathSync(file)))
      throw new Error(`${path}: the picture ${name} isn't in the article's folder.`);
    if (!isInertPicture(name))
      throw new Error(
        `${path}: ${name} isn't a picture: use a PNG, JPEG, GIF, WebP, AVIF or SVG file.`,
      );
    return inertFile(name, readFileSync(file));
  });
}

/** An article is named after its file or, if that is `article.md`, after its folder. */
function nameOf(path: string): string {
  const name = /^article$/i.test(idOf(path)) ? basename(dirname(resolve(path))) : idOf(path);
  return name.toLowerCase().replace(/[^\p{L}\d_-]+/gu, '-');
}

/** By their paths in the site. Throws if an article can't be published. */
export function articleFiles(paths: readonly string[]): Map<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>();
  for (const path of paths) {
    const talk = readArticle(path);
    const folder = `${ARTICLES}/${nameOf(path)}`;
    if (files.has(`${folder}/${ARTICLE_PAGE}`))
      throw new Error(`Two articles are named ${nameOf(path)}.`);
    for (const [name, bytes] of picturesOf(path, talk)) files.set(`${folder}/${name}`, bytes);
    files.set(`${folder}/${ARTICLE_PAGE}`, articleHtml(talk, { root: '../../' }));
  }
  return files;
}
