/** The carrying of a learner's project from one chapter of a course to the next. */
import { create } from 'zustand';
import { t, translated } from '../../../i18n/index.ts';
import { keepProject, keptProject, type KeptProject } from '../../lab-state/kept-projects.ts';
import { askForSetup, isAssigned, useLab, type LabState } from '../../lab-state/lab-store.ts';
import { showError } from '../../state/page-store.ts';
import { digestOf, type ProjectFile } from './project-files.ts';

/** The files that the open chapter offers to start with. */
export const useEarlierFiles = create<{ readonly kept?: KeptProject | undefined }>(() => ({}));

useLab.subscribe(({ preparation }, before) => {
  if (before.preparation === 'asks' && preparation !== 'asks') useEarlierFiles.setState({}, true);
});

/** Someone else's course may use the same folder's name. An assignment's copy of ours is still ours. */
function keyOf(state: LabState, chapter: number): string {
  const source = state.isForeign && !isAssigned(state) ? 'external' : 'built-in';
  return `${source} ${state.lab.project} ${chapter}`;
}

/** Resolves to false if there is nothing to ask, because the learner has no files from the chapter before. */
export async function offerEarlierFiles(): Promise<boolean> {
  const state = useLab.getState();
  const kept = await keptProject(keyOf(state, state.lab.chapter! - 1)).catch(() => undefined);
  if (useLab.getState().lab !== state.lab) return true;
  useEarlierFiles.setState({ kept });
  if (kept) askForSetup();
  return kept !== undefined;
}

let stored = '';

/** A mere look at a chapter, or at someone else's run of it, must not replace the learner's files. */
export async function keepChapter(files: readonly ProjectFile[]): Promise<void> {
  const state = useLab.getState();
  const { lab, isTied, happening } = state;
  if (!lab.chapter || happening || !(isTied || isAssigned(state))) return;
  const key = keyOf(state, lab.chapter);
  const stamp = JSON.stringify([key, files.map((file) => [file.path, digestOf(file)])]);
  if (stamp === stored) return;
  stored = stamp;
  await keepProject(key, files).catch(reportNotKept);
}

let reported = '';

export function reportNotKept({ message }: Error): void {
  if (message === reported) return;
  reported = message;
  showError(t`Your files can’t be kept for the next chapter. ${translated(message)}`);
}
