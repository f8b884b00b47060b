/** Trials of fixes on a copy of the cluster. */
import { MAX_COPIED_NODES } from '../../api/index.ts';
import type { Sandbox, SimulatedHost } from '../../host/index.ts';
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { totalLoad } from '../cluster/load.ts';
import { modelOf } from '../cluster/model.ts';
import type { Edit, Fix, NodeCommand } from './chain.ts';
import { isCertain } from './erasures.ts';
import { ErrorWatch } from './error-watch.ts';
import { growthOf } from './growth.ts';
import { harmBetween, isLoss, worksIn, type Harm } from './harm.ts';
import { readVitals, type Vitals } from './vitals.ts';

/** The pause before each run of the probe, in seconds. The first lets a container that crashes at once do so. */
const PAUSES = [3, 7, 20];
const SLOW_PAUSES = [...PAUSES, 60, 90];
/** An overload has ended once this many readings in a row show no queue. */
const CALM_READINGS = 3;
const LOAD_READINGS = 14;
const READING_US = 5 * SECOND_US;
/** The pause before each search for harm. The second lets a rolling update finish. */
const SETTLING = [10, 40];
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
  if (fixes.length === 0) return undefined;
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
  const { edits, probe, isRetry, isDisruptive } = fix;
  const commands = [
    ...editCommands(edits),
    ...(isRetry ? fix.commands.with(-1, probe) : fix.commands),
  ];
  await sandbox.step({ restore: START });
  const run = async () => (await sandbox.step({ commands })).error === undefined;
  if (!(await watch.apply(run))) return undefined;
  if (!isRetry && !(await passes(sandbox, fix))) return undefined;
  await sandbox.step({ keep: CURED });
  if (!(await watch.isCured(fix.ends, probe))) return undefined;
  await sandbox.step({ restore: START });
  if (!isRetry && (await passes(sandbox, fix)) !== false) return undefined;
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
    if (!(await passes(sandbox, { edits: [], commands: [], probe, ...(isSlow && { isSlow }) })))
      return false;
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

/** Undefined if the probe doesn't finish, which proves nothing. */
async function passes(sandbox: Sandbox, { probe: { node, command }, isSlow, relieves }: Fix) {
  if (relieves !== undefined) return keepsUp(sandbox, relieves);
  for (const seconds of isSlow ? SLOW_PAUSES : PAUSES) {
    const { stdout, error, missingPack } = await sandbox.step({
      commands: [{ node, command: `sleep ${seconds}; (\n${command}\n) >/dev/null; echo $?` }],
    });
    if (error !== undefined || missingPack) return undefined;
    if (stdout === '0\n') return true;
  }
  return false;
}

/** Whether a service or container catches up. A restart empties a queue too, but not for long. */
async function keepsUp(sandbox: Sandbox, name: string): Promise<boolean> {
  let calm = 0;
  for (let i = 0; i < LOAD_READINGS && calm < CALM_READINGS; i++) {
    const model = modelOf((await sandbox.step({ forUs: READING_US })).report);
    const service = model.services.find((each) => each.name === name);
    const containers = service
      ? service.tasks.flatMap(({ container }) => container ?? [])
      : model.nodes.flatMap((node) => node.otherContainers.filter((each) => each.name === name));
    const ids = containers.map(({ id }) => id);
    const { answered, wasted, abandoned, isBehind } = totalLoad(model, ids);
    const isWhole = !service || service.current >= service.desired;
    calm = isWhole && answered > 0 && wasted + abandoned === 0 && !isBehind ? calm + 1 : 0;
    if (calm === 0 && i + CALM_READINGS >= LOAD_READINGS) break;
  }
  return calm === CALM_READINGS;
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
