/**
 * The player of scenarios.txt. It measures a failure under traffic in the same way on real and simulated nodes.
 */
import { readFileSync } from 'node:fs';
import { sumOfCounts, type RequestReport, type Service } from '../../../src/api/index.ts';
import type { Cluster } from '../../../src/backend/engine/screen.ts';

export interface Side {
  /** The time in seconds, on the clock of `requests`. */
  now(): number;
  /** The Unix time at which `now` is 0. */
  readonly epoch: number;
  exec(node: string, command: string): Promise<string>;
  chaos(line: string): Promise<unknown>;
  wait(seconds: number): Promise<void>;
  get(node: string, path: string): Promise<unknown>;
  requests(): RequestReport | undefined;
}

export interface Measurement {
  /** The requests sent in each second since the fault. */
  readonly seconds: readonly (readonly [answered: number, failed: number])[];
  /** Seconds until the last task was running, or until the rollback ended if no task was replaced. */
  readonly recovery: number;
}

const NODES = ['node1', 'node2', 'node3'];
const PATIENCE_SECONDS = 120;
const BASELINE_SECONDS = 6;
/** The time until all requests in flight have finished and been counted. */
const COUNTING_SECONDS = 3;

/** The lines of each scenario, by name. */
export function readScenarios(): Map<string, string[]> {
  let text = readFileSync(new URL('scenarios.txt', import.meta.url), 'utf8');
  for (const [, name, value] of text.matchAll(/^# ([A-Z]+) = (.*)$/gm))
    text = text.replaceAll(name!, () => value!);
  const blocks = text.split(/^## /m).map((block) => block.trim().split('\n'));
  return new Map(blocks.slice(1).map(([name, ...lines]) => [name!, lines]));
}

export async function formSwarm(side: Side): Promise<void> {
  await side.exec('node1', 'docker swarm init --advertise-addr eth0');
  const token = (await side.exec('node1', 'docker swarm join-token -q worker')).trim();
  for (const node of NODES.slice(1))
    await side.exec(node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  for (const node of NODES) await side.exec(node, 'docker pull -q busybox:1.35');
}

export class Play {
  private readonly side: Side;
  private readonly lines: readonly string[];
  private traffic = 'traffic 80 20';
  /** A manager that survives the fault. */
  private manager = 'node1';
  private roles: Record<string, string | undefined> = {};

  constructor(side: Side, lines: readonly string[]) {
    this.side = side;
    this.lines = lines;
  }

  async measure(): Promise<Measurement> {
    const { side, lines } = this;
    const cut = lines.indexOf('---');
    await this.prepare(lines.slice(0, cut));
    const start = side.now();
    for (const line of lines.slice(cut + 1)) if (!line.startsWith('after ')) await this.run(line);
    await side.chaos('traffic stop');
    await side.wait(COUNTING_SECONDS);
    const since = (time = '') => Date.parse(time) / 1000 - side.epoch - start;
    const last = Math.max(
      ...(await this.allRunning()).map(({ Status }) => since(Status.Timestamp)),
    );
    const recovery = last > 0 ? last : since((await this.service()).UpdateStatus?.CompletedAt);
    return { seconds: this.secondsSince(start), recovery };
  }

  /** Makes the cluster ready for another scenario. */
  async restore(): Promise<void> {
    const { side } = this;
    await side.exec(this.manager, 'docker service rm web');
    for (const line of this.lines) if (line.startsWith('after ')) await this.run(line.slice(6));
    await this.until('ready nodes', async () =>
      (await this.nodes()).every(({ Status }) => Status.State === 'ready'),
    );
    for (const node of NODES)
      await this.until('an empty node', async () => (await side.exec(node, 'docker ps -q')) === '');
    await side.chaos('traffic reset');
  }

  private async prepare(setup: readonly string[]): Promise<void> {
    const { side } = this;
    for (const line of setup) await this.run(line);
    const [first] = await this.allRunning();
    const nodes = await this.nodes();
    const leader = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader)?.Description?.Hostname;
    const holder = nodes.find(({ ID }) => ID === first!.NodeID)?.Description?.Hostname;
    this.roles = { leader, holder };
    if (setup.includes('managers 3')) this.manager = NODES.find((node) => node !== leader)!;
    await side.chaos(this.traffic);
    await side.wait(BASELINE_SECONDS);
    await this.until('traffic without errors', async () => {
      const recent = this.secondsSince(side.now() - BASELINE_SECONDS);
      return recent.length > 0 && recent.every(([, failed]) => failed === 0);
    });
  }

  private async run(written: string): Promise<void> {
    const { side } = this;
    const line = written.replace(/\{(holder|leader)\}/g, (_, role: string) => this.roles[role]!);
    const [word = ''] = line.split(' ');
    const rest = line.slice(word.length + 1);
    if (word.endsWith('$')) await side.exec(word.slice(0, -1), rest);
    else if (word === 'chaos') await side.chaos(rest);
    else if (word === 'traffic') this.traffic = line;
    else if (line === 'managers 3') {
      await side.exec('node1', 'docker node promote node2 node3');
      await this.until('three managers', async () =>
        (await this.nodes()).every(({ ManagerStatus }) => ManagerStatus),
      );
    } else if (line === 'wait update') {
      await this.until('the update', async () =>
        /completed|paused/.test((await this.service()).UpdateStatus?.State ?? ''),
      );
      await side.wait(BASELINE_SECONDS);
    } else if (word === 'wait') await side.wait(Number(rest));
    else throw new Error(`unknown line: ${line}`);
  }

  private async allRunning(): Promise<Cluster['tasks']> {
    const { ID, Spec } = await this.service();
    let running: Cluster['tasks'] = [];
    await this.until('running tasks', async () => {
      const tasks = (await this.side.get(this.manager, '/tasks')) as Cluster['tasks'];
      running = tasks.filter(
        ({ ServiceID, Status, DesiredState }) =>
          ServiceID === ID && Status.State === 'running' && DesiredState === 'running',
      );
      return running.length === (Spec.Mode?.Replicated?.Replicas ?? NODES.length);
    });
    return running;
  }

  private secondsSince(start: number): Measurement['seconds'] {
    return (this.side.requests()?.seconds ?? [])
      .filter(({ second }) => second >= Math.floor(start))
      .map(({ answered, failed }) => [sumOfCounts(answered), sumOfCounts(failed)]);
  }

  private async service(): Promise<Service> {
    return (await this.side.get(this.manager, '/services/web')) as Service;
  }

  private async nodes(): Promise<Cluster['nodes']> {
    return (await this.side.get(this.manager, '/nodes')) as Cluster['nodes'];
  }

  private async until(what: string, holds: () => Promise<boolean>): Promise<void> {
    const end = this.side.now() + PATIENCE_SECONDS;
    while (!(await holds().catch(() => false))) {
      if (this.side.now() > end) throw new Error(`timed out waiting for ${what}`);
      await this.side.wait(1);
    }
  }
}
