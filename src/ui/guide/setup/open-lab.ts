/**
 * The ways into a lab. They all lead to the lab's address, where the page resumes the lab's saved run
 * (runs/first-run.ts).
 */
import { noteLab } from '../../lab-state/lab-records.ts';
import { runOfLab } from '../../lab-state/lab-runs.ts';
import { foreignId, notePrepared, urlOption, useLab } from '../../lab-state/lab-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { setCatalog, setGuide } from '../../state/page-store.ts';
import { keepAndChangeRun } from '../../state/run/change-run.ts';
import { LAB_OPTIONS, openTabRun } from '../../state/run/tab-run.ts';
import { noteGuideInput, otherRun } from '../progress/lab-tie.ts';
import { keepNodes } from '../real-mode/kept-nodes.ts';
import { addressOf, followInUrl } from './lab-address.ts';
import { chooseLab } from './lab-loading.ts';

/** The ID of the open built-in lab. Undefined if the guide only shows a lab by default, on any cluster. */
export function chosenLab(): string | undefined {
  const { lab, isForeign, isStarted, isTied, progress } = useLab.getState();
  const isChosen = isTied || progress.step > 0 || urlOption('lab') !== null;
  return isChosen && isStarted && !isForeign ? lab.id : undefined;
}

/** Whether opening this built-in lab would resume a run. */
export const hasSavedRun = (id: string): boolean =>
  currentMode() !== 'real' && runOfLab({ id, isExternal: false }) !== undefined;

/**
 * Opens a built-in lab where the learner left it. Without a saved run it gets a new cluster, unless `isSequel`
 * continues on this one. Real nodes always stay, until the guide has asked about them.
 */
export async function openLab(id: string, { isSequel = false } = {}): Promise<void> {
  setCatalog(false);
  setGuide('lab');
  if (id === chosenLab() && !otherRun() && !useLab.getState().isDetached) return;
  if (hasSavedRun(id)) visit(withoutOptions(addressOf(id)));
  else if (isSequel) await continueWith(id);
  else if (currentMode() === 'real') switchTo(id);
  else visit(addressOf(id));
}

/** Leaves a run that the address asked for, and opens the same lab's saved run. */
export function openSavedRun(): void {
  const { lab, isForeign } = useLab.getState();
  visit(withoutOptions(isForeign ? new URL(location.href) : addressOf(lab.id)));
}

/** Starts the open lab from its first step. Its run stays in My runs. */
export function startOver(): void {
  const { lab, isForeign } = useLab.getState();
  const isReal = currentMode() === 'real';
  // This lab has no address to reload, or a reload wouldn't clear its nodes.
  if (isForeign && (isReal || lab.id !== foreignId()))
    return void import('../solutions/catch-up.ts').then(({ restartInPlace }) => restartInPlace());
  if (isForeign) return openTabRun('fresh');
  if (!isReal) return reloadFresh();
  noteLab(lab.id, { step: 0 });
  switchTo(lab.id);
}

/** Reloads the open built-in lab, in the same variation, without its run. */
export function reloadFresh(): void {
  const { id, variation } = useLab.getState().lab;
  const address = addressOf(id);
  if (variation && variation.number > 1)
    address.searchParams.set('variation', String(variation.number));
  history.replaceState(null, '', address);
  openTabRun('fresh');
}

function withoutOptions(address: URL): URL {
  for (const name of LAB_OPTIONS) address.searchParams.delete(name);
  return address;
}

function visit(address: URL): void {
  if (!address.hash.startsWith('#lab=')) address.hash = '';
  // A navigation within the same address would keep this page, or its run.
  if (address.search !== location.search) return location.assign(address);
  history.replaceState(null, '', address);
  location.reload();
}

function switchTo(id: string): void {
  followInUrl(id);
  chooseLab(id);
}

let isContinuing = false;

/** The first lab keeps its run, and the sequel gets a copy. That cluster needs no setup. */
async function continueWith(id: string): Promise<void> {
  if (isContinuing) return;
  isContinuing = true;
  await keepAndChangeRun(() => {
    switchTo(id);
    notePrepared([-1]);
    keepNodes(true);
    return Promise.resolve();
  }).finally(() => (isContinuing = false));
  noteGuideInput();
}
