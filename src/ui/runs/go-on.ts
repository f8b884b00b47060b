/** Starts autosave for this page, and resumes the tab's previous run if it had one. */
import { dateLocale, t } from '../../i18n/index.ts';
import { toJson } from '../../lib/base/index.ts';
import { inSlices } from '../kit/in-slices.ts';
import { host, hostStarted } from '../state/cluster.ts';
import { syncState } from '../state/cluster-waits.ts';
import { knowLines } from '../state/command-store.ts';
import { noteNotSaved, noteResumed } from '../state/run/runs-state.ts';
import { loadKnown, seekTo, takeCurrentBuild, useSeek } from '../state/seek.ts';
import { useInputGate } from '../terminal/input-gate.ts';
import type { KeptRun } from './kept-run.ts';
import { keptStory } from './kept-story.ts';
import { Autosave } from './autosave.ts';
import { setSaver } from '../state/run/change-run.ts';
import { watchForPeople } from './idle.ts';
import { beforeLastLine } from './last-line.ts';
import { openRunStore } from './open-store.ts';
import type { WholeRun } from './run-store.ts';
import type { TabRun } from '../state/run/tab-run.ts';
import { showEditor, showView } from './view.ts';

let autosave: Autosave | undefined;

/** The ID of the run that this page is saving, if any. */
export const currentRun = () => autosave?.id;

/** Removes the last command from the stored run, just before the page reloads it. */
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

/** `left`: the view saved with this tab, if any, which the page is already showing. */
export async function goOn(run: TabRun, left: unknown): Promise<void> {
  const whole = await openRunStore()
    .then((opened) => opened.read(run.id))
    .catch(() => undefined);
  await hostStarted();
  // Before the replay, so that the user can still undo a command that hangs the cluster.
  await makeAutosave(0, whole);
  // Another tab may have continued the run since this one left it.
  const { owner = whole?.kept.owner } = (left ?? {}) as { owner?: string };
  if (whole) await repeat(whole, owner === whole.kept.owner ? left : undefined);
  // The run is deleted or unreadable. The nodes were waiting for it, so start them empty.
  else await host().loadRun('');
  autosave?.follow();
}

/** The text that `serializeRun` gives, input by input: a dropped project takes most of a second. */
function* textOf({ kept, piece }: WholeRun): Generator<void, string> {
  const inputs: string[] = [];
  for (const input of piece.inputs) {
    inputs.push(toJson(input));
    yield;
  }
  return `${toJson(kept.head).slice(0, -1)},"inputs":[${inputs.join(',')}]}`;
}

async function repeat(whole: WholeRun, left: unknown): Promise<void> {
  const { kept, piece } = whole;
  const text = await inSlices(textOf(whole));
  knowLines(piece.lines);
  if (left === undefined) showView(kept.view);
  noteResumed(formatDate(kept.touched));
  showEditor(left ?? kept.view);
  await loadKnown(text, kept.at, keptStory(kept));
  // Unreleased simulator builds are not kept, so replay the inputs on the current one.
  if (useSeek.getState().homeless) await takeCurrentBuild();
  if (useInputGate.getState().held.length > 0) await prepareForKeys(kept);
  host().setSpeed(kept.speed);
  if (!kept.paused) host().resume();
}

/** The user has typed during the replay. In a run that was left in its past, the keys would start a branch. */
async function prepareForKeys({ at, head }: KeptRun): Promise<void> {
  // The terminals must have their text first, and it can arrive after the replay's answer.
  await syncState();
  if (at < head.until) await seekTo(head.until);
}

/** Starts saving a new run, or whatever the user adds to a run opened from a link. */
export async function keepRun(isOpened = false): Promise<void> {
  await makeAutosave(isOpened ? await newestId() : 0);
  autosave?.follow();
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
    setSaver(made);
  } catch {
    noteNotSaved('forbidden');
  }
}

/** A date and time in the user's locale. For today, only the time. */
export function formatDate(ms: number): string {
  const date = new Date(ms);
  const isToday = date.toDateString() === new Date().toDateString();
  const day = isToday ? {} : ({ dateStyle: 'medium' } as const);
  return date.toLocaleString(dateLocale(), {
    ...day,
    timeStyle: 'short',
  });
}

export function nameOf({ name, title }: Pick<KeptRun, 'name' | 'title'>): string {
  return name || title || t`Untitled run`;
}
