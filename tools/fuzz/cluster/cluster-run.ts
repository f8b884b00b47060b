/**
 * One seed of the cluster fuzzer: a swarm of 3 to 7 managers and up to 10 workers gets a minute or two of
 * random faults and commands while the checkers watch. Then all faults are healed and the swarm must converge
 * to its desired state. Then one node's swarm folder is damaged, and the node is cured. Finally
 * everything is removed, and nothing may be left.
 */
import { encodeUtf8, RandomStream, SECOND_US, takeFaults } from '../../../src/lib/base/index.ts';
import { InlineCluster } from '../../../src/host/inline/index.ts';
import { Client } from './clients.ts';
import { Commands } from './commands.ts';
import { healAll, killLine, randomFault, randomRepair } from './faults.ts';
import {
  ERASE,
  KEEP_OLD_COPY,
  LIST_FILES,
  OLD_COPY,
  RELOAD,
  randomDamage,
} from './folder-faults.ts';
import { leaderOf, managerOf } from '../../../src/testing/fuzz/cluster/inside.ts';
import { checkHistory, type Operation } from '../../../src/labs/safety/linearizable.ts';
import { RaftProperties } from './raft-properties.ts';
import { SwarmProperties } from './swarm-properties.ts';
import { Violation } from './violation.ts';

/** The swarm sizes that a fuzz run can start with, as [managers, workers]. */
const SHAPES: readonly (readonly [number, number])[] = [
  [3, 0],
  [3, 1],
  [3, 2],
  [5, 0],
  [3, 5],
  [4, 2],
  [5, 3],
  [7, 0],
  [3, 10],
  [5, 10],
];
const CONVERGE_US = 420 * SECOND_US;
const CLEAN_US = 240 * SECOND_US;
/** Lower seeds leave the swarm folder alone, so that they replay as they always have. */
const FIRST_FOLDER_SEED = 2001;
const CELLS = ['service/the-cell', 'secret/k-1', 'secret/k-2'];

/** An already formed swarm that is reused for many fuzzer seeds. Each seed runs on its own copy. */
export interface FormedSwarm {
  readonly cluster: InlineCluster;
  readonly managers: readonly string[];
  readonly nodeId: string;
}

/** The results of the fuzz run for one random seed, for statistics and reports. */
export interface ClusterReport {
  readonly story: readonly string[];
  readonly violation: Violation | undefined;
  readonly operations: number;
  readonly faults: number;
  readonly elections: number;
  readonly seconds: number;
}

export function shapeOf(seed: number): number {
  return seed % SHAPES.length;
}

