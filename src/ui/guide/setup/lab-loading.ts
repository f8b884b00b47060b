/** Loading a lab into the guide: by its ID, from a saved run, or as a draft. */
import { english } from '../../../i18n/index.ts';
import {
  EDITION,
  goToStep,
  outlineOf,
  type Lab,
  type LabEntry,
  forgetLabTranslation,
  loadTranslation,
  openingStep,
} from '../../../labs/index.ts';
import { keepAndChangeRun } from '../../state/run/change-run.ts';
import { currentMode } from '../../state/cluster.ts';
import { afterFirstPrompt } from '../../state/first-prompt.ts';
import { offerAll } from '../../state/screen-store.ts';
import { judging } from '../checks/judging.ts';
import { LAST_LAB, readRecords, store } from '../../lab-state/lab-records.ts';
import { savedLabId } from '../../lab-state/lab-runs.ts';
import { isStartingOver, resumeTie, skipInputs } from '../progress/lab-tie.ts';
import { followInUrl } from './lab-address.ts';
import { keepNodes } from '../real-mode/kept-nodes.ts';
import { rememberRealLab, rememberedVariation } from '../real-mode/last-lab.ts';
import { prepareStep, showStep } from '../steps/lab-steps.ts';
import {
  DRAFT,
  FIRST,
  LINKED,
  awaitRun,
  currentLab,
  detachLab,
  endLoading,
  entryOf,
  externalEntry,
  foreignId,
  isSettingUp,
  noteRunLoaded,
  receiveText,
  rewindWork,
  startLoading,
  switchLab,
  urlOption,
  useLab,
  withoutText,
  type LabState,
} from '../../lab-state/lab-store.ts';
import type { LabFileList, SavedLab } from '../../lab-state/saved-lab.ts';
import type { OpenedLab } from '../lab-editor/foreign.ts';

/** A saved run's lab state, until the lab's text has loaded and the state can be validated. */
let restored: object | undefined;

/** Loads the current lab's text. Call it again to retry. */
export async function loadText(): Promise<void> {
  const { isForeign, lab: asked } = useLab.getState();
  const saved = restored;
  startLoading();
  try {
    const reader = saved && (await import('../../lab-state/saved-lab.ts'));
    const savedFiles = asked.id === LINKED ? reader?.filesIn(saved) : undefined;
    const { lab, files, demo, fetchTranslation }: OpenedLab = isForeign
      ? await (await import('../lab-editor/foreign.ts')).openForeignLab(asked.id, savedFiles)
      : {
          lab: await afterFirstPrompt(async () => {
            const { openLab, realVariation } = await import('../../../labs/texts.ts');
            const last = urlOption('lab') === null ? rememberedVariation(asked.id) : undefined;
            const first = currentMode() === 'real' ? (last ?? realVariation(asked.id)) : 1;
            return openLab(asked.id, variationOf(asked.id, saved, first));
          }),
        };
    // Otherwise the first step could be used while the code for `?step=` is still loading.
    if (urlOption('step') !== null) await import('../solutions/catch-up.ts');
    const { stepToResume } = await import('../../../labs/texts.ts');
    await import('../checks/lab-checks.ts');
    if (lab?.chapter) await import('../project/follow-project.ts');
    if (currentLab() !== asked) return;
    const source = { files, fetchTranslation };
    await loadTranslation(lab ? { lab: { ...source, lab } } : { demo: source });
    if (currentLab() !== asked) return;
    if (demo) {
      (await import('../../lab-state/stage-store.ts')).presentDemo(demo);
      showLab(entryOf(FIRST)!);
    } else if (lab) {
      const earlier = stepToResume(lab, readRecords()[lab.id]);
      takeText(lab, files, earlier, reader?.readSavedLab(saved, lab, isForeign));
    } else endLoading();
  } catch (error) {
    const trouble = error instanceof Error ? error.message : String(error);
    if (currentLab() === asked) endLoading(trouble);
  }
}

/** The variation of a built-in lab that a saved run used, or else the one in the URL. */
function variationOf(id: string, saved: Partial<SavedLab> | undefined, first: number): number {
  const linked = urlOption('lab') === id ? urlOption('variation') : null;
  const asked = (saved ? saved.variation : linked) ?? first;
  const number = Number(asked);
  const count = entryOf(id)?.variations ?? 1;
  if (Number.isInteger(number) && number >= 1 && number <= count) return number;
  throw new Error(english`its variation must be a number from 1 to ${count}`);
}

