/** What the page shows once a project is on its node: the report, further actions, and the Compose panel. */
import { jsonRequest, type ServiceReport } from '../../../api/index.ts';
import type { FolderFile } from '../../../labs/folders/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { Found } from '../../kit/dropped-files.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { host } from '../../state/cluster.ts';
import { setView } from '../../state/page-store.ts';
import { setDrop, useDrop, type Loaded } from './drop-store.ts';
import { modeOf } from './node-copy.ts';

const COMPOSE = /^(docker-)?compose\.ya?ml$/;

/** Real mode has no report, because everything runs there. */
async function reportOf(node: string, folder: string): Promise<ServiceReport[]> {
  const address = `/xray/project-report?folder=${encodeURIComponent(folder)}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as ServiceReport[]) : [];
}

/** A browser takes half a millisecond to make a `File`, and only a few of a project's files are read. */
const asFound = (files: readonly FolderFile[], prefix = ''): Found[] =>
  files.map(({ path, data }) => ({
    path: prefix + path,
    get file() {
      return new File([data as BlobPart], baseOf(path));
    },
  }));

async function breakStore(name: string, found: readonly FolderFile[]): Promise<void> {
  setDrop({ kind: 'none' });
  const files = found.map((file) => ({ ...file, mode: modeOf(file.data) }));
  const { latestSettings } = await import('../../guide/break-it/folder-search.ts');
  const { startFolderSearch } = await import('../../guide/break-it/search-store.ts');
  await startFolderSearch({ name, files, typed: latestSettings(name) });
}

/**
 * Adds to the current notice, unless it is closed or replaced in the meantime. Paths start at `folder`.
 * `withAdded` are the files with what the user added, and its record. Only a store's run has room for that record.
 */
export async function showOffers(
  node: string,
  folder: string,
  files: readonly FolderFile[],
  isProject: boolean,
  withAdded = files,
) {
  let notice = useDrop.getState().drop as Loaded;
  const add = (more: Partial<Loaded>) => {
    if (useDrop.getState().drop === notice) setDrop((notice = { ...notice, ...more }));
  };
  const services = isProject ? await reportOf(node, folder) : [];
  if (services.length > 0) add({ services });
  if (
    isProject &&
    withAdded.some(({ path }) => /^[Dd]ockerfile$/.test(path)) &&
    allowsHelp('diagnosis')
  )
    add({ breakStore: () => void breakStore(baseOf(folder), withAdded) });
  if (withAdded.some(({ path }) => COMPOSE.test(path))) {
    (await import('../../views/compose/chosen.ts')).showProject(node, folder);
    setView('compose');
  }
  if (files.some(({ path }) => /\.ya?ml$/i.test(path))) {
    // A stack is named after its folder.
    const named = asFound(files, isProject ? `${baseOf(folder)}/` : '');
    const tryStack = await (await import('../try/sources.ts')).stackOpener(named);
    if (tryStack) add({ tryStack });
  }
  const openLesson =
    isProject && (await (await import('./lab-drop.ts')).lessonOpener(asFound(files)));
  if (openLesson) add({ openLesson });
}
