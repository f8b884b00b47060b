/**
 * A cluster set up like the one on which the real timings were recorded: every node has the images, the registry
 * is unreachable, the lowest-numbered nodes are the managers, and state is polled every 50 ms. Times are measured
 * from the last call to `mark`.
 */
import type { NodeScreen, Node, Service, Task } from '../../../src/api/index.ts';
import { SECOND_US } from '../../../src/lib/base/index.ts';
import { InlineCluster } from '../../../src/host/inline/index.ts';
import { DEFAULT_SCENARIO } from '../../../src/sim/loop/index.ts';

const POLL_US = 50_000;
/**
 * The polling interval for the first half second of a wait. The normal 50 ms would be a large error in times
 * that short.
 */
const EARLY_POLL_US = 10_000;
const IMAGES = ['nginx:1.12', 'nginx:1.13'];
const ADDRESS = '192.168.0.11:2377';

/**
 * The node internals that lead to a container's DNS resolver, so that a test can query it without running a
 * program.
 */
interface MachineInside {
  readonly system?: {
    readonly daemon?: {
      readonly engine: { readonly core: { readonly disk: { readonly containers: Containers } } };
    };
  };
}
type Containers = ReadonlyMap<
  string,
  {
    readonly name: string;
    readonly running?: { readonly namespaces: { readonly net?: { readonly nameServer?: Names } } };
  }
>;
interface Names {
  lookup(name: string, type: 'A'): { readonly addresses: readonly string[] } | undefined;
}

/** Conditions to watch, by name. Each is measured as the number of seconds until it first becomes true. */
export type Conditions = Readonly<Record<string, () => boolean>>;
export type Figures = Record<string, number>;

export class World {
  readonly cluster: InlineCluster;
  readonly managers: readonly string[];
  readonly nodes: readonly string[];
  private markedAt = 0;
  private seenAt = -1;
  private readonly seen = new Map<string, NodeScreen>();

  constructor(cluster: InlineCluster, managers: readonly string[], nodes: readonly string[]) {
    this.cluster = cluster;
    this.managers = managers;
    this.nodes = nodes;
  }

  /** Creates a swarm with the given numbers of managers and workers, with the images pulled. */
  static form(seed: number, managers: number, workers: number): World {
    const world = World.machines(seed, managers + workers, managers);
    const { cluster, nodes } = world;
    world.run('node1', 'docker swarm init --advertise-addr eth0');
    for (const [i, node] of nodes.slice(1).entries()) {
      world.join(node, i + 1 < managers ? 'manager' : 'worker');
    }
    // Wait for a time that depends on the seed, so that each run starts at a different point in the cycles of
    // the swarm's timers.
    cluster.runFor(5 * SECOND_US + ((seed * 1_370_001) % (7 * SECOND_US)));
    return world;
  }

  /** Creates hosts that have the test images but are not in a swarm. */
  static machines(seed: number, count: number, managers: number): World {
    const cluster = new InlineCluster({
      seed,
      nodes: count,
      hub: 'stand-in',
      engineVersion: '20.10.24+dfsg1',
    });
    cluster.runFor(SECOND_US);
    const { nodes } = cluster;
    const world = new World(cluster, nodes.slice(0, managers), nodes);
    for (const node of nodes) {
      for (const image of IMAGES) world.run(node, `docker pull -q ${image}`);
      cluster.fault(node, { kind: 'registry-down', on: true });
    }
    return world;
  }

  clone(): World {
    return new World(this.cluster.clone(), this.managers, this.nodes);
  }

  join(node: string, role: 'manager' | 'worker', by = 'node1'): number {
    const token = this.run(by, `docker swarm join-token -q ${role}`).stdout.trim();
    return this.run(node, `docker swarm join --token ${token} ${ADDRESS}`).seconds;
  }

  // --- time

  get seconds(): number {
    return this.cluster.now / SECOND_US;
  }

  mark(): void {
    this.markedAt = this.cluster.now;
  }

  /** Seconds since the last call to `mark`. */
  elapsed(): number {
    return (this.cluster.now - this.markedAt) / SECOND_US;
  }

  since(at: number): number {
    return (at - this.markedAt) / SECOND_US;
  }

  pass(seconds: number): void {
    this.cluster.runFor(Math.round(seconds * SECOND_US));
  }

  /**
   * Polls until every condition has been true once or the time limit expires. Returns the elapsed time at
   * which each became true, omitting those that never did.
   */
  watch(conditions: Conditions, limitSeconds: number): Figures {
    const found: Figures = {};
    const open = new Map(Object.entries(conditions));
    const limit = this.cluster.now + limitSeconds * SECOND_US;
    for (;;) {
      for (const [name, holds] of Array.from(open)) {
        if (!holds()) continue;
        found[name] = this.elapsed();
        open.delete(name);
      }
      if (open.size === 0 || this.cluster.now >= limit) return found;
      this.cluster.runFor(this.elapsed() < 0.5 ? EARLY_POLL_US : POLL_US);
    }
  }

