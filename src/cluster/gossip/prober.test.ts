/** One member's probes, as in memberlist's `probeNode` and `handleIndirectPing` with the LAN defaults. */
import { describe, expect, test } from 'vitest';
import { MILLISECOND_US, Runtime } from '../../lib/base/index.ts';
import { runFor } from '../../testing/run-timers.ts';
import { LAN_CONFIG, type GossipConfig } from './config.ts';
import { PING_BYTES, type GossipMessage, type GossipStep, type MemberState } from './messages.ts';
import { Prober, type ProbingNode } from './prober.ts';
import { memberOf, Roster } from './roster.ts';

const member = (name: string, state: MemberState = 'alive') =>
  memberOf({ name, address: `${name}:7946`, incarnation: 7, state }, 0);

const X = member('x');
const HELPERS = ['a', 'b', 'c'].map((name) => member(name));

/** A member named "me" that records what it sends. */
class Node implements ProbingNode {
  readonly name = 'me';
  readonly runtime = new Runtime(1, 'test');
  readonly roster = new Roster(this.runtime.random('roster'), this.name);
  readonly steps: GossipStep[] = [];
  readonly transport: ProbingNode['transport'] = { onStep: (step) => this.steps.push(step) };
  readonly sent: {
    ms: number;
    to: string;
    label: string;
    bytes: number;
    message: GossipMessage;
  }[] = [];
  readonly suspected: string[] = [];
  readonly prober: Prober;

  constructor(others = [X], config: Partial<GossipConfig> = {}) {
    for (const other of others) this.roster.add(other);
    this.prober = new Prober(this.runtime, { ...LAN_CONFIG, ...config }, this);
    this.prober.start();
  }
  get ms(): number {
    return this.runtime.now / MILLISECOND_US;
  }
  /** The sequence number of the last message. */
  get seq(): number {
    const message = this.sent.at(-1)?.message;
    return message && 'seq' in message ? message.seq : 0;
  }
  sendPacket(to: string, label: string, bytes: number, message: GossipMessage): void {
    this.sent.push({ ms: this.ms, to, label, bytes, message });
  }
  sendAlone(to: string, label: string, bytes: number, message: GossipMessage): void {
    this.sendPacket(to, label, bytes, message);
  }
  onProbeFailed(node: string, incarnation: number): void {
    this.suspected.push(`${this.ms} ${node} ${incarnation}`);
  }
  runTo(ms: number): this {
    runFor(this.runtime, (ms - this.ms) * MILLISECOND_US);
    return this;
  }
  ofKind(kind: GossipMessage['kind']) {
    return this.sent.filter(({ message }) => message.kind === kind);
  }
  timeline(): string[] {
    return this.sent.map(({ ms, label, to }) => `${ms} ${label} ${to}`);
  }
}

/** A node that has pinged x at 0 ms without an answer, and has just asked the others. */
function askingOthers(others = HELPERS, config: Partial<GossipConfig> = {}): Node {
  const node = new Node([X, ...others], config);
  node.prober.fire(X);
  return node.runTo(500);
}

describe('a direct probe', () => {
  test('goes out every second to the next member, and ends with its ack', () => {
    const node = new Node(HELPERS);
    for (const ms of [1000, 2000, 3000]) node.prober.onAck(node.runTo(ms).seq, X.address);
    node.runTo(3999);
    expect(node.sent.map(({ to }) => to).sort()).toEqual(['a:7946', 'b:7946', 'c:7946']);
    expect(node.sent).toMatchObject(
      [1, 2, 3].map((seq) => ({
        ms: seq * 1000,
        label: 'ping',
        message: { kind: 'ping', seq, news: [] },
      })),
    );
    expect(node.prober).toMatchObject({ probes: 3, failures: 0, current: undefined });
    expect(node.prober.latest).toMatchObject({ outcome: 'answered', ackedBy: X.address });
    expect(node.steps).toEqual([]);
  });

  test('tells a suspect of the suspicion, so that it can refute it', () => {
    const [ping] = new Node([member('x', 'suspect')]).runTo(1000).sent;
    const news = [{ news: 'suspect', node: 'x', incarnation: 7, from: 'me' }];
    expect(ping).toMatchObject({ label: 'ping', message: { kind: 'ping', node: 'x', news } });
    expect(ping?.bytes).toBeGreaterThan(PING_BYTES);
  });

  test('needs a member that is not dead', () => {
    const node = new Node([member('x', 'dead')]).runTo(5000);
    node.prober.fire();
    expect([node.sent, node.steps]).toEqual([[], []]);
  });

  test('is the last one after a shutdown', () => {
    const node = new Node().runTo(1000);
    node.prober.stop();
    expect(node.runTo(9000).timeline()).toEqual(['1000 ping x:7946']);
  });
});

