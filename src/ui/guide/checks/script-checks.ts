/**
 * Script checks. They run one at a time after something changes, and are throttled to keep the page responsive.
 */
import {
  scriptKey,
  scriptResult,
  type Check,
  type LabView,
  type ScriptAnswer,
} from '../../../labs/index.ts';
import { lacksToken, leaderName, showTokens } from '../../state/session.ts';
import { mayRun } from '../real-mode/allowed-scripts.ts';
import { tryScript } from './hidden-shell.ts';
import { testSurvival } from './survival-checks.ts';

/**
 * The pause between rounds. It is at least REST times the last round's duration, and doubles
 * while nothing changes.
 */
const PAUSE_MS = 1500;
const REST = 4;
const PAUSE_MAX_MS = 30_000;

let running = false;
let earliest = 0;
let pauseMs = PAUSE_MS;

/** Returns the results for `LabView.scripts`, or undefined if it is too early to run again. */
export async function runScripts(
  checks: readonly Check[],
  isNews: boolean,
  isForeign: boolean,
): Promise<LabView['scripts']> {
  if (isNews && pauseMs > PAUSE_MS) {
    earliest = 0;
    pauseMs = PAUSE_MS;
  }
  if (running || performance.now() < earliest) return undefined;
  running = true;
  const startedMs = performance.now();
  try {
    return await resultsOf(checks, isForeign, scriptResult);
  } finally {
    running = false;
    const tookMs = performance.now() - startedMs;
    earliest = performance.now() + Math.max(pauseMs, REST * tookMs);
    pauseMs = Math.min(2 * pauseMs, PAUSE_MAX_MS);
  }
}

/** Runs the scripts now, and returns their exit codes by `scriptKey`. */
export const exitCodesOf = (checks: readonly Check[], isForeign: boolean) =>
  resultsOf(checks, isForeign, ({ exitCode }) => exitCode);

async function resultsOf<Result>(
  checks: readonly Check[],
  isForeign: boolean,
  read: (answer: ScriptAnswer) => Result | undefined,
): Promise<Readonly<Record<string, Result>>> {
  const results: Record<string, Result> = {};
  for (const { script } of checks) {
    if (!script || !mayRun(script, isForeign)) continue;
    const leader = leaderName();
    const text =
      leader && lacksToken(script.text) ? await showTokens(script.text, leader) : script.text;
    const result = read(await tryScript({ ...script, text }));
    if (result !== undefined) results[scriptKey(script)] = result;
  }
  await testSurvival(checks);
  return results;
}
