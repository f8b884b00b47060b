/** The results of "survives" checks. Each takes seconds, so it's played only once for each state of the swarm. */
import type { Sandbox } from '../../host';
import type { Survival } from '../../model/try/survival';
import type { Reason } from '../../sim/conditions';
import type { LabView } from '../../sim/conditions/view';
import type { Check } from '../lab/lab';
import { survivalKey } from './survival-sentence';

/** Returns undefined for a cluster that can't be copied. */
type OpenSandbox = () => Promise<Sandbox> | Sandbox | undefined;

const MAX_NODES = 10;

/** Plays the checks that have no entry in `results` yet, and adds their entries for `LabView.scripts`. */
export async function playSurvivals(
  checks: readonly Check[],
  screens: LabView['screens'],
  open: OpenSandbox,
  results: Record<string, number | Reason> = {},
) {
  for (const { survival } of checks) {
    const key = survival && survivalKey(survival, screens);
    if (typeof key !== 'string' || key in results) continue;
    const isTooLarge = Object.keys(screens).length > MAX_NODES;
    results[key] = { kind: isTooLarge ? 'unplayable' : 'playing' };
    try {
      if (!isTooLarge) results[key] = (await play(survival!, open)) ?? 0;
    } catch (error) {
      delete results[key];
      throw error;
    }
  }
  return results;
}

async function play(goal: Survival, open: OpenSandbox): Promise<Reason | undefined> {
  const { firstFatal, Refused } = await import('../../model/try/survival');
  const { storedFinding } = await import('../../model/try/words');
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
