/**
 * A course's repository without what its site hides: pages, template comments, and the files that only those use.
 * Untranslated: its messages are for lab authors.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { decodeTextFile } from '../../files/index.ts';
import { isMarkdown } from '../../format/paths.ts';
import { folderOf, nameOf } from './addresses.ts';
import { hiddenPages, NOT_IN_SITE, STANDARD_FILE } from './hidden.ts';
import { isHugoPage } from './hugo.ts';
import { publishedText } from './pages.ts';
import { isPicture } from './pictures.ts';
import { includedBy, referredToBy } from './references.ts';

/** Docker finds these without being told their names. */
const FOUND_BY_DOCKER = /^(Dockerfile|(docker-)?compose\.ya?ml|\.env|\.dockerignore)$/;

type Read = (path: string) => string | undefined;

/** The reason for each file that is left out. */
function hiddenFiles(paths: readonly string[], read: Read): Map<string, string> {
  // The code beside a site has documents of its own.
  const isOfSite = ([file, why]: [string, string]) =>
    why !== NOT_IN_SITE && !(STANDARD_FILE.test(file) && folderOf(file) === '');
  const hidden = new Map([...hiddenPages(paths, read, '', isHugoPage)].filter(isOfSite));
  const shown = new Set(paths.filter((path) => isMarkdown(path) && !hidden.has(path)));
  const textOf = (file: string) => publishedText(read(file) ?? '');
  // The loop also visits the pages that it adds.
  for (const file of shown)
    for (const part of includedBy(file, textOf(file))) if (hidden.delete(part)) shown.add(part);
  const needed = new Set([...shown].flatMap((file) => referredToBy(file, textOf(file))));
  const drafts = [...hidden.keys()].filter((file) => !isMarkdown(file));
  const referred = new Set(
    [...paths.filter(isMarkdown), ...drafts].flatMap((file) =>
      referredToBy(file, read(file) ?? ''),
    ),
  );
  // Each of the other formats has its own syntax for a picture.
  const draftText = drafts.map(read).join('\n');
  for (const path of paths)
    if (isPicture(path) && draftText.includes(nameOf(path))) referred.add(path);
  const bundles = [...hidden.keys()].filter((file) => /\/index\.\w+$/.test(file)).map(folderOf);
  const closed = bundles.filter((folder) => ![...shown].some((file) => file.startsWith(folder)));
  const isHiddensOwn = (path: string) =>
    referred.has(path) ||
    /(^|\/)_drafts\//.test(path) ||
    closed.some((folder) => path.startsWith(folder));
  const others = paths.filter((path) => !isMarkdown(path) && !hidden.has(path));
  const unused = new Set(others.filter((path) => !needed.has(path) && isHiddensOwn(path)));
  const prose = [...shown].map(textOf).join('\n');
  const code = new Set(others.filter((path) => !unused.has(path) && !isPicture(path)));
  const isUsedBy = (path: string, file: string) =>
    (path.startsWith(folderOf(file)) && read(file)!.includes(path.slice(folderOf(file).length))) ||
    read(file)!.includes(path) ||
    (folderOf(file) === folderOf(path) && FOUND_BY_DOCKER.test(nameOf(path)));
  for (const path of unused)
    if (prose.includes(path) || (!path.includes('/') && FOUND_BY_DOCKER.test(path))) code.add(path);
  for (const file of code) for (const path of unused) if (isUsedBy(path, file)) code.add(path);
  for (const path of unused) if (!code.has(path)) hidden.set(path, 'only hidden text uses it');
  return hidden;
}

/** `tell` gets each file that is left out, with the reason. */
export function publishedFiles<T extends { readonly path: string; readonly data: Uint8Array }>(
  all: readonly T[],
  tell: (file: string, why: string) => void,
): T[] {
  const data = new Map(all.map(({ path, data: bytes }) => [path, bytes]));
  const texts = new Map<string, string>();
  const read: Read = (path) => {
    if (data.has(path) && !texts.has(path)) texts.set(path, decodeTextFile(data.get(path)!));
    return texts.get(path);
  };
  const hidden = hiddenFiles([...data.keys()], read);
  for (const [file, why] of hidden) tell(file, why);
  return all.flatMap((file) => {
    if (hidden.has(file.path)) return [];
    const text = isMarkdown(file.path) ? read(file.path)! : '';
    const kept = publishedText(text);
    if (kept === text) return file;
    tell(`a part of ${file.path}`, 'it is a template comment');
    return { ...file, data: encodeUtf8(kept) };
  });
}
