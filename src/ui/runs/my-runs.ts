/** Operations on saved runs, for the My runs list. */
import { t } from '../../i18n/index.ts';
import { labText } from '../../labs/index.ts';
import { labCard } from '../../labs/built-in/catalog-index.ts';
import { savedLabId, untieRun } from '../lab-state/lab-runs.ts';
import { labToShare, type SavedLab } from '../lab-state/saved-lab.ts';
import { confirmLoss } from '../kit/controls/confirm-loss.tsx';
import { download } from '../kit/download.ts';
import { maskInputs } from '../state/run/mask-run.ts';
import { additionsText } from '../state/run/private-additions.ts';
import { fileOfRun, runOfFile } from '../state/run/large-runs.ts';
import { checkRun } from '../state/run/write-run.ts';
import { isQuotaError } from './connection.ts';
import { nameOf } from './go-on.ts';
import { openRunStore } from './open-store.ts';
import { newId, type KeptRun } from './kept-run.ts';
import { requestPersistence } from '../kit/persistence.ts';
import { openRuns } from '../state/run/open-runs.ts';
import { openTabRun } from '../state/run/tab-run.ts';
import { labIn } from './view.ts';

export async function listRuns(): Promise<KeptRun[]> {
  return (await openRunStore()).list();
}

export function openRun({ id, picture }: KeptRun): void {
  openTabRun({ id, nodes: picture.length });
}

export async function renameRun(id: string, name: string): Promise<void> {
  await (await openRunStore()).rename(id, name.trim());
}

/** Resolves to the title of the assignment that needs this run, if one does. */
export type AssignmentWith = (run: string) => Promise<string | undefined>;

/** Asks first. Rejects with the reason if the run must stay. */
export async function askAndDelete(run: KeptRun, assignmentWith: AssignmentWith): Promise<void> {
  const { id } = run;
  const name = nameOf(run);
  const title = await assignmentWith(id);
  if (title !== undefined)
    throw new Error(
      t`This run can’t be deleted, because it holds your work on “${title}”, and Hand in needs it. Once you have handed in, open that assignment and click Remove from this browser.`,
    );
  const isConfirmed = await confirmLoss({
    question: t`Delete “${name}”?`,
    loss: t`This deletes the run’s commands, files and answers from this browser, and can’t be undone.`,
    action: t`Delete run`,
  });
  if (isConfirmed) await deleteRun(id);
}

export async function deleteRun(id: string): Promise<void> {
  if ((await openRuns()).includes(id))
    throw new Error(t`This run is open in another tab. Close that tab, then try again.`);
  await (await openRunStore()).delete(id);
  untieRun(id);
}

/** The title of the run's lab, or undefined for free play. */
export function labOf({ view }: KeptRun): string | undefined {
  const saved = labIn(view);
  const { isStarted, isDetached, files, title } = (saved ?? {}) as Partial<SavedLab>;
  if (isStarted === false || isDetached) return undefined;
  if (files) return typeof title === 'string' && title !== '' ? labText(title) : t`External lab`;
  const card = labCard(savedLabId(saved));
  return card && labText(card.title);
}

/** Downloads the file that Share would save. Rejects with the reason if Import could not open it. */
/** Resolves to a warning about the file's private contents, or to ''. */
export async function exportRun(id: string): Promise<string> {
  const whole = await (await openRunStore()).read(id);
  if (!whole) throw new Error(t`This run was deleted in another tab.`);
  const { kept, piece } = whole;
  const stored = { ...kept.head, inputs: piece.inputs };
  checkRun(stored);
  const { run } = await maskInputs(stored);
  const shared = { lines: piece.lines, lab: await labToExport(kept) };
  const page = new URL(location.href);
  // Whoever opens the link keeps their own language.
  if (page.searchParams.has('lang')) page.searchParams.delete('lang');
  const file = `${fileName(nameOf(kept))}.txt`;
  download(file, await fileOfRun(run, { ...shared, page: page.href }));
  const warning = additionsText(run);
  return warning && `${t`Downloaded ${file}.`} ${warning}`;
}

/** A run of an earlier release may hold its lab's whole folder. */
async function labToExport({ view }: KeptRun): Promise<unknown> {
  const lab = labToShare(labIn(view)) as Pick<SavedLab, 'files'> | null | undefined;
  const files = new Map(lab?.files);
  if (files.size < 2) return lab;
  const { LAB_FILE, sortOutFiles } = await import('../../labs/texts.ts');
  if (!files.has(LAB_FILE)) return lab;
  return { ...lab, files: [...sortOutFiles(files, LAB_FILE).files] };
}

/** Adds a saved run to the others. Rejects with the reason if it cannot. */
export async function importRun(file: File): Promise<void> {
  const shared = await runOfFile(file);
  if (typeof shared === 'string') throw new Error(shared);
  const { inputs, ...head } = shared.parsed;
  const now = Date.now();
  const machines = Array.from({ length: head.scenario.nodes }, (_, i) => `node${i + 1}`);
  const kept: KeptRun = {
    id: newId(),
    owner: '',
    name: file.name.replace(/\.\w+$/, ''),
    made: now,
    touched: now,
    head,
    at: head.until,
    speed: 1,
    paused: true,
    inputs: inputs.length,
    contents: [],
    size: shared.run.length,
    title: '',
    lines: shared.lines.length,
    view: { lab: shared.lab },
    picture: machines.map((name) => ({ name, state: 'alone', containers: 0 })),
  };
  await (await openRunStore()).write(kept, { from: 0, inputs, lines: shared.lines });
  requestPersistence();
}

/** The message for an error of one of these functions. */
export function explain(error: Error): string {
  if (isQuotaError(error)) return t`The browser’s storage is full. Delete a run, then try again.`;
  if (error instanceof DOMException)
    return t`The browser’s storage isn’t working: ${error.message}`;
  return error.message;
}

/** Keeps only characters that every system allows in a file name. */
function fileName(name: string): string {
  return (
    name
      .replace(/[^\p{L}\p{N}.-]+/gu, '-')
      .replace(/^[-.]+|[-.]+$/g, '')
      .slice(0, 60) || 'run'
  );
}
