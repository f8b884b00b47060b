import { describe, expect, it } from 'vitest';
import { DEFAULT_SCENARIO, LocalCluster, parseRun, serializeRun, type Scenario } from './index.ts';
import { createToyMachine, type ToyMachine } from './testdata/toy-machine.ts';

function cluster(change: Partial<Scenario> = {}): LocalCluster {
  return new LocalCluster({ ...DEFAULT_SCENARIO, ...change }, createToyMachine, (job) => `${job}!`);
}

function toy(view: LocalCluster, node: string): ToyMachine {
  return view.machine(node) as ToyMachine;
}

const SECOND = 1_000_000;

describe('a run', () => {
  it('is deterministic for one seed and differs for another', () => {
    const hashes = [1, 1, 2].map((seed) => {
      const view = cluster({ seed });
      view.runUntil(SECOND);
      return view.traceHash();
    });
    expect(hashes[0]).toBe(hashes[1]);
    expect(hashes[0]).not.toBe(hashes[2]);
  });

  it('does not depend on how it is split into windows', () => {
    const whole = cluster();
    whole.runUntil(SECOND);
    const pieces = cluster();
    for (let at = 0; at < SECOND; at += 1 + ((at * 7919) % 777)) pieces.runUntil(at);
    pieces.runUntil(SECOND);
    const single = cluster();
    while (single.now < 990_000) single.stepEvent();
    single.runUntil(SECOND);
    expect(pieces.traceHash()).toBe(whole.traceHash());
    expect(single.traceHash()).toBe(whole.traceHash());
  });

  it('continues identically and independently in a clone', () => {
    const view = cluster();
    view.runUntil(300_000);
    view.loop.giveChaos('freeze node2');
    view.runUntil(333_333);
    const copy = view.clone();
    view.loop.giveChaos('thaw node2');
    view.runUntil(SECOND);
    expect(copy.now).toBe(333_333);
    copy.loop.giveChaos('thaw node2');
    copy.runUntil(SECOND);
    expect(copy.traceHash()).toBe(view.traceHash());
    copy.loop.giveChaos('crash node1');
    copy.runUntil(2 * SECOND);
    view.runUntil(2 * SECOND);
    expect(copy.traceHash()).not.toBe(view.traceHash());
  });

  it('is saved as seed, scenario and inputs, and replays from them', () => {
    const view = cluster({ seed: 9 });
    view.runUntil(100_000);
    view.loop.give('node1', { kind: 'exec', exec: 'x1', command: 'wait', stdin: '' });
    view.stepEvent();
    view.stepEvent();
    view.stepEvent();
    view.loop.give('node2', {
      kind: 'write-file',
      path: '/x',
      data: new Uint8Array([1, 2, 255]),
      mode: 0o644,
    });
    view.loop.giveChaos('cut node1 to node3');
    view.runUntil(400_000);
    const name = view.loop.addNode();
    view.runUntil(500_000);
    view.loop.removeNode('node2');
    view.loop.giveChaos(`crash ${name}`);
    view.runUntil(SECOND);
    const saved = parseRun(serializeRun(view.loop.save()))!;
    const again = cluster(saved.scenario);
    again.loop.load(saved);
    again.runUntil(saved.until);
    expect(again.traceHash()).toBe(view.traceHash());
    expect(again.loop.nodes.map((node) => node.config.name)).toEqual(['node1', 'node3', 'node4']);
  });
});

describe('inputs', () => {
  it('are processed at the paused instant', () => {
    const view = cluster();
    view.runUntil(123_456);
    view.loop.give('node1', { kind: 'terminal-open', terminal: 't1', cols: 80, rows: 24 });
    const id = view.loop.give('node1', {
      kind: 'terminal-data',
      terminal: 't1',
      data: 'x',
    });
    view.runUntil(view.now);
    expect(view.now).toBe(123_456);
    const exported = view.loop.takeExported().filter(({ at }) => at === 123_456);
    expect(exported.map(({ output }) => output)).toContainEqual({
      kind: 'terminal',
      terminal: 't1',
      data: 'x',
      cause: id,
    });
  });

  it('get computation results at the same instant', () => {
    const view = cluster();
    view.runUntil(1_000);
    view.loop.give('node1', { kind: 'exec', exec: 'x1', command: 'compute', stdin: '' });
    view.runUntil(1_000);
    const [output] = view.loop.takeExported();
    expect(output).toMatchObject({ at: 1_000, output: { data: '1000! at 1000\n' } });
  });

  it('carry their ID as the cause of later events', () => {
    const view = cluster({ nodes: 2 });
    view.runUntil(1_000);
    const id = view.loop.give('node1', { kind: 'exec', exec: 'x1', command: 'w', stdin: '' });
    view.runUntil(20_000);
    const causes = view.loop.takeExported().map(({ output }) => output.cause);
    expect(causes).toEqual([id, id]);
  });
});

