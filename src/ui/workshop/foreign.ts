/**
 * External labs, read from a link or fetched from a URL. They are untrusted text: fetched without cookies, shown
 * without images or links, and stored only as part of a run.
 */
import { create } from 'zustand';
import type { Demo } from '../../host';
import type { Lab } from '../../labs';
import { TERMS_FILE, termsIn, withTerms } from '../../labs/class/terms';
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
import { readTextFile } from '../../labs/files';
import { currentMode } from '../state/cluster';
import { setDesk, usePage } from '../state/page-store';
import { filesOfLink } from './lab-files';
import { readLabOrDemo } from './read-text';

/** Set when the URL turns out to be a list of labs. */
export const useCollection = create<{
  readonly collection: LabCollection | undefined;
  /** The base URL for its links. */
  readonly base: string;
}>(() => ({ collection: undefined, base: '' }));

const TEXT_MAX = 2_000_000;

interface ForeignLab {
  /** Undefined if the page reloads or shows a list of labs instead. */
  readonly lab?: Lab;
  readonly files?: [string, string][];
  /** Set if the text is a failure demo. */
  readonly demo?: Demo | undefined;
}

/** `saved`: the lab's text from a saved run, which also brings the nodes. Errors are meant for the user. */
export async function openForeignLab(id: string, saved?: LabFiles): Promise<ForeignLab> {
  const isLink = location.hash.startsWith('#lab=');
  const given =
    saved ?? (isLink ? filesOfLink(location.hash) : await fetchLab(new URL(id, location.href)));
  if (!given) return {};
  const imported = importLab(given);
  const files = imported ? new Map([[LAB_FILE, imported.text]]) : given;
  const name = mainFile(files);
  const { lab, demo } = readLabOrDemo(id, files.get(name) ?? '', files);
  if (demo) return { demo };
  if (!lab || !(saved || hasItsMachines(lab))) return {};
  // Terms count only in the student's own runs, not in a link that someone sent.
  if (!saved) return { lab, files: [...files].filter(([path]) => path !== TERMS_FILE) };
  const terms = termsIn([...files]);
  if (terms) setDesk(usePage.getState().desk ?? 'closed');
  return { lab: withTerms(lab, terms), files: [...files] };
}

const mainFile = (files: LabFiles): string =>
  files.has(LAB_FILE)
    ? LAB_FILE
    : ([...files.keys()].find((name) => /\.(md|markdown)$/i.test(name)) ?? '');

/** Puts the lab's cluster settings into the URL, and reloads if they differ from the defaults. */
function hasItsMachines({ nodes, managers, engine, seed }: Lab): boolean {
  const address = new URL(location.href);
  const { searchParams: query } = address;
  if (query.has('nodes') || currentMode() === 'real') return true;
  query.set('nodes', String(nodes));
  if (managers) query.set('managers', String(managers));
  if (engine !== undefined && !query.has('engine')) query.set('engine', engine);
  if (seed !== 1 && !query.has('seed')) query.set('seed', String(seed));
  if (nodes === DEFAULT_NODES && !managers && engine === undefined && seed === 1) {
    history.replaceState(history.state, '', address);
    return true;
  }
  history.replaceState({ drydock: 'fresh' }, '', address);
  location.reload();
  return false;
}
const DEFAULT_NODES = 3;

/** Fetches a lab and the files it refers to. Undefined if the URL is a list of labs. */
async function fetchLab(asked: URL): Promise<LabFiles | undefined> {
  const address = rawAddress(asked);
  if (!/^https?:$/.test(address.protocol)) throw new Error(`${address.href} is not a web address`);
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

/** Fetches a Katacoda scenario, whose index names the other files. */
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
    // `wanted` is still undefined while the Map constructor runs.
    if (!this.has(name)) this.wanted?.add(name);
    return super.get(name);
  }
}

/** Converts a GitHub page URL to the raw file's URL, which allows cross-origin reads. */
function rawAddress(asked: URL): URL {
  const [, repository, rest] = /^\/([^/]+\/[^/]+)\/(?:blob|tree)\/(.+)$/.exec(asked.pathname) ?? [];
  if (asked.hostname !== 'github.com' || repository === undefined) return asked;
  return new URL(`https://raw.githubusercontent.com/${repository}/${rest}`);
}

/** With `isOptional`, a missing file gives undefined. */
async function fetchText(address: URL, isOptional: boolean): Promise<string | undefined> {
  const asked = { credentials: 'omit', referrerPolicy: 'no-referrer' } as const;
  const response = await fetch(address, asked).catch(() => undefined);
  if (!response) {
    if (isOptional) return undefined;
    throw new Error(
      `${address.href} cannot be read: the server is unreachable or doesn’t allow cross-origin requests (CORS)`,
    );
  }
  const isPage = /html/.test(response.headers.get('content-type') ?? '');
  if (!response.ok || isPage) {
    if (isOptional) return undefined;
    throw new Error(
      isPage
        ? `${address.href} is a web page, not a lab`
        : `${address.href} returned HTTP ${response.status}`,
    );
  }
  const text = await readTextFile(response);
  if (text.length > TEXT_MAX) throw new Error(`${address.href} is larger than 2 MB`);
  return text;
}
