/**
 * Benchmark of Raft entries committed per CPU second: three members that exchange messages in memory, with
 * 64-byte entries, against a bare loop that keeps the same three logs without any protocol.
 */
import { RandomStream } from '../../src/lib/base/index.ts';
import { effort, median } from './row.ts';
import {
  EMPTY_SNAPSHOT,
  RaftNode,
  type Entry,
  type RaftMessage,
} from '../../src/cluster/raft/index.ts';

const BYTES = 64;
const PAYLOAD = Object.freeze({ text: 'x'.repeat(BYTES) });
/** The number of entries after which a Raft log is compacted, as it would be in a long-running cluster. */
const COMPACT_EVERY = 10_000;

export class RaftGroup {
  private readonly nodes = new Map<string, RaftNode>();
  private readonly committed = new Map<string, number>();
  private queue: RaftMessage[] = [];

  constructor(members: number) {
    const ids = Array.from({ length: members }, (_, i) => String.fromCharCode(97 + i));
    for (const id of ids) {
      const membership = { voters: ids, learners: [] };
      const config = {
        id,
        electionTicks: 10,
        heartbeatTicks: 1,
        preVote: false,
        checkQuorum: true,
        maxBytesPerAppend: 65_535,
        maxInflight: 256,
        forwardProposals: false,
        stepDownOnRemoval: false,
        random: new RandomStream(1, id),
      };
      const hardState = { term: 0, votedFor: '', commit: 0 };
      const snapshot = { ...EMPTY_SNAPSHOT, membership };
      this.nodes.set(id, new RaftNode(config, { hardState, snapshot, entries: [] }));
    }
    this.nodes.get('a')!.campaign();
    this.run();
  }

  /** Commits `batch` entries on all members. */
  commit(batch: number): void {
    const leader = this.nodes.get('a')!;
    if (batch === 1) leader.propose(PAYLOAD, BYTES);
    else leader.proposeAll(Array.from({ length: batch }, () => ({ data: PAYLOAD, bytes: BYTES })));
    this.run();
  }

  private run(): void {
    for (;;) {
      for (const [id, node] of this.nodes) {
        while (node.hasReady()) {
          const ready = node.ready();
          this.queue.push(...ready.messages);
          const last = ready.committed.at(-1);
          if (last) this.apply(id, node, last);
          node.advance();
        }
      }
      if (this.queue.length === 0) return;
      const now = this.queue;
      this.queue = [];
      for (const m of now) this.nodes.get(m.to)!.step(m);
    }
  }

  private apply(id: string, node: RaftNode, last: Entry): void {
    this.committed.set(id, last.index);
    const { log } = node.core;
    if (log.applied - log.snapshot.index >= COMPACT_EVERY) node.compact(undefined, 500);
  }

  get index(): number {
    return Math.min(...this.committed.values());
  }
}

interface BareMessage {
  readonly to: number;
  readonly from: number;
  readonly kind: 'append' | 'ack';
  readonly index: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
}
const NONE: readonly Entry[] = [];

/**
 * The benchmark's baseline: replicates three logs without Raft's elections, terms, flow control or
 * durability. It only appends, sends, acknowledges, counts and announces the commit index. Messages go
 * through a queue, as in the Raft loop.
 */
class BareLoop {
  private readonly logs: readonly Entry[][] = [[], [], []];
  private readonly commits = [0, 0, 0];
  private readonly match = [0, 0, 0];
  private queue: BareMessage[] = [];
  private last = 0;

  commit(batch: number): void {
    const entries: Entry[] = [];
    for (let i = 0; i < batch; i++) {
      entries.push({ term: 1, index: ++this.last, kind: 'normal', data: PAYLOAD, bytes: BYTES });
    }
    this.logs[0]!.push(...entries);
    this.match[0] = this.last;
    this.send('append', 0, 1, entries);
    this.send('append', 0, 2, entries);
    while (this.queue.length > 0) {
      const now = this.queue;
      this.queue = [];
      for (const m of now) this.receive(m);
    }
    if (this.logs[0]!.length > COMPACT_EVERY) {
      for (const log of this.logs) log.splice(0, log.length - 500);
    }
  }

  private send(kind: 'append' | 'ack', from: number, to: number, entries: readonly Entry[]): void {
    const index = kind === 'append' ? this.last - entries.length : this.match[from]!;
    this.queue.push({ to, from, kind, index, entries, commit: this.commits[0]! });
  }

  private receive(m: BareMessage): void {
    if (m.kind === 'append') {
      const log = this.logs[m.to]!;
      for (const entry of m.entries) log.push(entry);
      if (m.entries.length > 0) this.match[m.to] = m.entries[m.entries.length - 1]!.index;
      this.commits[m.to] = m.commit;
      this.send('ack', m.to, 0, NONE);
      return;
    }
    const sorted = [...this.match].sort((a, b) => b - a);
    if (sorted[1]! > this.commits[0]!) {
      this.commits[0] = sorted[1]!;
      this.send('append', 0, 1, NONE);
      this.send('append', 0, 2, NONE);
    }
  }

  get index(): number {
    return Math.min(...this.commits);
  }
}

export function entriesPerCpuSecond(
  subject: RaftGroup | BareLoop,
  batch: number,
  total: number,
): number {
  const before = process.cpuUsage();
  for (let i = 0; i < total; i += batch) subject.commit(batch);
  const { user, system } = process.cpuUsage(before);
  if (subject.index < total) throw new Error('a member did not commit every entry');
  return (total / (user + system)) * 1_000_000;
}

export interface RaftFigure {
  readonly batch: number;
  /** Raft throughput, in log entries committed per CPU second. */
  readonly raft: number;
  readonly ratio: number;
}

const PAIRS = effort(9);

/**
 * Measures Raft's throughput against the baseline loop, with batch sizes of 1 and 64. Each pair of
 * measurements runs back to back, so system load slows both; the first pair is a warm-up.
 */
export function benchRaft(): readonly RaftFigure[] {
  return [1, 64].map((batch) => {
    const total = batch === 1 ? 200_000 : 1_600_000;
    const pairs = Array.from({ length: PAIRS + 1 }, () => {
      const raft = entriesPerCpuSecond(new RaftGroup(3), batch, total);
      return { raft, ratio: raft / entriesPerCpuSecond(new BareLoop(), batch, total) };
    }).slice(1);
    return {
      batch,
      raft: median(pairs.map(({ raft }) => raft)),
      ratio: median(pairs.map(({ ratio }) => ratio)),
    };
  });
}