describe('a probe without an ack in 500 ms', () => {
  test('asks three members, tries TCP, and suspects its target at the end of the second', () => {
    const node = askingOthers([...HELPERS, member('d'), member('e')]);
    const request = { kind: 'indirect-ping', seq: 1, node: 'x', address: X.address, news: [] };
    const asked = { ms: 500, label: 'ping for', message: request };
    const tcp = { kind: 'stream-ping', seq: 1, node: 'x' };
    expect(node.sent.slice(1)).toMatchObject([
      asked,
      asked,
      asked,
      { ms: 500, to: X.address, label: 'ping (tcp)', message: tcp },
    ]);
    const helpers = node.ofKind('indirect-ping').map(({ to }) => to);
    expect(node.steps.at(-1)).toEqual({ kind: 'asks-others', peer: X.address, helpers });
    expect(node.prober.notable?.outcome).toBe('open');
    expect(node.runTo(1000).suspected).toEqual(['1000 x 7']);
    expect(node.prober).toMatchObject({ failures: 1, notable: { outcome: 'failed' } });
  });

  test('asks neither its target nor a member that is suspect or dead', () => {
    const node = askingOthers([member('a'), member('b', 'suspect'), member('c', 'dead')]);
    expect(node.ofKind('indirect-ping').map(({ to }) => to)).toEqual(['a:7946']);
  });

  test('keeps to the address that it began with', () => {
    const node = new Node();
    node.prober.fire(X);
    node.roster.replace({ ...X, address: 'elsewhere:7946' });
    expect(node.runTo(500).timeline()).toEqual(['0 ping x:7946', '500 ping (tcp) x:7946']);
  });

  test('skips TCP if that is disabled', () => {
    expect(askingOthers([], { tcpPings: false }).timeline()).toEqual(['0 ping x:7946']);
  });

  test.each([
    [X.address, 'acked'],
    ['a:7946', 'acked-indirectly'],
  ])('still succeeds with an ack from %s', (from, kind) => {
    const node = askingOthers();
    node.prober.onAck(1, from);
    expect(node.steps.at(-1)).toEqual({ kind, peer: X.address });
    expect(node.runTo(1000).suspected).toEqual([]);
  });

  test('succeeds over TCP, but waits for UDP until its deadline', () => {
    const node = askingOthers();
    node.prober.onConnection(1);
    expect(node.runTo(999).prober.notable?.outcome).toBe('open');
    expect(node.runTo(1000).prober.notable?.outcome).toBe('answered');
    expect(node.steps.at(-1)).toEqual({ kind: 'acked-by-tcp', peer: X.address });
    expect(node.suspected).toEqual([]);
  });

  test('ignores answers to other probes', () => {
    const node = new Node([X, ...HELPERS]);
    const answer = () => {
      node.prober.onAck(99, X.address);
      node.prober.onConnection(99);
      node.prober.onNack(99);
    };
    answer();
    node.prober.fire(X);
    node.runTo(500);
    answer();
    expect(node.runTo(1000).suspected).toEqual(['1000 x 7']);
    expect(node.prober.awareness).toBe(3);
  });
});

