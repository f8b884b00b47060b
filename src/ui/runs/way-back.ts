/**
 * Recovery from an unresponsive cluster. A program can block the simulator (with catastrophic regex backtracking,
 * for example) so that even ^C doesn't arrive, or the simulator can crash. Recovery reloads the autosaved run
 * (`runs/`), or an in-memory copy if storage is unavailable.
 */
import { t, translated } from '../../i18n/index.ts';
import { labToSave } from '../guide/setup/lab-loading.ts';
import { dropLastLine, currentRun } from './go-on.ts';
import { beforeLastLine } from './last-line.ts';
import { useRuns } from '../state/run/runs-state.ts';
import { host } from '../state/cluster.ts';
import { linesTyped, newestInput } from '../state/command-store.ts';
import { showError } from '../state/page-store.ts';
import { wholeRun } from '../state/seek.ts';
import { everyWhileActive } from '../state/while-active.ts';
import { parseRun, serializeRun } from '../../host/index.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { LINK_MAX_LENGTH } from '../../labs/files/index.ts';

const LOOK_MS = 4000;

interface Kept extends SharedRun {
  /** The number of commands typed when the copy was made. */
  readonly typed: number;
}

/** Compression is too large for the page's first load. */
const loadLinks = () => import('../state/run/run-link.ts');

let kept: Kept | undefined;
let keptInput = -1;
let isTooLarge = false;

/** Keeps an in-memory copy of the run while storage is unavailable. Returns a function that stops it. */
export function watchOver(): () => void {
  return everyWhileActive(LOOK_MS, () => {
    if (!useRuns.getState().refusal || !host().can.rewind) return;
    if (newestInput() !== keptInput && !isTooLarge) keep().catch(() => undefined);
  });
}

/** Call this before adding `count` bytes from outside to the run. */
export function expectBytes(count: number): void {
  isTooLarge ||= (count * 4) / 3 > LINK_MAX_LENGTH;
}

async function keep(): Promise<void> {
  keptInput = newestInput();
  const typed = linesTyped();
  // Load the code now, because the network may be gone by the time it is needed.
  const [run] = await Promise.all([wholeRun(), loadLinks()]);
  isTooLarge = run.run.length > LINK_MAX_LENGTH;
  if (!isTooLarge) kept = { ...run, typed };
}

export const canGoBack = () => currentRun() !== undefined || kept !== undefined;

/** Reloads the page with the run as it was before the last command. */
export async function goBack(): Promise<void> {
  if (currentRun() !== undefined) await dropLastLine();
  else if (kept) location.replace(await linkWithLab(withoutLastLine(kept)));
  location.reload();
}

/** Reloads the page with the whole run. */
export async function reopen(): Promise<void> {
  if (currentRun() === undefined && host().can.rewind && newestInput() > 0) {
    try {
      // If storage works and has no run, nothing has been done that a reload would lose.
      if (useRuns.getState().refusal || (await loadLinks().catch(() => undefined)))
        location.replace(await linkWithLab(await wholeRun()));
    } catch (error) {
      return showError(t`Restarting would lose your work. ${translated((error as Error).message)}`);
    }
  }
  location.reload();
}

/** The URL's options stay as they are, because a change would navigate and the reload would cancel that. */
async function linkWithLab(run: SharedRun): Promise<string> {
  const { linkTo } = await loadLinks();
  return new URL(linkTo(location.href, { ...run, lab: labToSave() })).hash;
}

function withoutLastLine({ run, lines, typed }: Kept): SharedRun {
  const saved = parseRun(run);
  if (!saved) return { run, lines };
  const { stay, at = saved.until } = beforeLastLine(saved.inputs, typed === linesTyped());
  const inputs = saved.inputs.slice(0, stay);
  return { run: serializeRun({ ...saved, inputs, until: at }), lines };
}