describe('faults', () => {
  function run(view: LocalCluster, line: string): string {
    view.loop.giveChaos(line);
    view.runUntil(view.loop.edge());
    return view.loop.takeAnswers()[0]!.text;
  }

  it('a frozen node holds inputs and timers until it is thawed', () => {
    const view = cluster();
    view.runUntil(100_000);
    run(view, 'freeze node2');
    const before = toy(view, 'node2').seen.length;
    view.runUntil(300_000);
    expect(toy(view, 'node2').seen.length).toBe(before);
    run(view, 'thaw node2');
    view.runUntil(300_001);
    const seen = toy(view, 'node2').seen.slice(before);
    expect(seen.length).toBeGreaterThan(3);
    expect(seen.every((line) => line.startsWith('300000 '))).toBe(true);
    expect(seen).toContain('300000 timer');
    expect(seen).toContain('300000 message');
  });

  it('a crashed node is silent, and resets its old connections when it boots', () => {
    const view = cluster();
    run(view, 'crash node2');
    view.runUntil(SECOND);
    expect(toy(view, 'node1').resets).toEqual([]);
    run(view, 'start node2');
    view.runUntil(2 * SECOND);
    expect(toy(view, 'node1').resets).toEqual(['192.168.0.12']);
  });

  it('a killed daemon resets all peers and any later sender; a cut link is silent', () => {
    const view = cluster();
    view.runUntil(100_000);
    run(view, 'cut node2 node3');
    view.loop.give('node2', { kind: 'power-off', keepsLink: true });
    view.runUntil(101_000);
    expect(toy(view, 'node1').resets).toEqual(['192.168.0.12']);
    expect(toy(view, 'node3').resets).toEqual([]);
    view.runUntil(SECOND);
    expect(toy(view, 'node1').resets.length).toBeGreaterThan(3);
    expect(toy(view, 'node3').resets).toEqual([]);
    run(view, 'restart node2');
    view.runUntil(1_100_000);
    expect(toy(view, 'node2').power).toBe('on');
  });

  it('a graceful stop resets peers once the daemon has exited', () => {
    const view = cluster();
    run(view, 'stop node1');
    view.runUntil(1_000);
    expect(toy(view, 'node2').resets).toEqual(['192.168.0.11']);
    expect(view.loop.node('node1')!.power).toBe('off');
  });

  it('a crash loses unacknowledged writes', () => {
    const view = cluster();
    run(view, 'slow-disk node1 100ms');
    view.runUntil(90_000);
    run(view, 'crash node1');
    view.runUntil(SECOND);
    expect(toy(view, 'node1').seen.some((line) => line.endsWith('persisted'))).toBe(false);
  });

  it('lookahead follows faster links, but not slower ones', () => {
    const view = cluster();
    run(view, 'delay all 10us');
    expect(view.loop.lan.network.minDelayUs()).toBe(50);
    run(view, 'delay all 10ms');
    expect(view.loop.lan.network.minDelayUs()).toBe(200);
    view.runUntil(SECOND);
    expect(toy(view, 'node1').greetings).toBeGreaterThan(10);
  });

  it('a chaos command typed in a terminal prints its output there', () => {
    const view = cluster();
    view.runUntil(5_000);
    view.loop.give('node1', { kind: 'terminal-open', terminal: 't1', cols: 80, rows: 24 });
    view.loop.give('node1', {
      kind: 'terminal-data',
      terminal: 't1',
      data: 'chaos cut node1 node2',
    });
    view.runUntil(10_000);
    const last = view.loop.takeExported().at(-1)!;
    expect(last.output).toMatchObject({
      kind: 'terminal',
      data: 'cut node1 <-> node2; end this with "chaos cut node1 node2 off"\n',
    });
    expect(last.at).toBe(5_200);
    expect(view.loop.lan.network.settings('node2', 'node1').cut).toBe(true);
  });
});
