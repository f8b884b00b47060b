/** Fetches an external lab, or a list of labs, from a URL. */
import { english, LANGUAGES } from '../../../i18n/index.ts';
import {
  CATALOG_FILE,
  INDEX_FILE,
  isScenarioIndex,
  LAB_FILE,
  readCollection,
  readLab,
  Wanted,
  type LabCollection,
  type LabFiles,
  languageOfFile,
  poFile,
} from '../../../labs/texts.ts';
import { addressOfLab, fetchFile, fetchText, RAW_GISTS } from './fetch-file.ts';

export interface FetchedCollection {
  readonly collection: LabCollection;
  /** The base URL for its links. */
  readonly base: string;
}

/** Fetches a lab, the files it refers to, and its translations. The URL may be relative to the page. */
export async function fetchLab(
  url: string,
  languages = Object.keys(LANGUAGES),
): Promise<LabFiles | FetchedCollection> {
  const address = addressOfLab(url);
  if (!/^https?:$/.test(address.protocol))
    throw new Error(english`${address.href} is not a web address`);
  if (/\/-\/(blob|tree)\//.test(address.pathname)) throw new Error(noLessonAt(url));
  if (/\.zip$/i.test(address.pathname)) return fetchZip(address);
  const isFolder = address.pathname.endsWith('/');
  const index = isFolder ? new URL(INDEX_FILE, address) : address;
  if (index.pathname.endsWith(`/${INDEX_FILE}`)) {
    const text = await fetchText(index, true);
    // In a folder, the file may belong to a lab or to the web server.
    if (text !== undefined && (!isFolder || isScenarioIndex(text)))
      return fetchScenario(index, text);
  }
  const first = isFolder ? await fetchText(new URL(LAB_FILE, address), true) : undefined;
  // A gist's own address gives its first file.
  const fallback = address.hostname === RAW_GISTS ? '' : CATALOG_FILE;
  const place = isFolder ? new URL(first === undefined ? fallback : LAB_FILE, address) : address;
  let text: string;
  try {
    text = first ?? (await fetchText(place, false))!;
  } catch (error) {
    if (!isFolder) throw error;
    const page = await (await import('./fetch-lesson.ts')).fetchFolderLesson(address);
    if (page) return page;
    throw new Error(noLessonAt(url), { cause: error });
  }
  const lesson = await (await import('./fetch-lesson.ts')).fetchPageLesson(place, text);
  if (lesson) return lesson;
  const collection = readCollection(text);
  if (collection) return { collection, base: place.href };
  const files = new Map([[LAB_FILE, text]]);
  const beside = new Wanted(files);
  readLab('', text, beside);
  for (const name of beside.wanted) {
    if (name === 'solution.txt' && !place.pathname.endsWith(`/${LAB_FILE}`)) continue;
    const own = await fetchText(new URL(name, place), true);
    if (own !== undefined) files.set(name, own);
  }
  const translations = place.pathname.endsWith(`/${LAB_FILE}`) ? languages.map(poFile) : [];
  for (const name of translations.filter(languageOfFile)) {
    const po = await fetchPo(name, place);
    if (po !== undefined) files.set(name, po);
  }
  return files;
}

const noLessonAt = (url: string): string =>
  english`${url} has no lab or index page that Drydock can read. Paste the address of the Markdown file itself, or drop the file onto the page`;

/** The names that PO editors and Weblate suggest instead. A web server can't list a folder. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  'es.po': ['es_ES.po'],
  'pt-BR.po': ['pt_BR.po'],
  'zh-CN.po': ['zh_CN.po', 'zh_Hans.po'],
};

async function fetchPo(name: string, place: URL): Promise<string | undefined> {
  for (const each of [name, ...(OTHER_NAMES[name] ?? [])]) {
    const po = await fetchText(new URL(each, place), true).catch(() => undefined);
    if (po !== undefined) return po;
  }
  return undefined;
}

async function fetchZip(address: URL): Promise<LabFiles> {
  const bytes = new Uint8Array(await (await fetchFile(address, false))!.arrayBuffer());
  const { labFolders, unpackTexts } = await import('./unpack.ts');
  const labs = [...labFolders(unpackTexts(address.pathname, bytes)).values()];
  if (labs.length !== 1)
    throw new Error(english`${address.href} contains ${labs.length} labs, not one`);
  return labs[0]!;
}

/** Fetches a Katacoda scenario, whose index names the other files. */
async function fetchScenario(index: URL, text: string): Promise<LabFiles> {
  const files = new Map([[INDEX_FILE, text]]);
  const beside = new Wanted(files);
  const { importLab } = await import('../../../labs/import/index.ts');
  importLab(beside);
  for (const name of beside.wanted) {
    const own = await fetchText(new URL(name, index), true);
    if (own !== undefined) files.set(name, own);
  }
  return files;
}
