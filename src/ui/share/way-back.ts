/**
 * The way back from a cluster that hears nobody any more. A program can ask more of its machine's processor
 * than anybody would wait for (a regular expression that tries all ways), and then not even ^C arrives; or the
 * simulator itself fails. The run is kept as it grows (`runs/`); where the browser keeps nothing, this page does.
 */
import { dropLastLine, currentRun } from '../runs/go-on';
import { beforeLastLine } from '../runs/last-line';
import { useRuns } from '../runs/runs-state';
import { host } from '../state/cluster';
import { linesTyped, newestInput } from '../state/command-store';
import { showError } from '../state/page-store';
import { wholeRun } from '../state/seek';
import { parseRun, serialiseRun } from '../../host';
import { linkTo, type SharedRun } from './run-link';
import { LINK_MAX_LENGTH } from './size-limits';

const LOOK_MS = 4000;

interface Kept extends SharedRun {
  /** How many lines had been typed by then. */
  readonly typed: number;
}

let kept: Kept | undefined;
let keptInput = -1;
let isTooLarge = false;

/** Keeps the run in memory where the browser keeps nothing, until told to end. */
export function watchOver(): () => void {
  const timer = setInterval(() => {
    if (!useRuns.getState().refusal || !host().can.rewind) return;
    if (newestInput() !== keptInput && !isTooLarge) keep().catch(() => undefined);
  }, LOOK_MS);
  return () => clearInterval(timer);
}

/** The run is about to take in so many bytes from outside. */
export function expectBytes(count: number): void {
  isTooLarge ||= (count * 4) / 3 > LINK_MAX_LENGTH;
}

async function keep(): Promise<void> {
  keptInput = newestInput();
  const typed = linesTyped();
  const run = await wholeRun();
  isTooLarge = run.run.length > LINK_MAX_LENGTH;
  if (!isTooLarge) kept = { ...run, typed };
}

export const canGoBack = () => currentRun() !== undefined || kept !== undefined;

/** Opens the page anew with the run as it was before the last line. */
export async function goBack(): Promise<void> {
  if (currentRun() !== undefined) await dropLastLine();
  else if (kept) location.replace(linkTo(location.href, withoutLastLine(kept)));
  location.reload();
}

/** Opens the page anew with the run as it stands. */
export async function reopen(): Promise<void> {
  if (currentRun() === undefined && host().can.rewind && newestInput() > 0) {
    try {
      location.replace(linkTo(location.href, await wholeRun()));
    } catch (error) {
      return showError(`Restarting would lose your work. ${(error as Error).message}`);
    }
  }
  location.reload();
}

function withoutLastLine({ run, lines, typed }: Kept): SharedRun {
  const saved = parseRun(run);
  if (!saved) return { run, lines };
  const { stay, at = saved.until } = beforeLastLine(saved.inputs, typed === linesTyped());
  const inputs = saved.inputs.slice(0, stay);
  return { run: serialiseRun({ ...saved, inputs, until: at }), lines };
}