describe("Lifeguard's health score", () => {
  test.each([
    { helpers: 3, nacks: 0, change: 3 },
    { helpers: 3, nacks: 2, change: 1 },
    { helpers: 3, nacks: 3, change: 0 },
    { helpers: 3, nacks: 4, change: 0 },
    { helpers: 0, nacks: 0, change: 1 },
  ])('rises by $change if $helpers helpers send $nacks nacks', ({ helpers, nacks, change }) => {
    const node = askingOthers(HELPERS.slice(0, helpers));
    node.prober.adjustAwareness(2);
    for (let i = 0; i < nacks; i++) node.prober.onNack(1);
    expect(node.runTo(1000).prober.awareness).toBe(2 + change);
  });

  test.each(['onAck', 'onConnection'] as const)('falls by 1 after %s', (answer) => {
    const node = askingOthers();
    node.prober.adjustAwareness(2);
    node.prober[answer](1, X.address);
    expect(node.runTo(1000).prober.awareness).toBe(1);
  });

  test('stays between 0 and 7', () => {
    const { prober } = new Node();
    prober.adjustAwareness(100);
    expect(prober.awareness).toBe(7);
    prober.adjustAwareness(-100);
    expect(prober.awareness).toBe(0);
  });

  test('gives a probe a second more for each point, and the missed turns become one probe', () => {
    const node = new Node(HELPERS);
    node.prober.adjustAwareness(2);
    node.runTo(3200);
    expect(node.prober.current?.endsAt).toBe(4000 * MILLISECOND_US);
    expect(node.ofKind('stream-ping').map(({ ms }) => ms)).toEqual([1500]);
    node.prober.onAck(node.seq, X.address);
    node.prober.onAck(node.seq, X.address);
    const pings = node.runTo(4000).ofKind('ping');
    expect(pings.map(({ ms }) => ms)).toEqual([1000, 3200, 4000]);
  });
});

describe('a member that probes for another', () => {
  function asked(): Node {
    const node = new Node([]);
    const request = { kind: 'indirect-ping', seq: 40, node: 'x', address: X.address } as const;
    node.prober.probeFor('asker:7946', { ...request, news: [] });
    return node;
  }

  test("relays the first ack with the asker's sequence number, and sends no nack", () => {
    const node = asked().runTo(499);
    expect(node.sent[0]?.message).toEqual({ kind: 'ping', seq: 1, node: 'x', news: [] });
    node.prober.onAck(1, X.address);
    node.prober.onAck(1, X.address);
    expect(node.runTo(900).timeline()).toEqual(['0 ping x:7946', '499 ack for asker:7946']);
    expect(node.sent[1]?.message).toEqual({ kind: 'ack', seq: 40, news: [] });
  });

  test('sends a nack after 500 ms, and drops a later ack', () => {
    const node = asked().runTo(600);
    node.prober.onAck(1, X.address);
    expect(node.timeline()).toEqual(['0 ping x:7946', '500 nack asker:7946']);
    expect(node.sent[1]?.message).toEqual({ kind: 'nack', seq: 40, news: [] });
  });

  test('never reuses that sequence number for a probe of its own', () => {
    const node = asked();
    node.prober.fire(X);
    expect(node.seq).toBe(2);
  });
});

describe('firing the timer by hand', () => {
  test('takes a probe through its steps without waiting', () => {
    const node = new Node();
    for (let i = 0; i < 3; i++) node.prober.fire();
    expect(node.steps).toEqual([
      { kind: 'pings', peer: X.address },
      { kind: 'asks-others', peer: X.address, helpers: [] },
    ]);
    expect(node.runTo(999).suspected).toEqual(['0 x 7']);
  });

  test('with a target abandons the probe in progress', () => {
    const node = new Node([]);
    node.prober.fire(member('y'));
    node.runTo(100).prober.fire(X);
    expect(node.runTo(1999).suspected).toEqual(['1100 x 7']);
  });

  test('works without an observer of the steps', () => {
    const node = new Node();
    delete node.transport.onStep;
    for (const answer of ['onAck', 'onConnection'] as const) {
      node.prober.fire(X);
      node.prober.fire();
      node.prober[answer](node.seq, X.address);
    }
    node.prober.fire();
    expect(node.prober).toMatchObject({ probes: 2, failures: 0, current: undefined });
  });
});
