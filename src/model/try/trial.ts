/** The failure test of one stack: its report, advice and replays. Results don't depend on the pool's size. */
import type { StackPlan } from '../stack/plan.ts';
import type { Subject } from '../why/chain.ts';
import { searchAdvice } from './advice.ts';
import { failuresOf } from './failures.ts';
import { deployFindings, effectOn, findingOf, ranked, withLuck } from './findings.ts';
import { combine, worseAfter } from './patch.ts';
import { Refused } from './recording.ts';
import type {
  Advice,
  Cause,
  Failure,
  Finding,
  Patch,
  Pool,
  Replay,
  Report,
  Run,
  Watch,
} from './report.ts';
import { playRun, runsOf } from './runs.ts';
import { Stages } from './stages.ts';
import { missingTags } from './tags.ts';

/** The causes that a service's tasks explain better than its requests do. */
const IN_TASKS: ReadonlySet<Cause['kind']> = new Set([
  'no-node',
  'task-fails',
  'task-logs',
  'clean-exit',
  'not-restarted',
  'no-image',
  'no-rollback',
  'update-paused',
  'update-stuck',
  'fewer-replicas',
  'no-volume',
  'volume-left',
] as const);

export class StackTrial {
  private readonly plan: StackPlan;
  private readonly stages: Stages;

  constructor(plan: StackPlan, pool: Pool) {
    this.plan = plan;
    this.stages = new Stages(plan, pool);
  }

  /** Plays every failure, or those that `only` accepts. */
  play(watch: Watch<Report> = {}, only?: (failure: Failure) => boolean): Promise<Report> {
    return this.playOn(this.plan, watch, only);
  }

  /** Combines the fixes into one patch, and plays the failures with it. Undefined if Docker accepts none. */
  async patch(
    report: Report,
    advice: readonly Advice[],
    watch: Watch<Report> = {},
    only?: (failure: Failure) => boolean,
  ): Promise<Patch | undefined> {
    const combined = combine(this.plan, advice);
    if (!combined) return undefined;
    const after = await this.playOn(combined.plan, watch, only);
    if (after.error !== undefined) return undefined;
    return { changes: combined.changes, after, worse: worseAfter(report, after) };
  }

  private async playOn(
    plan: StackPlan,
    { signal, onProgress }: Watch<Report>,
    only: (failure: Failure) => boolean = () => true,
  ): Promise<Report> {
    const { stages } = this;
    let report: Report = { plan, findings: [], notes: [], total: 0, isComplete: false };
    let queue: Failure[] | undefined;
    const played: Finding[] = [];
    const update = (change: Partial<Report>) => {
      report = { ...report, ...change };
      onProgress?.(report);
    };
    try {
      await stages.repeat(plan, signal, async (stage) => {
        if (!queue) {
          queue = failuresOf(stage.baseline).filter(only);
          const findings = ranked(deployFindings(stage.baseline));
          played.push(...findings);
          update({ findings, notes: stage.baseline.notes, total: findings.length + queue.length });
          update({ missingTags: await missingTags(stage.sandbox, plan) });
        }
        const failure = queue.shift();
        if (!failure) return false;
        const runs: Run[] = [];
        for await (const run of runsOf(stage, failure)) runs.push(run);
        played.push(findingOf(failure, runs));
        update({ findings: ranked(withLuck(played, plan.services)) });
        return true;
      });
      return { ...report, isComplete: true };
    } catch (error) {
      if (signal?.aborted || stages.isClosed) return report;
      if (error instanceof Refused && !queue) return { ...report, error: error.message };
      throw error;
    }
  }

  /** Reports a fix as soon as it has helped, and then what it makes worse. */
  async advise(report: Report, finding: Finding, watch: Watch<Advice> = {}): Promise<Advice> {
    let advice: Advice = { finding: finding.id, fix: undefined, rejected: [], isComplete: false };
    const update = (change: Partial<Advice>) => {
      advice = { ...advice, ...change };
      watch.onProgress?.(advice);
    };
    try {
      await searchAdvice({ stages: this.stages, report, finding, signal: watch.signal, update });
      return { ...advice, isComplete: true };
    } catch (error) {
      if (watch.signal?.aborted || this.stages.isClosed) return advice;
      throw error;
    }
  }

  /** Plays a finding's worst run again, and saves it. For a fix, pass its `after` and its `plan`. */
  replay(finding: Finding, plan = this.plan): Promise<Replay> {
    return this.stages.use(plan, undefined, async (stage) => {
      const { sandbox, baseline } = stage;
      const { failure, service, cause } = finding;
      const worst = finding.runs[0]!;
      if (failure.kind === 'deploy') await sandbox.step({ restore: baseline.snapshot });
      else await playRun(stage, failure, worst.variant, worst.replica);
      const { run } = await sandbox.step({ saves: true });
      const { spec } = plan.services.find(({ name }) => name === service)!;
      const hasTraffic = plan.targets.some((target) => target.service === service);
      const subject: Subject =
        hasTraffic && !IN_TASKS.has(cause.kind)
          ? { type: 'request', name: 'traffic' }
          : { type: 'service', name: spec.Name };
      return { run: run!, failedAt: baseline.at, at: effectOn(worst, service)!.at, subject };
    });
  }

  close(): Promise<void> {
    return this.stages.close();
  }
}
