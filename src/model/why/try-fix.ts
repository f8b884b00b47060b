/** Trials of fixes on a copy of the cluster. */
import { MAX_COPIED_NODES } from '../../api/index.ts';
import type { Sandbox, SimulatedHost } from '../../host/index.ts';
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import type { Edit, Fix, NodeCommand } from './chain.ts';
import { isCertain } from './erasures.ts';
import { ErrorWatch } from './error-watch.ts';
import { growthOf } from './growth.ts';
import { harmBetween, isLoss, worksIn, type Harm } from './harm.ts';
import { endOf, isGone, stays } from './symptom.ts';
import { readVitals, type Vitals } from './vitals.ts';

/** The pause before each search for harm. The second lets a rolling update finish. */
const SETTLING = [10, 40];
/** The time for which requests must go on succeeding. */
const CURED_SECONDS = 10;
/** The sandbox's snapshots. */
const START = 0;
const CURED = 1;

export interface TriedFix extends Fix {
  /** Its side effects, which must be shown with it. */
  readonly costs: readonly Harm[];
}

/** Whether a simulated cluster can be copied for a trial. */
export const canTryFixes = (
  host: Pick<SimulatedHost, 'isOlder'>,
  { nodes }: ClusterModel,
): boolean => !host.isOlder && nodes.length <= MAX_COPIED_NODES;

/**
 * The first fix that cures the symptom and breaks nothing else. One that loses data is the last resort.
 * `goals` are further commands that must succeed afterward.
 */
export async function tryFixes(
  host: { sandbox(): Sandbox | Promise<Sandbox> },
  fixes: readonly Fix[],
  goals: readonly NodeCommand[] = [],
): Promise<TriedFix | undefined> {
  // The experiment has already tried the end of a fault.
  const proven = goals.length === 0 ? fixes.find((fix) => 'costs' in fix) : undefined;
  if (proven || fixes.length === 0) return proven as TriedFix | undefined;
  const sandbox = await host.sandbox();
  try {
    const watch = await ErrorWatch.on(sandbox);
    const start = await readVitals(sandbox);
    const working: TriedFix[] = [];
    for (const fix of fixes) {
      const harms = await costsOf(sandbox, watch, start, fix);
      if (!harms || !(await meets(sandbox, fix, goals))) continue;
      const costs = [...(fix.erases ?? []).filter(isCertain), ...harms];
      if (costs.length === 0) return { ...fix, costs };
      working.push({ ...fix, costs });
    }
    return working.find(({ costs }) => !costs.some(isLoss)) ?? working[0];
  } finally {
    await sandbox.close();
  }
}

/** Undefined if the fix fails. It gets neither credit nor blame for what also happens without it. */
async function costsOf(sandbox: Sandbox, watch: ErrorWatch, start: Vitals, fix: Fix) {
  const { edits, probe, isRetry, isDisruptive, traffic } = fix;
  const commands = [
    ...editCommands(edits),
    ...(isRetry ? fix.commands.with(-1, probe) : fix.commands),
  ];
  await sandbox.step({ restore: START });
  const run = async () => (await sandbox.step({ commands })).error === undefined;
  if (!(await watch.apply(run))) return undefined;
  const end = isRetry ? 0 : await endOf(sandbox, fix);
  if (end === undefined) return undefined;
  await sandbox.step({ keep: CURED });
  // A restart empties a queue too, but not for long.
  if (!(await (traffic ? isGone(sandbox, fix, CURED_SECONDS) : watch.isCured(fix.ends, probe))))
    return undefined;
  if (isRetry) await sandbox.step({ restore: START });
  else if (!(await stays(sandbox, fix, traffic ? end : Infinity))) return undefined;
  const control = await readVitals(sandbox);
  const before = { ...start, working: start.working.filter((each) => worksIn(control, each)) };
  await sandbox.step({ restore: CURED });
  const harms = await harmAfter(sandbox, before);
  if (!isDisruptive && harms.some(({ kind }) => kind === 'breaks')) return undefined;
  if (fix.addsMemoryTo === undefined) return harms;
  await sandbox.step({ restore: CURED });
  const growth = await growthOf(sandbox, fix.addsMemoryTo);
  return growth && [...harms, ...growth];
}

async function meets(sandbox: Sandbox, { isSlow }: Fix, goals: readonly NodeCommand[]) {
  for (const probe of goals) {
    await sandbox.step({ restore: CURED });
    if (!(await endOf(sandbox, { probe, ...(isSlow && { isSlow }) }))) return false;
  }
  return true;
}

async function harmAfter(sandbox: Sandbox, before: Vitals): Promise<Harm[]> {
  let harms: Harm[] = [];
  for (const seconds of SETTLING) {
    await sandbox.step({ forUs: seconds * SECOND_US });
    harms = harmBetween(before, await readVitals(sandbox));
    if (harms.every(({ kind }) => kind !== 'breaks')) break;
  }
  return harms;
}

/** Edits from the bottom up, so that line numbers hold, and in place, so that mounts and modes do. */
function editCommands(edits: readonly Edit[]): NodeCommand[] {
  return edits
    .toSorted((a, b) => b.line - a.line)
    .map(({ node, path, line, before, after }) => {
      const file = singleQuote(path);
      const parts = [
        `awk 'NR < ${line}' ${file}`,
        ...after.map((text) => `printf '%s\\n' ${singleQuote(text)}`),
        `tail -n +${line + before.length} ${file}`,
      ];
      const command = `touch ${file}; text=$(${parts.join('; ')}); printf '%s\\n' "$text" > ${file}`;
      return { node, command };
    });
}
