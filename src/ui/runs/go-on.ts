/** Begins the keeping of this page's run; goes on with the one that the tab had, if it had one. */
import { serialiseRun } from '../../host';
import { host, hostStarted } from '../state/cluster';
import { knowLines } from '../state/command-store';
import { repeating, takeTodaysMachines, useSeek } from '../state/seek';
import type { KeptRun } from './kept-run';
import { Autosave } from './autosave';
import { watchForPeople } from './idle';
import { beforeLastLine } from './last-line';
import { useRuns } from './runs-state';
import { RunStore, type WholeRun } from './run-store';
import type { TabRun } from './tab-run';
import { shelveUnwritten } from './unwritten';
import { showEditor, showView } from './view';

let autosave: Autosave | undefined;
let runStore: Promise<RunStore> | undefined;

/** One connection for the whole page. */
export function openRunStore(): Promise<RunStore> {
  return (runStore ??= RunStore.open().then(
    async (opened) => {
      await shelveUnwritten(opened);
      return opened;
    },
    (error: unknown) => {
      // The next caller tries again.
      runStore = undefined;
      throw error;
    },
  ));
}

/** The run that this page writes, once there is something to keep. */
export const currentRun = () => autosave?.id;

/** The run on the shelf ends before its last line, for a page that is about to open it anew. */
export async function dropLastLine(): Promise<void> {
  const id = autosave?.id;
  const opened = await openRunStore();
  const whole = id === undefined ? undefined : await opened.read(id);
  if (!autosave || !whole) return;
  const { kept, piece } = whole;
  const { stay, at = kept.head.until } = beforeLastLine(piece.inputs, autosave.hasLastLine());
  autosave.stop();
  const head = { ...kept.head, until: at };
  await opened.write({ ...kept, head, at, inputs: stay }, { from: stay, inputs: [], lines: [] });
}

/** `left`: the view that the page has shown since its first moment, where the tab had one. */
export async function goOn(run: TabRun, left: unknown): Promise<void> {
  const whole = await openRunStore()
    .then((opened) => opened.read(run.id))
    .catch(() => undefined);
  await hostStarted();
  // Before it is repeated: a run that leads into a computation without an end needs its way back.
  await makeAutosave(0, whole);
  if (whole) await repeat(whole, left);
  // Deleted, or not readable any more: the machines have waited for it, and begin anew.
  else await host().loadRun('');
  autosave?.follow();
}

async function repeat({ kept, piece }: WholeRun, left: unknown): Promise<void> {
  const { inputs, lines } = piece;
  knowLines(lines);
  if (left === undefined) showView(kept.view);
  useRuns.setState({ wentOn: formatDate(kept.touched) });
  await repeating(host().loadRun(serialiseRun({ ...kept.head, inputs }), kept.at), kept.at);
  // Machines between two releases are gone with their page: today's do what was typed.
  if (useSeek.getState().homeless) await takeTodaysMachines();
  showEditor(left ?? kept.view);
  host().setSpeed(kept.speed);
  if (!kept.paused) host().resume();
}

/** Keeps the machines of this page from their beginning, or what is done beyond a link that was opened. */
export async function keepRun(isOpened = false): Promise<void> {
  await makeAutosave(isOpened ? await newestId() : 0);
  autosave?.follow();
}

/** Another run takes this one's place on the page: what was kept stays as it is. */
export async function changeRun(load: () => Promise<void>): Promise<void> {
  await autosave?.leave();
  await load();
  autosave?.saveAgain();
}

async function newestId(): Promise<number> {
  return (await host().saveRest(0, 0)).run.inputs.at(-1)?.id ?? 0;
}

async function makeAutosave(known: number, whole?: WholeRun): Promise<void> {
  watchForPeople();
  try {
    const made = new Autosave(await openRunStore(), known);
    if (whole) await made.adopt(whole.kept, whole.piece);
    autosave = made;
  } catch {
    useRuns.setState({ refusal: 'forbidden' });
  }
}

/** 24 Dec 2026, 14:02, as the reader's own country writes it; of today only the time. */
export function formatDate(ms: number): string {
  const date = new Date(ms);
  const isToday = date.toDateString() === new Date().toDateString();
  const day = isToday ? {} : ({ dateStyle: 'medium' } as const);
  return date.toLocaleString(undefined, { ...day, timeStyle: 'short' });
}

export function nameOf({ name, title }: Pick<KeptRun, 'name' | 'title'>): string {
  return name || title || 'Untitled run';
}
