/** The text and cluster settings of an external lab. This code can run before the page has a cluster. */
import { language } from '../../../i18n/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { importLab, isLesson } from '../../../labs/import/index.ts';
import { LAB_FILE, sortOutFiles, type LabFiles } from '../../../labs/texts.ts';
import { TERMS_FILE } from '../../../labs/variants/terms.ts';
import { fetchLab } from './fetch-lab.ts';
import { FetchedLesson } from './fetch-lesson.ts';
import { filesOfLink } from './lab-files.ts';
import { readLabOrDemo } from './read-text.ts';

/** The longest time that the page stays blank for a lab's server. After that, it starts and may have to reload. */
const WAIT_MS = 1500;

let readAhead: { readonly id: string; readonly reading: ReturnType<typeof read> } | undefined;

async function read(id: string, saved?: LabFiles) {
  const isLink = location.hash.startsWith('#lab=');
  const given = saved ?? (isLink ? filesOfLink(location.hash) : await fetchLab(id, [language()]));
  if ('collection' in given) return { list: given };
  const { home, served } = given instanceof FetchedLesson ? given : {};
  // A run keeps the steps that it was saved with.
  const imported = saved && isLesson(saved) ? undefined : importLab(given, home, served);
  const all: LabFiles = imported ? new Map([[LAB_FILE, imported.text]]) : given;
  // A zip file, or a link or run of an earlier release, has the lab's whole folder, which Share would pass on.
  const isFolder = !saved || (all.has(LAB_FILE) && !all.has(TERMS_FILE));
  const { files, leftOut } = isFolder
    ? sortOutFiles(all, mainFile(all))
    : { files: all, leftOut: [] };
  const { lab, demo } = readLabOrDemo(id, files.get(mainFile(files)) ?? '', files);
  return { lab, demo, files, leftOut };
}

const mainFile = (files: LabFiles): string =>
  files.has(LAB_FILE)
    ? LAB_FILE
    : ([...files.keys()].find((name) => /\.(md|markdown)$/i.test(name)) ?? '');

/** Uses the reading from startup only once, so that a retry fetches the lab again. */
export function readForeignLab(id: string, saved?: LabFiles) {
  const early = readAhead;
  readAhead = undefined;
  return early?.id === id && !saved ? early.reading : read(id, saved);
}

/** Puts the lab's cluster settings into the URL before the cluster starts, which saves a reload. */
export async function adoptSettings(id: string): Promise<void> {
  readAhead = { id, reading: read(id) };
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, WAIT_MS));
  const lab = (await Promise.race([readAhead.reading, timeout]))?.lab;
  if (lab) history.replaceState(history.state, '', addressFor(lab));
}

/** The page's URL with the lab's cluster settings. */
export function addressFor({ nodes, managers, engine, seed, containerStartUs }: Lab): URL {
  const address = new URL(location.href);
  const { searchParams: query } = address;
  query.set('nodes', query.get('nodes') ?? String(nodes));
  if (managers) query.set('managers', String(managers));
  if (engine !== undefined && !query.has('engine')) query.set('engine', engine);
  if (seed !== 1 && !query.has('seed')) query.set('seed', String(seed));
  if (containerStartUs && !query.has('container-start'))
    query.set('container-start', `${containerStartUs / 1000}ms`);
  return address;
}