function takeText(
  lab: Lab,
  files: LabFileList | undefined,
  earlier: number,
  work?: Partial<LabState>,
): void {
  const { isForeign, isStarted, prepared } = useLab.getState();
  // A sequel on the first lab's cluster isn't a return to an earlier visit.
  const isReturn = !isForeign && (!!work || prepared.length === 0) && !isStartingOver(lab.id);
  const isBehind = isReturn && earlier > (work?.reached ?? 0);
  restored = undefined;
  // Real mode suggests a lab, because a class's link names none.
  if (!(work?.isStarted ?? isStarted) && !isForeign && currentMode() !== 'real')
    return receiveText(withoutText(entryOf(FIRST)!), undefined, 0, { isStarted: false });
  if (isStarted && !isForeign) rememberRealLab(lab.id, lab.variation?.number);
  receiveText(lab, files, isBehind ? earlier : 0, work);
  startGuide();
}

/** Runs the first setup, and follows `?step=`, once both the lab's text and the run have loaded. */
function startGuide(): void {
  if (isSettingUp(useLab.getState())) return;
  const { lab, reached } = useLab.getState();
  resumeTie();
  if (reached === 0 && openingStep(lab) > 0) showStep(openingStep(lab));
  judging()?.lookSoon();
  prepareStep();
  const step = urlOption('step');
  if (step !== null) void import('../solutions/catch-up.ts').then(({ openStep }) => openStep(step));
}

/** Keeps the lab from touching the cluster while `load` loads a run, if the page has one to wait for. */
export async function whileRunLoads(load?: () => Promise<void>): Promise<void> {
  awaitRun();
  try {
    await load?.();
  } finally {
    if (load) void skipInputs();
    noteRunLoaded();
    startGuide();
  }
}

/**
 * Opens the lab that was saved with a run. `saved` is untrusted. It is null for a run from free play, and
 * undefined for a run from a release that didn't save the lab.
 */
export function restoreLab(saved: unknown): void {
  const { isForeign, lab, progress } = useLab.getState();
  // The run may already contain the setup.
  const ready = { prepared: [-1, saved === undefined ? progress.step : 0], due: [], starts: {} };
  if (saved === undefined) return rewindWork(ready);
  const id = savedLabId(saved);
  const hasText = !!(saved as Partial<SavedLab> | null)?.files;
  // A reload fetches a hosted lab again, so that its author sees the changes.
  const isInUrl = isForeign && id === lab.id && id === foreignId();
  const isExternal = isInUrl || hasText;
  const entry = isExternal ? externalEntry(isInUrl ? id : LINKED) : entryOf(id);
  restored = entry && (saved as object);
  const isFreePlay = !entry || (saved as Partial<SavedLab>).isStarted === false;
  if (!isInUrl) followInUrl(isExternal || isFreePlay ? undefined : id);
  judging()?.forgetOutput();
  switchLab(
    withoutText(entry ?? entryOf(FIRST)!),
    isExternal,
    entry ? {} : { ...ready, isStarted: false },
  );
  void loadText();
}

/** The lab state to save with a run. */
export function labToSave(): object {
  const { lab, files, preparation, ...state } = useLab.getState();
  const { progress, visited, reached, done, assisted, due, starts, isStarted, isTouched } = state;
  // A draft is previewed without its setup, and so is its saved run.
  const prepared = lab.id === DRAFT ? [-1, progress.step, ...state.prepared] : state.prepared;
  const isSetupIncomplete = preparation === 'runs' || preparation instanceof Error;
  return (
    restored ??
    ({
      edition: EDITION,
      id: lab.id,
      outline: outlineOf(lab),
      title: files && lab.title,
      files,
      progress,
      visited,
      reached,
      done,
      assisted,
      prepared,
      due,
      starts,
      isStarted,
      isTouched,
      isSetupIncomplete,
      variation: lab.variation?.number,
      isHinted: state.isHinted,
      isDetached: state.isDetached,
      happening: state.happening,
    } satisfies SavedLab)
  );
}

/** Previews a draft in the guide, at the current step unless `at` is given. */
export function showDraft(
  lab: Lab,
  files: LabFileList,
  at = useLab.getState().progress.step,
): void {
  const { lab: shown, progress: before, isTied } = useLab.getState();
  // The open lab keeps its run, and the draft gets a copy.
  if (isTied && shown.id !== DRAFT)
    return void keepAndChangeRun(() => {
      detachLab();
      return Promise.resolve(showDraft(lab, files, at));
    });
  const step = shown.id === lab.id ? Math.min(at, lab.steps.length - 1) : 0;
  const progress = { ...goToStep(lab, step), printed: before.printed };
  restored = undefined;
  forgetLabTranslation();
  switchLab(lab, true, { files, progress, reached: step });
  judging()?.lookSoon();
}

export function chooseLab(id: string): void {
  const entry = entryOf(id);
  if (!entry) return;
  store(LAST_LAB, id);
  showLab(entry);
}

function showLab(entry: LabEntry): void {
  judging()?.forgetOutput();
  restored = undefined;
  keepNodes(false);
  switchLab(withoutText(entry), false);
  offerAll(false);
  void loadText();
}

void loadText();
