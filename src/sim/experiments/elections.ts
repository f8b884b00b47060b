/**
 * Time without a leader after a crash: the experiment from the Raft paper (Ongaro and Ousterhout 2014,
 * extended version, Figure 16) on our Raft core and the simulated LAN. There are five servers, a broadcast
 * takes about 15 ms, the leader dies between two heartbeats, and the logs differ in length, so not every
 * server can win.
 */
import { RandomStream, TimeQueue } from '../../lib/base/index.ts';
import {
  EMPTY_SNAPSHOT,
  RaftNode,
  type Entry,
  type RaftMessage,
} from '../../cluster/raft/index.ts';
import { Network } from '../loop/index.ts';

/** Election timeouts are drawn from this range, in milliseconds. */
export interface TimeoutRange {
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * The election timeout ranges in the upper graph of the Raft paper's Figure 16: the same minimum timeout with
 * increasing randomness.
 */
export const SPREADS: readonly TimeoutRange[] = [150, 151, 155, 175, 200, 300].map((toMs) => {
  return { fromMs: 150, toMs };
});
/**
 * The election timeout ranges in the lower graph of the Raft paper's Figure 16. The minimum varies, and the
 * maximum is always twice the minimum.
 */
export const SCALES: readonly TimeoutRange[] = [12, 25, 50, 100, 150].map((fromMs) => {
  return { fromMs, toMs: 2 * fromMs };
});

/**
 * The length of a Raft tick. Election timeouts are whole ticks, so a tick must be well under the narrowest
 * timeout range, which is 1 ms wide.
 */
const TICK_US = 100;
const TICKS_PER_MS = 10;
/**
 * The range of disk write times. A vote is persisted before it is sent, which accounts for most of the 15 ms
 * broadcast time.
 */
const DISK_US = [12_000, 16_000] as const;
/** A trial is abandoned after this long, which is also where the paper's graph ends. */
export const GIVEN_UP_MS = 10_000;

const LEADER = 'server1';
const SURVIVORS = ['server2', 'server3', 'server4', 'server5'];
const VOTERS = [LEADER, ...SURVIVORS];
const BASE_LENGTH = 3;

class Trial {
  private readonly range: TimeoutRange;
  private readonly seed: number;
  private readonly network: Network;
  private readonly disk: RandomStream;
  private readonly onTheWay = new TimeQueue<RaftMessage>();
  private readonly members = new Map<string, RaftNode>();
  private now = 0;

  constructor(range: TimeoutRange, seed: number) {
    this.range = range;
    this.seed = seed;
    this.network = new Network(seed);
    this.disk = new RandomStream(seed, 'disk');
    for (const name of VOTERS) this.network.add(name);
    SURVIVORS.forEach((name, i) => this.members.set(name, this.boot(name, BASE_LENGTH + i)));
  }

  private boot(id: string, length: number): RaftNode {
    const { fromMs, toMs } = this.range;
    const entries = Array.from({ length }, (_, i): Entry => {
      return { term: 1, index: i + 1, kind: 'normal', data: i, bytes: 8 };
    });
    return new RaftNode(
      {
        id,
        electionTicks: fromMs * TICKS_PER_MS,
        timeoutSpread: (toMs - fromMs) * TICKS_PER_MS + 1,
        heartbeatTicks: (fromMs * TICKS_PER_MS) / 2,
        preVote: false,
        checkQuorum: false,
        stepDownOnRemoval: false,
        maxBytesPerAppend: 1 << 20,
        maxInflight: 16,
        forwardProposals: false,
        random: new RandomStream(this.seed, `${id}/timeouts`),
      },
      {
        hardState: { term: 1, votedFor: LEADER, commit: 0 },
        snapshot: { ...EMPTY_SNAPSHOT, membership: { voters: VOTERS, learners: [] } },
        entries,
      },
    );
  }

  /** Milliseconds without a leader. */
  run(): number {
    const heartbeatUs = (this.range.fromMs * 1000) / 2;
    // The leader sends one last heartbeat to all followers, then crashes at a random time before the next one.
    const crashedAt = new RandomStream(this.seed, 'crash').below(heartbeatUs);
    for (const to of SURVIVORS) this.send(heartbeat(to));
    const end = crashedAt + GIVEN_UP_MS * 1000;
    while (this.now < end) {
      this.tickUntil(Math.min(end, this.onTheWay.nextAt()));
      while (this.onTheWay.nextAt() <= this.now) {
        const message = this.onTheWay.take()!;
        const member = this.members.get(message.to);
        member?.step(message);
        if (member && this.settle(member)) return (this.now - crashedAt) / 1000;
      }
    }
    return GIVEN_UP_MS;
  }

  /**
   * Advances the servers' Raft clocks to the given time, stopping early if a server's election timeout
   * expires.
   */
  private tickUntil(at: number): void {
    let ticks = Math.max(1, Math.ceil((at - this.now) / TICK_US));
    for (const { core } of this.members.values())
      ticks = Math.min(ticks, Math.max(1, core.electionTimeout - core.electionElapsed));
    for (const member of this.members.values()) {
      for (let i = 0; i < ticks; i++) member.tick();
      this.settle(member);
    }
    this.now += ticks * TICK_US;
  }

  /** Sends the member's pending messages; returns true if it is the leader. */
  private settle(member: RaftNode): boolean {
    while (member.hasReady()) {
      for (const message of member.ready().messages) this.send(message);
      member.advance();
    }
    return member.core.role === 'leader';
  }

  private send(message: RaftMessage): void {
    const { from, to } = message;
    const isVote = message.type === 'vote-response' && !message.reject;
    const saved = this.now + (isVote ? this.disk.between(...DISK_US) : 0);
    for (const at of this.network.transmit(from, to, saved, 100, 'raft'))
      this.onTheWay.push(at, message);
  }
}

function heartbeat(to: string): RaftMessage {
  return {
    type: 'heartbeat',
    from: LEADER,
    to,
    term: 1,
    logTerm: 0,
    index: 0,
    entries: [],
    commit: 0,
    reject: false,
    rejectHint: 0,
    context: '',
    snapshot: undefined,
  };
}

/**
 * Measures election times for every timeout range in SPREADS, and yields the times so far after each round of
 * trials. The range without randomness gets a tenth of the trials, since hardly any of them elect a leader.
 */
export function* timeSpreads(trials: number): Generator<number[][]> {
  let times = SPREADS.map((): number[] => []);
  for (let round = 0; round < trials; round++) {
    times = SPREADS.map((range, i) => {
      const known = times[i]!;
      if (range.fromMs === range.toMs && round % 10 !== 0) return known;
      return [...known, new Trial(range, 1 + known.length).run()].sort((a, b) => a - b);
    });
    yield times;
  }
}

/**
 * Returns the time without a leader in each trial, in milliseconds, shortest first. A trial that elects no
 * leader within GIVEN_UP_MS reports that value.
 */
export function timeElections(range: TimeoutRange, trials: number, seed = 1): number[] {
  const times: number[] = [];
  for (let i = 0; i < trials; i++) times.push(new Trial(range, seed + i).run());
  return times.sort((a, b) => a - b);
}
