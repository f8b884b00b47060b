/** Opening and closing the labs of an assignment. Neither loads a page, so both work without the server. */
import { onCurrentBuild, serializeRun } from '../../../host/index.ts';
import { t, translated } from '../../../i18n/index.ts';
import { EDITION, type Lab } from '../../../labs/index.ts';
import { scenarioOf, termsIn, type Part } from '../../../labs/class/index.ts';
import { isSettingUp, useLab } from '../../lab-state/lab-store.ts';
import { sleep } from '../../state/cluster-waits.ts';
import { openRunStore } from '../../runs/open-store.ts';
import { labIn } from '../../runs/view.ts';
import { openRun } from '../../sharing/open-run.ts';
import { beginFresh, forgetLast } from '../../state/run/tab-run.ts';
import { writeRun } from '../../state/run/write-run.ts';
import { host, hostStarted } from '../../state/cluster.ts';
import { setDesk, setGuide, showTerminal } from '../../state/page-store.ts';
import { takeCurrentBuild, useSeek } from '../../state/seek.ts';
import { isOpenPart, showTrouble } from './desk-store.ts';
import { openWork } from './follow-work.ts';
import { finishCommands } from './left-steps.ts';
import { keptRuns } from './records.ts';

/** The stored run of a lab that the student has started. */
export async function storedRun(id: string | undefined) {
  const read = async (key: string) => (await openRunStore()).read(key);
  const whole = id === undefined ? undefined : await read(id).catch(() => undefined);
  if (!whole) return undefined;
  const { kept, piece } = whole;
  const run = writeRun({ ...kept.head, inputs: piece.inputs });
  return {
    run,
    lines: piece.lines.map((line): [number, string] => [...line]),
    lab: labIn(kept.view) as object | undefined,
  };
}

const emptyRun = (lab: Lab) =>
  onCurrentBuild(serializeRun({ version: 1, scenario: scenarioOf(lab), inputs: [], until: 0 }));

/** Waits for a lab that the page is opening or resuming. */
export async function labSettled(): Promise<void> {
  await hostStarted();
  while (isSettingUp(useLab.getState())) await sleep(50);
}

export async function openPart(part: Part): Promise<void> {
  setGuide('lab');
  await labSettled();
  if (isOpenPart(part) && !openWork()?.isBehind) return;
  await finishCommands();
  const runs = await Promise.all(keptRuns(part.terms).map(({ run }) => storedRun(run)));
  const stored = runs.find(Boolean);
  if (isOpenPart(part) && !stored) return;
  const state = stored?.lab ?? { edition: EDITION, prepared: [], isTouched: false };
  showTerminal('node1');
  // The lab's text may have been corrected since the run was stored.
  const lab = { ...state, files: part.files };
  await openRun({ run: emptyRun(part.lab), lines: [], ...stored, lab });
  if (useSeek.getState().homeless) await takeCurrentBuild();
  if (stored) host().resume();
}

/** Like `openPart`, for a click: it closes the dialog, which returns only to report a failure. */
export function showPart(part: Part): void {
  setDesk('closed');
  openPart(part).catch(({ message }: Error) => {
    const reason = translated(message);
    showTrouble(t`The lab can’t be opened: ${reason}.`);
    setDesk('open');
  });
}

/** Leaves this assignment's open lab, if any, so that the lab can't overwrite work that takes its place. */
export async function closeLabOf(assignment: string): Promise<void> {
  await labSettled();
  if (termsIn(useLab.getState().files)?.id !== assignment) return;
  await openRun({ run: emptyRun(useLab.getState().lab), lines: [], lab: null });
  // A reload must not bring the lab back.
  beginFresh();
  forgetLast();
}
