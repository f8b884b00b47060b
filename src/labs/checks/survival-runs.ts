/**
 * The results of "survives" checks and of checks about a store. Each takes seconds, so it's played only once for
 * each state of the cluster.
 */
import type { Sandbox } from '../../host/index.ts';
import type { Survival } from '../../model/try/survival.ts';
import type { Reason } from '../../sim/conditions/index.ts';
import type { LabView } from '../../sim/conditions/view.ts';
import type { Check } from '../lab/lab.ts';
import type { StoreGoal } from '../search/goal.ts';
import type { SearchOptions } from '../search/search.ts';
import { storeKey } from './store-sentence.ts';
import { survivalKey } from './survival-sentence.ts';

export { storeKey };

/** Returns undefined for a cluster that can't be copied. */
type OpenSandbox = () => Promise<Sandbox> | Sandbox | undefined;

const MAX_NODES = 10;

/** Plays the checks that have no entry in `results` yet, and adds their entries for `LabView.scripts`. */
export async function playSurvivals(
  checks: readonly Check[],
  screens: LabView['screens'],
  open: OpenSandbox,
  results: Record<string, number | Reason> = {},
  openForTrials: SearchOptions['open'] = open,
) {
  for (const { survival, store } of checks) {
    const key = store ? storeKey(store, screens) : survival && survivalKey(survival, screens);
    if (typeof key !== 'string' || key in results) continue;
    const isTooLarge = Object.keys(screens).length > MAX_NODES;
    results[key] = { kind: isTooLarge ? 'unplayable' : 'playing' };
    try {
      if (store) results[key] = await playTrials(store, { screens, open: openForTrials });
      else if (survival && !isTooLarge) results[key] = (await play(survival, open)) ?? 0;
    } catch (error) {
      delete results[key];
      throw error;
    }
  }
  return results;
}

async function playTrials(goal: StoreGoal, options: SearchOptions): Promise<Reason | 0> {
  const { checkStore, trialText } = await import('../search/index.ts');
  const result = await checkStore(goal, options);
  if (result.kind === 'not-ready') return { kind: 'store-untested', problem: result.problem };
  if (result.kind === 'failed') {
    const { violation, events } = result;
    const isExpected = goal.expectsFailure && /^(lost|disagree|outdated)$/.test(violation.kind);
    return isExpected ? 0 : { kind: 'store-failed', violation, trial: trialText(events) };
  }
  const [problem] = result.doubts;
  if (problem) return { kind: 'store-untested', problem };
  return goal.expectsFailure ? { kind: 'store-held', count: result.count } : 0;
}

async function play(goal: Survival, open: OpenSandbox): Promise<Reason | undefined> {
  const { firstFatal, Refused } = await import('../../model/try/survival.ts');
  const { storedFinding } = await import('../../model/try/words.ts');
  const sandbox = await open();
  if (!sandbox) return { kind: 'unplayable' };
  try {
    const fatal = await firstFatal(sandbox, goal);
    if (typeof fatal !== 'object') return fatal && { kind: fatal };
    return { kind: 'fatal', ...storedFinding(fatal) };
  } catch (error) {
    if (error instanceof Refused) return { kind: 'unplayable' };
    throw error;
  } finally {
    await sandbox.close();
  }
}
