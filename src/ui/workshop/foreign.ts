/**
 * Labs that somebody else wrote, read from the link that holds them or from the place that it names. They
 * are text: fetched without cookies, shown without pictures and links, remembered nowhere.
 */
import { create } from 'zustand';
import type { Lab } from '../../labs';
import {
  CATALOGUE_FILE,
  importLab,
  INDEX_FILE,
  isScenarioIndex,
  LAB_FILE,
  readCollection,
  readLab,
  type LabCollection,
  type LabFiles,
} from '../../labs/texts';
import { readTextFile } from '../share/text-file';
import { currentMode } from '../state/cluster';
import { filesOfLink } from './lab-files';

/** A list of labs that was opened in the place of one. */
export const useCollection = create<{
  readonly collection: LabCollection | undefined;
  /** Address from which its links are told. */
  readonly base: string;
}>(() => ({ collection: undefined, base: '' }));

const TEXT_MAX = 2_000_000;

/** Undefined where the page opens anew, or shows a list of labs instead. Rejects with a sentence. */
export async function openForeignLab(id: string): Promise<Lab | undefined> {
  const isLink = location.hash.startsWith('#lab=');
  const given = isLink ? filesOfLink(location.hash) : await fetchLab(new URL(id, location.href));
  if (!given) return undefined;
  const imported = importLab(given);
  const files = imported ? new Map([[LAB_FILE, imported.text]]) : given;
  const name = mainFile(files);
  const { lab, problems } = readLab(id, files.get(name) ?? '', files);
  const wrong = problems.find(({ isError }) => isError);
  if (wrong) throw new Error(`line ${wrong.line}: ${wrong.text}`);
  return lab && hasItsMachines(lab) ? lab : undefined;
}

const mainFile = (files: LabFiles): string =>
  files.has(LAB_FILE)
    ? LAB_FILE
    : ([...files.keys()].find((name) => /\.(md|markdown)$/i.test(name)) ?? '');

/** What the lab wants of its machines stands in the address; without it they are made anew. */
function hasItsMachines({ nodes, engine, seed }: Lab): boolean {
  const address = new URL(location.href);
  const { searchParams: query } = address;
  if (query.has('nodes') || currentMode() === 'real') return true;
  query.set('nodes', String(nodes));
  if (engine !== undefined && !query.has('engine')) query.set('engine', engine);
  if (seed !== 1 && !query.has('seed')) query.set('seed', String(seed));
  if (nodes === DEFAULT_NODES && engine === undefined && seed === 1) {
    history.replaceState(history.state, '', address);
    return true;
  }
  history.replaceState({ drydock: 'fresh' }, '', address);
  location.reload();
  return false;
}
const DEFAULT_NODES = 3;

/** Files are asked for as the lab names them. Undefined where a list of labs was there. */
async function fetchLab(asked: URL): Promise<LabFiles | undefined> {
  const address = rawAddress(asked);
  if (!/^https?:$/.test(address.protocol)) throw new Error(`${address.href} is no web address`);
  const isFolder = !/\.\w+$/.test(address.pathname);
  if (isFolder && !address.pathname.endsWith('/')) address.pathname += '/';
  const index = isFolder ? new URL(INDEX_FILE, address) : address;
  if (index.pathname.endsWith(`/${INDEX_FILE}`)) {
    const text = await fetchText(index, true);
    // In a folder, the file may belong to a lab or to the web server.
    if (text !== undefined && (!isFolder || isScenarioIndex(text)))
      return fetchScenario(index, text);
  }
  const first = isFolder ? await fetchText(new URL(LAB_FILE, address), true) : undefined;
  const place = isFolder
    ? new URL(first === undefined ? CATALOGUE_FILE : LAB_FILE, address)
    : address;
  const text = first ?? (await fetchText(place, false))!;
  const collection = readCollection(text);
  if (collection) {
    useCollection.setState({ collection, base: place.href });
    return undefined;
  }
  const files = new Map([[LAB_FILE, text]]);
  const beside = new Wanted(files);
  readLab('', text, beside);
  for (const name of beside.wanted) {
    if (name === 'solution.txt' && !place.pathname.endsWith(`/${LAB_FILE}`)) continue;
    const own = await fetchText(new URL(name, place), true);
    if (own !== undefined) files.set(name, own);
  }
  return files;
}

/** Of Katacoda's format: the index names the other files. */
async function fetchScenario(index: URL, text: string): Promise<LabFiles> {
  const files = new Map([[INDEX_FILE, text]]);
  const beside = new Wanted(files);
  importLab(beside);
  for (const name of beside.wanted) {
    const own = await fetchText(new URL(name, index), true);
    if (own !== undefined) files.set(name, own);
  }
  return files;
}

/** Notes which files a lab looks for. */
class Wanted extends Map<string, string> {
  readonly wanted = new Set<string>();

  override get(name: string): string | undefined {
    // A map that is being made has no such set yet.
    if (!this.has(name)) this.wanted?.add(name);
    return super.get(name);
  }
}

/** GitHub shows a file on a page of its own, and lets other pages read the file itself only. */
function rawAddress(asked: URL): URL {
  const [, repository, rest] = /^\/([^/]+\/[^/]+)\/(?:blob|tree)\/(.+)$/.exec(asked.pathname) ?? [];
  if (asked.hostname !== 'github.com' || repository === undefined) return asked;
  return new URL(`https://raw.githubusercontent.com/${repository}/${rest}`);
}

/** `isOptional`: undefined where there is no such file. */
async function fetchText(address: URL, isOptional: boolean): Promise<string | undefined> {
  const asked = { credentials: 'omit', referrerPolicy: 'no-referrer' } as const;
  const response = await fetch(address, asked).catch(() => undefined);
  if (!response) {
    if (isOptional) return undefined;
    throw new Error(
      `${address.href} cannot be read: nobody answers, or the server does not let other pages read it (CORS)`,
    );
  }
  const isPage = /html/.test(response.headers.get('content-type') ?? '');
  if (!response.ok || isPage) {
    if (isOptional) return undefined;
    throw new Error(
      isPage
        ? `${address.href} is a web page, no lab`
        : `${address.href} answers ${response.status}`,
    );
  }
  const text = await readTextFile(response);
  if (text.length > TEXT_MAX) throw new Error(`${address.href} is larger than 2 MB`);
  return text;
}