export function formShape(shape: number): FormedSwarm {
  const [managers, workers] = SHAPES[shape]!;
  const nodes = managers + workers;
  const cluster = new InlineCluster({ seed: shape + 1, nodes, hub: 'stand-in' });
  cluster.runFor(SECOND_US);
  cluster.exec('node1', 'docker swarm init --advertise-addr eth0');
  const tokens = ['manager', 'worker'].map((role) =>
    cluster.exec('node1', `docker swarm join-token -q ${role}`).stdout.trim(),
  );
  for (let i = 2; i <= nodes; i++) {
    const token = tokens[i <= managers ? 0 : 1];
    cluster.exec(`node${i}`, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
  if (shape % 2 === 0) shortenLog(cluster);
  cluster.exec('node1', 'docker service create -d --name the-cell --replicas 0 nginx:1.12');
  cluster.runFor(5 * SECOND_US);
  const nodeId = cluster.exec('node1', 'docker node inspect -f {{.ID}} node1').stdout.trim();
  const names = Array.from({ length: managers }, (_, i) => `node${i + 1}`);
  return { cluster, managers: names, nodeId };
}

/** Lowers Raft's snapshot interval and log retention, so that members that were offline need a snapshot. */
function shortenLog(cluster: InlineCluster): void {
  const swarm = cluster.getJson('node1', '/swarm') as {
    readonly Version: { readonly Index: number };
    readonly Spec: { readonly Raft: object };
  };
  const { Version, Spec } = swarm;
  const Raft = { ...Spec.Raft, SnapshotInterval: 60, LogEntriesForSlowFollowers: 20 };
  cluster.requestApi('node1', {
    method: 'POST',
    path: `/swarm/update?version=${Version.Index}`,
    headers: { 'content-type': 'application/json' },
    body: encodeUtf8(JSON.stringify({ ...Spec, Raft })),
  });
}

export class ClusterRun {
  readonly seed: number;
  readonly story: string[] = [];
  private readonly random: RandomStream;
  private readonly cluster: InlineCluster;
  private readonly raft: RaftProperties;
  private readonly swarm: SwarmProperties;
  private readonly commands: Commands;
  private readonly clients: Client[];
  private readonly history: Operation[] = [];
  private faults = 0;
  private nextSample = 0;

  constructor(formed: FormedSwarm, seed: number) {
    this.seed = seed;
    this.random = new RandomStream(seed, 'cluster-fuzz');
    this.cluster = formed.cluster.clone();
    const { cluster, random } = this;
    this.raft = new RaftProperties(cluster);
    this.swarm = new SwarmProperties(cluster);
    this.commands = new Commands(cluster, random, cluster.nodes.slice(0, formed.managers.length));
    const cells = [...CELLS, `node/${formed.nodeId}`];
    this.clients = Array.from(
      { length: random.between(2, 4) },
      (_, i) =>
        new Client(
          `c${i}`,
          cluster,
          new RandomStream(seed, `client${i}`),
          formed.managers,
          cells,
          this.history,
        ),
    );
  }

  run(): ClusterReport {
    const before = new Map(this.cluster.nodes.map((node) => [node, this.swarm.footprint(node)]));
    // Wait for a random time, so that seeds that share a swarm start at different points in the cycles of its
    // timers.
    this.pass(this.random.below(2 * SECOND_US));
    let violation: Violation | undefined;
    const from = this.cluster.now;
    try {
      const hasDamage = this.seed >= FIRST_FOLDER_SEED;
      const victim = hasDamage ? this.random.pick(this.cluster.nodes) : undefined;
      if (victim) this.type(victim, KEEP_OLD_COPY);
      const oldRaftId = victim && managerOf(this.cluster, victim)?.consensus.raftId;
      this.trouble();
      this.rest();
      if (victim) this.damageFolder(victim, oldRaftId);
      this.removeAll(before);
    } catch (error) {
      if (error instanceof Violation) violation = error;
      else violation = new Violation('crash', error instanceof Error ? (error.stack ?? '') : '?');
      // Discard any other internal errors that were caught; they count as part of this violation.
      takeFaults();
    }
    const terms = leaderOf(this.cluster)?.consensus.node.core.term ?? 0;
    return {
      story: this.story,
      violation,
      operations: this.history.length,
      faults: this.faults,
      elections: terms,
      seconds: Math.round((this.cluster.now - from) / SECOND_US),
    };
  }

  /**
   * Reports a violation if a node crashed from an internal simulator error, even though the others keep
   * running.
   */
  private checkFaults(): void {
    const [first] = takeFaults().faults;
    if (first) throw new Violation('crash', `${first.where}: ${first.stack}`);
  }

  private say(text: string): void {
    this.story.push(`${(this.cluster.now / SECOND_US).toFixed(2)} ${text}`);
  }

  /** Advances time with all checkers active. */
  private pass(us: number, until: () => boolean = () => false): boolean {
    return this.cluster.runUntil(() => {
      this.raft.look();
      this.checkFaults();
      for (const client of this.clients) if (!client.isIdle) client.turn();
      if (this.cluster.now >= this.nextSample) this.sample();
      return until();
    }, us);
  }

  private sample(): void {
    this.nextSample = this.cluster.now + SECOND_US;
    this.swarm.noteForgotten();
    this.swarm.noTaskTwice();
    this.raft.compareStores();
  }

  private trouble(): void {
    const { random, cluster, commands } = this;
    const steps = random.between(25, 60);
    /** On average, this many out of every ten steps inject a fault. */
    const mischief = random.between(1, 6);
    for (let i = 0; i < steps; i++) {
      const dice = random.below(10);
      if (dice < mischief) this.chaos(randomFault(random, cluster.nodes));
      else if (dice < mischief + 2) this.chaos(randomRepair(random, cluster.nodes));
      else if (dice === 9 && random.chance(1, 2)) {
        const line = killLine(random, cluster);
        if (line !== undefined) this.chaos(line);
      }
      if (random.chance(2, 3)) {
        commands.turn();
        const line = commands.lines.at(-1);
        if (line !== undefined && !this.story.includes(line)) this.story.push(line);
      }
      for (const client of this.clients) client.turn();
      this.pass(random.pick([200, 1000, 1000, 3000, 8000]) * 1000 + random.below(500_000));
    }
  }

  private chaos(line: string): void {
    this.faults++;
    const { exitCode } = this.cluster.chaos(line);
    if (exitCode === 0) this.say(`chaos ${line}`);
  }

  /**
   * After all faults are healed, acknowledged writes must exist and services must reach their desired state.
   */
  private rest(): void {
    healAll(this.cluster);
    this.say('healed');
    this.pass(30 * SECOND_US);
    // Heal again: a node that was still shutting down during the first `healAll` couldn't be started then.
    healAll(this.cluster);
    for (const client of this.clients) client.stop();
    this.commands.stop();
    for (const client of this.clients) this.finalReads(client);
    this.checkHistory();
    const { name: node } = this.leader();
    this.checkPromises();
    const nodes = this.cluster.nodes.map(
      (name) => `docker node update --availability active ${name}`,
    );
    this.cluster.exec(node, nodes.join('; '));
    // Resume any update that the faults paused.
    const services = leaderOf(this.cluster)!
      .store.all('service')
      .map(({ Spec }) => Spec.Name);
    for (const name of services)
      this.cluster.exec(node, `docker service update -d --force ${name}`);
    this.converge();
    this.pass(3 * SECOND_US);
    this.sample();
    this.swarm.checkBooks();
  }

  private type(node: string, command: string): string {
    this.say(`${node}$ ${command}`);
    return this.cluster.exec(node, command).stdout.trim();
  }

  /** The rest of the swarm must keep its writes, the node its files, and a rejoin must cure the node. */
  private damageFolder(victim: string, oldRaftId = ''): void {
    const { random, cluster } = this;
    const [reloaded, donor] = random.shuffle(cluster.nodes.filter((node) => node !== victim));
    // As in SwarmKit, a demoted node can rejoin Raft, and then erase its log. That swarm is already damaged.
    const members = "docker node ls -f role=worker --format '{{.ManagerStatus}}'";
    if (cluster.clone().exec(this.leader().name, members).stdout.trim() !== '') return;
    // The random commands may have demoted managers, and only three or more can spare one.
    this.type(this.leader().name, 'docker node promote node1 node2 node3');
    this.pass(30 * SECOND_US);
    this.type(reloaded!, RELOAD);
    this.pass(30 * SECOND_US);
    this.converge();
    const id = this.type(victim, "docker info -f '{{.Swarm.NodeID}}'");
    const { Role } = this.leader().store.get('node', id)!;
    this.raft.exempt = victim;
    const damage = randomDamage(random, donor!);
    // SwarmKit erases the log of a member that learns of its removal (`runManager` in node/node.go).
    const isRemoved =
      damage.includes(OLD_COPY) && this.leader().consensus.removedIds.has(oldRaftId);
    const mayErase = (file: string) => isRemoved && file.startsWith('./raft/');
    this.type(victim, `systemctl stop docker; ${damage}`);
    const files = this.type(victim, LIST_FILES).split('\n');
    this.type(victim, 'systemctl start docker');
    this.pass(random.between(5, 60) * SECOND_US);
    const kept = this.type(victim, LIST_FILES).split('\n');
    const lost = files.find((file) => !kept.includes(file) && !mayErase(file));
    if (lost && files.includes('./certificates/swarm-node.crt'))
      throw new Violation('lost write', `${victim} deleted ${lost}`);
    this.type(victim, ERASE);
    this.raft.exempt = undefined;
    const remove = `docker node demote ${id}; sleep 5; docker node rm --force ${id}`;
    this.pass(30 * SECOND_US);
    const { name } = this.leader();
    this.type(name, remove);
    const command = `docker swarm join-token ${Role} | grep 'swarm join'`;
    this.type(victim, this.type(name, command));
    if (!this.leader().store.get('node', this.type(victim, "docker info -f '{{.Swarm.NodeID}}'")))
      throw new Violation('convergence', `${victim} couldn't join again`);
    this.converge();
    this.checkPromises();
  }

  private converge(): void {
    const missing = this.waitFor(() => this.swarm.missing());
    if (missing !== undefined) throw new Violation('convergence', missing);
  }

  /** Waits for a leader and returns it. */
  private leader(): NonNullable<ReturnType<typeof leaderOf>> {
    const none = this.waitFor(() => (leaderOf(this.cluster) ? undefined : 'no leader'));
    const leader = leaderOf(this.cluster);
    if (!leader) throw new Violation('convergence', none ?? 'no leader');
    return leader;
  }

  private waitFor(what: () => string | undefined): string | undefined {
    let answer = what();
    let next = 0;
    this.pass(CONVERGE_US, () => {
      if (this.cluster.now < next) return answer === undefined;
      next = this.cluster.now + SECOND_US;
      answer = what();
      return answer === undefined;
    });
    return answer;
  }

  /** Has the client read every shared value once more, now that the cluster is quiet. */
  private finalReads(client: Client): void {
    for (let i = 0; i < 8; i++) {
      client.turn();
      this.pass(4 * SECOND_US, () => client.isIdle);
    }
    client.stop();
  }

  private checkHistory(): void {
    // Don't check reads that a deposed leader may have answered. Until it learns of its successor, it answers
    // from its own store, as in real Docker, so those reads may be stale.
    const judged = this.history.filter(
      ({ effect, calledAt, answeredAt = this.cluster.now }) =>
        effect.kind === 'swap' || !this.raft.hadStaleLeader(calledAt, answeredAt),
    );
    const wrong = checkHistory(judged, () => undefined);
    if (!wrong) return;
    const { key, culprit } = wrong;
    const list = judged.filter((operation) => operation.key === key);
    for (const { client, text, calledAt, answeredAt, effect } of list) {
      const end = answeredAt === undefined ? '?' : (answeredAt / SECOND_US).toFixed(3);
      const saw = effect.kind === 'read' ? ` = ${JSON.stringify(effect.before)}` : '';
      this.story.push(`  ${client} ${(calledAt / SECOND_US).toFixed(3)}..${end} ${text}${saw}`);
    }
    throw new Violation(
      'linearizability',
      `${key}: ${culprit.client} "${culprit.text}" at ${(culprit.calledAt / SECOND_US).toFixed(3)}`,
    );
  }

  private checkPromises(): void {
    const { store } = this.leader();
    for (const { kind, name, id } of this.commands.standing())
      if (!store.get(kind, id))
        throw new Violation('lost write', `${kind} ${name} (${id}) was created but is missing`);
  }

  private removeAll(before: ReadonlyMap<string, ReturnType<SwarmProperties['footprint']>>): void {
    const { cluster } = this;
    const { store, name: node } = this.leader();
    const services = store.all('service').map(({ Spec }) => Spec.Name);
    if (services.length > 0) cluster.exec(node, `docker service rm ${services.join(' ')}`);
    const left = () => this.swarm.remains(before);
    let answer: string | undefined = 'nothing';
    let next = 0;
    this.pass(CLEAN_US, () => {
      if (cluster.now < next) return false;
      next = cluster.now + SECOND_US;
      answer = left();
      return answer === undefined;
    });
    if (answer !== undefined) throw new Violation('leak', answer);
    this.swarm.checkBooks();
  }
}
