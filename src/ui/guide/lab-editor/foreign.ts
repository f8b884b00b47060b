/**
 * External labs, read from a link or fetched from a URL. They are untrusted text: fetched without cookies, shown
 * without images or outside links, and stored only as part of a run.
 */
import { language } from '../../../i18n/index.ts';
import { create } from 'zustand';
import { IMPLIED_RELEASES, OLDEST, releaseOf } from '../../../api/versions/index.ts';
import type { Demo } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { TERMS_FILE, termsIn, withTerms } from '../../../labs/variants/terms.ts';
import { type LabCollection, type LabFiles, translationIn } from '../../../labs/texts.ts';
import { currentMode, REAL_START_TIME } from '../../state/cluster.ts';
import { applyNotice } from '../../state/cluster-store.ts';
import { setDesk, usePage } from '../../state/page-store.ts';
import { tabRun } from '../../state/run/tab-run.ts';
import { fetchLab } from './fetch-lab.ts';
import { leftOutText, takeLeftOut } from './left-out.ts';
import { addressFor, readForeignLab } from './read-foreign.ts';

/** Set when the URL turns out to be a list of labs. */
export const useCollection = create<{
  readonly collection: LabCollection | undefined;
  /** The base URL for its links. */
  readonly base: string;
}>(() => ({ collection: undefined, base: '' }));

export interface OpenedLab {
  /** Undefined if the page reloads or shows a list of labs instead. */
  readonly lab?: Lab;
  readonly files?: [string, string][];
  /** Set if the text is a failure demo. */
  readonly demo?: Demo | undefined;
  /** Set for a hosted lab, of which only the active language was fetched. */
  readonly fetchTranslation?: ((language: string) => Promise<string | undefined>) | undefined;
}

/** `saved`: the lab's text from a saved run, which also brings the nodes. Errors are meant for the user. */
export async function openForeignLab(id: string, saved?: LabFiles): Promise<OpenedLab> {
  const isLink = location.hash.startsWith('#lab=');
  const { list, lab, demo, files, leftOut } = await readForeignLab(id, saved);
  if (list) {
    useCollection.setState(list);
    return {};
  }
  const fetchTranslation = saved || isLink ? undefined : translationFetcher(id);
  if (!demo && !(lab && (saved || hasItsMachines(lab)))) return {};
  const notice = leftOut.length > 0 ? leftOutText(leftOut) : takeLeftOut();
  if (notice) applyNotice(notice, false);
  if (demo || !lab) return { demo, files: [...files], fetchTranslation };
  // Terms count only in the student's own runs, not in a link that someone sent.
  if (!saved)
    return { lab, fetchTranslation, files: [...files].filter(([path]) => path !== TERMS_FILE) };
  const terms = termsIn([...files]);
  if (terms) setDesk(usePage.getState().desk ?? 'closed');
  return { lab: withTerms(lab, terms), files: [...files] };
}

function translationFetcher(url: string) {
  const fetched = language();
  return async (tag: string) => {
    const files = tag === fetched ? [] : await fetchLab(url, [tag]);
    return 'collection' in files ? undefined : translationIn(files, tag);
  };
}

/** Puts the lab's cluster settings into the URL, and reloads if they differ from the defaults. */
function hasItsMachines(lab: Lab): boolean {
  const { nodes, managers, engine, seed, containerStartUs } = lab;
  const query = new URLSearchParams(location.search);
  if (containerStartUs && currentMode() === 'real') applyNotice(REAL_START_TIME, false);
  // The lab's address has resumed its run, which has its own nodes.
  if (tabRun() && !query.has('nodes')) return true;
  // A URL with `nodes` describes its own cluster, but links from before a lab moved to Docker 29 must follow it.
  const hasMoved = !query.has('engine') && !IMPLIED_RELEASES.includes(releaseOf(engine ?? OLDEST));
  if ((query.has('nodes') && !hasMoved) || currentMode() === 'real') return true;
  const address = addressFor(lab);
  if (
    nodes === DEFAULT_NODES &&
    !containerStartUs &&
    !managers &&
    engine === undefined &&
    seed === 1
  ) {
    history.replaceState(history.state, '', address);
    return true;
  }
  history.replaceState({ drydock: 'fresh' }, '', address);
  location.reload();
  return false;
}
const DEFAULT_NODES = 3;
