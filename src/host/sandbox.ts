/** The simulator's side of a sandbox. It borrows the fleet's nodes, and restores them when it closes. */
import { jsonRequest } from '../api';
import { deepClone, encodeUtf8, SECOND_US, english } from '../lib/base';
import { serialiseRun, type SimulationLoop } from '../sim/loop';
import type { Fleet } from './fleet';
import { TODAYS } from './machines';
import { missingPackIn } from './missing-pack';
import { reportOf } from './node-states';
import type { Sandbox, SandboxState, SandboxStep } from './sandbox-data';
import { ScreenStore } from './screens';

const COMMAND_US = 120 * SECOND_US;
const PARTS = ['engine', 'swarm', 'raft'] as const;

/** The fleet's number for a snapshot. Rewinding uses positive numbers, and `withCopy` uses -1. */
const markOf = (snapshot: number) => -2 - snapshot;

export class FleetSandbox implements Sandbox {
  private loop: SimulationLoop;
  private stdout = '';
  private screens: ScreenStore | undefined;
  private readonly kept = new Map<number, SimulationLoop>();

  constructor(
    original: SimulationLoop,
    private readonly fleet: Fleet,
  ) {
    this.loop = deepClone(original);
    // Inputs can still be scheduled after a rewind.
    this.loop.log.takeAhead(Infinity);
    this.keep(0);
  }

  async step(step: SandboxStep): Promise<SandboxState> {
    if (step.restore !== undefined) {
      this.loop = deepClone(this.kept.get(step.restore)!);
      this.fleet.restore(markOf(step.restore));
    }
    const { loop } = this;
    const lastId = loop.log.newestId();
    this.stdout = '';
    const error = await this.apply(step);
    await this.runTo(loop.edge() + (step.forUs ?? 0));
    if (step.keep !== undefined) this.keep(step.keep);
    const { requests, ...report } = reportOf(loop, await this.read(step));
    const first = (loop.now - (step.trafficUs ?? 0)) / SECOND_US;
    const traffic = (requests?.targets ?? []).map(
      ({ target, seconds }) =>
        [target.name, seconds.filter(({ second }) => second >= first)] as const,
    );
    const answers = (step.looks ?? []).map(async ({ node, path }) => {
      const { index } = loop.nodes.find(({ config }) => config.name === node)!;
      return this.fleet.look(index, jsonRequest('GET', path), loop.now);
    });
    return {
      now: loop.now,
      epochUs: loop.scenario.epochUs,
      report,
      traffic: Object.fromEntries(traffic),
      stdout: this.stdout,
      error,
      missingPack: missingPackIn(loop.inputs(), lastId)?.pack,
      run: step.saves ? serialiseRun({ ...loop.save(), machines: TODAYS }) : undefined,
      answers: await Promise.all(answers),
    };
  }

  close(): Promise<void> {
    this.fleet.restore(markOf(0));
    for (const snapshot of this.kept.keys()) this.fleet.forget(markOf(snapshot));
    return Promise.resolve();
  }

  private async read({ isQuick, restore }: SandboxStep) {
    const { nodes } = this.loop;
    if (restore !== undefined) this.screens = undefined;
    const depth = !this.screens ? 'whole' : isQuick ? 'quick' : 'exact';
    const indices = nodes.map(({ index }) => index);
    this.screens ??= new ScreenStore();
    this.screens.apply(await this.fleet.observe(indices, { parts: PARTS, depth }));
    return this.screens.screens(nodes.map(({ config }) => config.name));
  }

  private keep(snapshot: number): void {
    this.kept.set(snapshot, deepClone(this.loop));
    this.fleet.keep(markOf(snapshot));
  }

  /** Returns the first error message. */
  private async apply({ files = [], chaos = [], commands = [] }: SandboxStep) {
    const { loop } = this;
    for (const { node, path, text } of files)
      loop.give(node, { kind: 'write-file', path, data: encodeUtf8(text), mode: 0o644 });
    for (const line of chaos) {
      const id = loop.giveChaos(line);
      await this.runTo(loop.edge());
      const answer = loop.takeAnswers().find((each) => each.id === id)!;
      if (answer.exitCode !== 0) return answer.text.trim();
    }
    for (const { node, command } of commands) {
      const exec = `sandbox/${loop.log.newestId()}`;
      loop.give(node, { kind: 'exec', exec, command, stdin: '' });
      const { exitCode, stderr } = await this.runTo(loop.now + COMMAND_US, exec);
      if (exitCode !== 0) return stderr.trim() || english`This command didn't succeed: ${command}`;
    }
    return undefined;
  }

  /** Runs until `limit`, or until the command with the ID `exec` exits. */
  private async runTo(limit: number, exec?: string) {
    const { loop, fleet } = this;
    let stderr = '';
    for (let plan = loop.plan(limit); plan; plan = loop.plan(limit)) {
      if (plan.add) fleet.add(plan.add.index, plan.add.config);
      const results = plan.work.length === 0 ? [] : fleet.run(plan.work);
      loop.commit(plan, results instanceof Promise ? await results : results);
      for (const { output } of loop.takeExported()) {
        if (!('exec' in output) || output.exec !== exec) continue;
        if (output.kind === 'exec-exit') return { exitCode: output.exitCode, stderr };
        if (output.stream === 'stderr') stderr += output.data;
        else this.stdout += output.data;
      }
    }
    return { exitCode: undefined, stderr };
  }
}
