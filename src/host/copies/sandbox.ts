/** The simulator's side of a sandbox: the steps and snapshots of a copy that has the fleet to itself. */
import { SECOND_US, english } from '../../lib/base/index.ts';
import { serializeRun } from '../../sim/loop/index.ts';
import type { Copy, Kept } from './copy.ts';
import { CURRENT_BUILD } from '../older/builds.ts';
import { missingPackIn } from '../packs/missing-pack.ts';
import { reportOf } from '../updates/node-states.ts';
import type { Sandbox, SandboxState, SandboxStep } from '../protocol/sandbox-data.ts';
import { ScreenStore } from '../protocol/screens.ts';
import { playDrillLine } from './drill-player.ts';
import { playTrial } from './trial-player.ts';

const COMMAND_US = 120 * SECOND_US;
const PARTS = ['engine', 'swarm', 'raft', 'load'] as const;

export class FleetSandbox implements Sandbox {
  private readonly copy: Copy;
  private screens: ScreenStore | undefined;
  private readonly kept = new Map<number, Required<Kept>>();

  constructor(copy: Copy) {
    this.copy = copy;
    this.kept.set(0, copy.keep());
  }

  async step(step: SandboxStep): Promise<SandboxState> {
    const { copy, kept } = this;
    if (step.restore !== undefined) copy.restore(kept.get(step.restore)!);
    const lastId = copy.loop.log.newestId();
    const outcome = await this.apply(step);
    const trial = step.trial && (await playTrial(copy, step.trial));
    const drill = step.drill && (await playDrillLine(copy, step.drill));
    const { loop } = copy;
    // A background copy doesn't run between a drill's lines either.
    if (!drill) await copy.runTo(loop.edge() + (step.forUs ?? 0));
    if (step.keep !== undefined) kept.set(step.keep, copy.keep(kept.get(step.keep)?.id));
    const { requests, ...report } = reportOf(loop, await this.read(step));
    const first = (loop.now - (step.trafficUs ?? 0)) / SECOND_US;
    const traffic = (
      requests?.targets ?? (requests ? [{ ...requests, target: { name: '' } }] : [])
    ).map(
      ({ target, seconds }) =>
        [target.name, seconds.filter(({ second }) => second >= first)] as const,
    );
    return {
      ...outcome,
      trial,
      drill,
      now: loop.now,
      lastInput: loop.log.newestId(),
      epochUs: loop.scenario.epochUs,
      report,
      notices: loop.notices.all,
      traffic: Object.fromEntries(traffic),
      missingPack: missingPackIn(loop.inputs(), lastId)?.pack,
      run: step.saves ? serializeRun({ ...loop.save(), machines: CURRENT_BUILD }) : undefined,
      answers: await Promise.all((step.looks ?? []).map(({ node, path }) => copy.look(node, path))),
    };
  }

  close(): Promise<void> {
    const { fleet } = this.copy;
    // Also drops the screens that `read` left in the fleet, which the cluster would take for its own.
    fleet.restore(undefined);
    for (const { id } of this.kept.values()) fleet.forget(id);
    return Promise.resolve();
  }

  private async read({ isQuick, restore, trial, drill }: SandboxStep) {
    const { loop, fleet } = this.copy;
    if (restore !== undefined || trial || drill?.kind === 'begin') this.screens = undefined;
    const depth = !this.screens ? 'whole' : isQuick ? 'quick' : 'exact';
    const indices = loop.nodes.map(({ index }) => index);
    this.screens ??= new ScreenStore();
    this.screens.apply(await fleet.observe(indices, { parts: PARTS, depth }));
    return this.screens.screens(loop.nodes.map(({ config }) => config.name));
  }

  /** Stops at the first error. */
  private async apply({ files = [], chaos = [], commands = [] }: SandboxStep) {
    const { copy } = this;
    let stdout = '';
    for (const file of files)
      copy.write(file.node, file.path, 'text' in file ? file.text : file.data, file.mode);
    for (const line of chaos) {
      const { isOk, text } = await copy.chaos(line);
      if (!isOk) return { stdout, error: text };
    }
    for (const { node, command, limitUs = COMMAND_US } of commands) {
      const answer = await copy.exec({ node, command }, { until: copy.loop.now + limitUs });
      stdout += answer.stdout;
      if (answer.exitCode === 0) continue;
      const error = answer.stderr.trim() || english`This command didn't succeed: ${command}`;
      return { stdout, error };
    }
    return { stdout, error: undefined };
  }
}