  // --- commands

  /** Runs a command line, which has to succeed. */
  run(node: string, command: string): { readonly stdout: string; readonly seconds: number } {
    const result = this.cluster.exec(node, command, { timeoutUs: 60 * SECOND_US });
    if (result.exitCode !== 0) {
      throw new Error(`${node}$ ${command}: ${result.exitCode}: ${result.stderr.trim()}`);
    }
    return { stdout: result.stdout, seconds: (result.endedAt - result.startedAt) / SECOND_US };
  }

  /** Creates a service and waits for it to converge. */
  serve(flags: string, replicas: number, command = 'nginx:1.12'): void {
    const head = `docker service create -d --name web --replicas ${replicas}`;
    this.run('node1', `${head} ${flags} ${command}`);
    this.watch({ up: () => this.running().length === replicas }, 120);
    this.pass(3);
  }

  // --- reading cluster state

  /**
   * A snapshot of the node's state. Conditions checked at the same instant share one snapshot, because
   * building it is expensive.
   */
  screen(node: string): NodeScreen {
    const { now } = this.cluster;
    if (this.seenAt !== now) this.seen.clear();
    this.seenAt = now;
    const known = this.seen.get(node);
    if (known) return known;
    const screen = this.cluster.screen(node);
    this.seen.set(node, screen);
    return screen;
  }

  leader(): string | undefined {
    const leads = (node: string) => this.screen(node).raft?.role === 'leader';
    return this.managers.find((node) => leads(node));
  }

  cluster1(from = 'node1'): NonNullable<NodeScreen['cluster']> | undefined {
    return this.screen(from).cluster;
  }

  node(name: string, from = 'node1'): Node | undefined {
    return this.cluster1(from)?.nodes.find((node) => node.Description.Hostname === name);
  }

  isDown(name: string, from = 'node1'): boolean {
    return this.node(name, from)?.Status.State === 'down';
  }

  service(from = 'node1'): Service | undefined {
    return this.cluster1(from)?.services[0];
  }

  tasks(from = 'node1'): readonly Task[] {
    return this.cluster1(from)?.tasks ?? [];
  }

  /** Tasks that are running and whose desired state is running. */
  running(from = 'node1'): readonly Task[] {
    return this.tasks(from).filter(
      (task) => task.DesiredState === 'running' && task.Status.State === 'running',
    );
  }

  idOf(name: string, from = 'node1'): string {
    return this.node(name, from)?.ID ?? '';
  }

  containers(): number {
    return this.nodes.reduce((sum, node) => sum + this.screen(node).containers.length, 0);
  }

  /** Resolves a name with the resolver of a container on that node. */
  resolve(node: string, container: string, name: string): readonly string[] {
    const inside = this.cluster.machine(node) as unknown as MachineInside;
    for (const each of inside.system?.daemon?.engine.core.disk.containers.values() ?? [])
      if (each.name === container)
        return each.running?.namespaces.net?.nameServer?.lookup(name, 'A')?.addresses ?? [];
    return [];
  }

  /** Converts a time on the nodes' clocks, in Unix microseconds, to virtual time. */
  virtualTime(unixUs: number): number {
    return unixUs - DEFAULT_SCENARIO.epochUs;
  }

  /**
   * Returns a condition that polls `GET /nodes` on the given node, and becomes true once the node list
   * satisfies the predicate.
   */
  answers(node: string, satisfied: (nodes: readonly Node[]) => boolean): () => boolean {
    let asked: { done: boolean; text: string } | undefined;
    let held = false;
    return () => {
      if (held) return true;
      if (asked?.done) {
        const nodes: unknown = asked.text === '' ? undefined : JSON.parse(asked.text);
        held = Array.isArray(nodes) && satisfied(nodes as Node[]);
        asked = undefined;
        if (held) return true;
      }
      asked ??= this.ask(node);
      return false;
    };
  }

  private ask(node: string): { done: boolean; text: string } {
    const answer = { done: false, text: '' };
    const decoder = new TextDecoder();
    const request = { method: 'GET', path: '/nodes', headers: {}, body: new Uint8Array() };
    this.cluster.openApi(node, request, {
      head: () => undefined,
      data: (bytes) => {
        answer.text += decoder.decode(bytes, { stream: true });
      },
      end: () => {
        answer.done = true;
      },
    });
    return answer;
  }
}
