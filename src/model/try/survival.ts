/** The test behind a lab's "survives" goal, on a copy of the learner's own cluster. */
import { ALLOW_APPS } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { modelOf } from '../cluster/model.ts';
import { planRunning } from '../stack/index.ts';
import { takeBaseline } from './baseline.ts';
import { earlyStart } from './early-start.ts';
import { failuresOf } from './failures.ts';
import { deployFindings, findingOf } from './findings.ts';
import type { Failure, Finding } from './report.ts';
import { runsOf } from './runs.ts';
import { isWorse, type Verdict } from './verdict.ts';

export { Refused } from './recording.ts';

export interface Survival {
  readonly scope: 'stack' | 'service';
  /** The name in the swarm. */
  readonly name: string;
  readonly failures: readonly Failure['kind'][];
  /** The worst verdict that passes. */
  readonly tolerated: Verdict;
  /** Whether a new task that gets requests before it listens counts as errors, even if no request hit the gap. */
  readonly timesStarts?: true;
}

/** Returns the first failure that isn't survived, or `unplayable` if one of the goal's can't be played here. */
export async function firstFatal(
  sandbox: Sandbox,
  { scope, name, failures: kinds, tolerated, timesStarts }: Survival,
): Promise<Finding | 'unplayable' | undefined> {
  // These fail, harmlessly, if the learner has started no demo or traffic.
  // untranslated: chaos commands
  for (const line of ['demo stop', 'traffic stop', 'traffic reset'])
    await sandbox.step({ chaos: [line] });
  const { services } = modelOf((await sandbox.step({ chaos: [ALLOW_APPS] })).report);
  const stack = scope === 'stack' ? name : services.find((each) => each.name === name)?.stack;
  const members = services.filter((each) => (stack ? each.stack === stack : each.name === name));
  if (members.length === 0) return 'unplayable';
  const specs = members.map(({ record }) => record.Spec);
  const plan = planRunning(specs, ({ Name }) =>
    members.some(
      (each) => each.name === Name && each.tasks.some((t) => t.container?.isPlaceholder),
    ),
  );
  const named = plan.services.find(({ spec }) => scope === 'service' && spec.Name === name);
  const isJudged = (service: string) => !named || service === named.name;
  const baseline = await takeBaseline(sandbox, plan, 1);
  const broken = deployFindings(baseline).find(({ service }) => isJudged(service));
  if (broken) return broken;
  const failures = failuresOf(baseline).filter(
    (failure) => kinds.includes(failure.kind) && ('node' in failure || isJudged(failure.service)),
  );
  // On a single node, the only node to lose is the leader.
  const isPlayable = (kind: Failure['kind']) =>
    kind === 'node-lost' || failures.some((failure) => failure.kind === kind);
  const isRunning = baseline.states.some(({ service }) => isJudged(service.name));
  if (!isRunning || !kinds.every(isPlayable)) return 'unplayable';
  for (const failure of failures) {
    for await (const run of runsOf({ sandbox, baseline }, failure)) {
      const finding = findingOf(failure, [run], named?.name);
      if (isWorse(finding.verdict, tolerated)) return finding;
      const cause = timesStarts && (await earlyStart({ sandbox, baseline }, isJudged));
      if (cause) return { ...finding, verdict: 'some-errors', service: cause.service, cause };
    }
  }
  return undefined;
}
