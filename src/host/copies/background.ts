/** Background copies of the cluster. Unlike a sandbox, they take turns with the cluster, so it doesn't wait. */
import { SECOND_US } from '../../lib/base/index.ts';
import type { Copy } from './copy.ts';
import type { CopySchedule } from './copy-schedule.ts';
import type { BackgroundResult, BackgroundStep } from '../protocol/sandbox-data.ts';
import { playDrillLine } from './drill-player.ts';
import { playTrial } from './trial-player.ts';

/** A command's limits. Wall time may end it, because no run or grade depends on such a command. */
const MAX_US = 600 * SECOND_US;
const MAX_MS = 15_000;
const MAX_OUTPUT = 16_000;
const NOTHING: BackgroundResult = { stdout: '', stderr: '', builds: [] };

export class BackgroundCopies {
  private readonly schedule: CopySchedule;
  private readonly copies = new Map<number, Copy>();
  private lastId = 0;

  constructor(schedule: CopySchedule) {
    this.schedule = schedule;
  }

  /** Whether the fleet's nodes are those of a background copy right now. */
  get isRunning(): boolean {
    return [...this.copies.values()].includes(this.schedule.current!);
  }

  async open(): Promise<number> {
    const id = ++this.lastId;
    this.copies.set(id, await this.schedule.open());
    return id;
  }

  async close(id: number): Promise<void> {
    const copy = this.copies.get(id);
    if (copy) await this.schedule.close(copy);
    this.copies.delete(id);
  }

  async step(id: number, step: BackgroundStep): Promise<BackgroundResult> {
    const copy = this.copies.get(id);
    if (!copy?.loop.node(step.node)) return NOTHING;
    return (await this.schedule.inTurns(copy, () => apply(copy, step))) ?? NOTHING;
  }
}

async function apply(copy: Copy, step: BackgroundStep) {
  const { node, files = [], command, look, trial, drill } = step;
  if (drill) return { ...NOTHING, drill: await playDrillLine(copy, drill) };
  if (trial) return { ...NOTHING, trial: await playTrial(copy, trial) };
  let result = NOTHING;
  for (const { path, text, mode } of files) copy.write(node, path, text, mode);
  if (command) {
    const cause = copy.loop.log.newestId() + 1;
    const lastMs = copy.workMs + MAX_MS;
    const stops = () => copy.workMs >= lastMs;
    const limits = { until: copy.loop.now + MAX_US, stops, maxOutput: MAX_OUTPUT };
    const answer = await copy.exec({ node, command }, limits);
    result = { ...answer, builds: copy.builds.splice(0), cause };
  }
  return look ? { ...result, answer: await copy.look(node, look) } : result;
}
