/**
 * One seed of the fuzzer: random input sent to the terminals and APIs of a three-node swarm. Whatever is
 * typed, the shell must respond again after ^C, no node may throw, and virtual time must keep advancing.
 */
import { RandomStream, SECOND_US } from '../../src/lib/base/index.ts';
import { InlineCluster, type TypedTerminal } from '../../src/host/inline/index.ts';
import { randomKeys } from './keys.ts';
import { randomLine } from '../../src/testing/fuzz/lines.ts';
import { randomRequest } from './requests.ts';

/** An input to the cluster, as it appears in a report. */
export interface Given {
  readonly kind: 'line' | 'keys' | 'request';
  readonly node: string;
  readonly text: string;
}

export class FuzzFailure extends Error {
  readonly given: Given;
  readonly why: string;
  override readonly name = 'FuzzFailure';
  constructor(given: Given, why: string) {
    super(why);
    this.given = given;
    this.why = why;
  }
}

const NODES = ['node1', 'node2', 'node3'];
/** A command that is still running after this long gets ^C. */
const PATIENCE_US = SECOND_US / 2;
const ANSWER_US = 2 * SECOND_US;
/**
 * Maximum number of simulation windows (slices of virtual time) for a shell to respond; far more than any
 * legitimate response needs.
 */
const MAX_WINDOWS = 400_000;
/** Amount of terminal text kept for a report. */
const KEPT_TEXT = 400;
/** Number of inputs after which the swarm is replaced with a fresh clone. */
const LIFE = 40;

/**
 * An editor that dies of SIGPIPE leaves the terminal in raw mode, as it does under real bash. ^C can't stop the
 * next program there, so later input goes to a new terminal.
 */
const PIPED_EDITOR = /\b(nano|vi)\b[^|]*\|/;

/** Ways to quit the program that holds a terminal, tried in order until one works. */
const QUIT_KEYS = [
  '\u0003',
  '\u0003\u0003',
  '\u0011\u0003',
  '\u001b\u001b:q!\r\u0003',
  'q\u0003',
  // Also try `q` without ^C, because ^C discards a `q` that the program hasn't read yet.
  'q',
  '\u0018n\u0003',
  // Keys that quit nano without saving, repeated in case a shell loop starts it for several files.
  '\u0018n'.repeat(12) + '\u0003',
  // Keys that quit vi without saving, repeated in case a shell loop starts it again.
  '\u001b\u001b:q!\r'.repeat(12) + '\u0003',
  '\u0004\u0003',
  '\u0010\u0011\u0003',
  '\u001c',
  '\u0003\u0004\u0003',
  // For watch run in a loop: it exits normally on ^C, so the loop continues. As with the real programs, only
  // ^Z escapes the loop.
  '\u001a',
  // For a shell whose output is captured, as in "$(sh)": it can't answer, and ^C would discard the ^D.
  '\u0004',
];

/** Creates a three-node swarm with a service. It is created once and then copied. */
export function formSwarm(seed: number): InlineCluster {
  const cluster = new InlineCluster({ seed, nodes: 3, hub: 'stand-in' });
  cluster.runFor(SECOND_US);
  cluster.exec('node1', 'docker swarm init --advertise-addr eth0');
  const token = cluster.exec('node1', 'docker swarm join-token -q worker').stdout.trim();
  for (const node of ['node2', 'node3']) {
    cluster.exec(node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
  cluster.exec('node1', 'docker service create --name web --replicas 3 -p 80:80 nginx:1.12');
  return cluster;
}

export class FuzzSession {
  private readonly swarm: InlineCluster;
  private readonly random: RandomStream;
  private cluster: InlineCluster;
  private terminals = new Map<string, TypedTerminal>();
  private asked = 0;

  constructor(swarm: InlineCluster, seed: number) {
    this.swarm = swarm;
    this.random = new RandomStream(seed, 'fuzz');
    this.cluster = swarm.clone();
  }

  /**
   * Sends `inputs` random inputs, calling `report` with each before it is sent. Throws `FuzzFailure` if a
   * check fails.
   */
  run(inputs: number, report: (given: Given) => void = () => undefined): void {
    for (let i = 0; i < inputs; i++) {
      if (i % LIFE === 0) this.renew();
      const given = this.next();
      report(given);
      this.give(given);
    }
  }

  /** Sends one input; throws `FuzzFailure` if a check fails. */
  give(given: Given): void {
    try {
      if (given.kind === 'request') this.request(given);
      else this.type(given);
      if (PIPED_EDITOR.test(given.text)) this.terminals.delete(given.node);
    } catch (error) {
      if (error instanceof FuzzFailure) throw error;
      throw new FuzzFailure(given, error instanceof Error ? (error.stack ?? error.message) : '?');
    }
  }

  private renew(): void {
    this.cluster = this.swarm.clone();
    this.terminals = new Map();
  }

  private next(): Given {
    const { random } = this;
    const node = random.pick(NODES);
    const dice = random.below(10);
    if (dice < 7) return { kind: 'line', node, text: randomLine(random) };
    if (dice < 9) return { kind: 'keys', node, text: randomKeys(random) };
    return { kind: 'request', node, text: JSON.stringify(serialize(randomRequest(random))) };
  }

  private request({ node, text }: Given): void {
    const parsed = JSON.parse(text) as { body: number[]; method: string; path: string };
    const headers = (parsed as unknown as { headers: Record<string, string> }).headers;
    const body = Uint8Array.from(parsed.body);
    const { method, path } = parsed;
    this.cluster.requestApi(node, { method, path, headers, body }, PATIENCE_US);
  }

  private type(given: Given): void {
    const { cluster } = this;
    const terminal = this.terminal(given.node);
    const enter = given.kind === 'line' ? '\r' : '';
    cluster.type(terminal, given.text + enter);
    if (this.answers(terminal, PATIENCE_US, given)) return;
    for (const way of QUIT_KEYS) {
      if (terminal.closed) return;
      cluster.type(terminal, way);
      if (this.answers(terminal, ANSWER_US, given)) return;
    }
    if (cluster.screen(given.node).power === 'off') return this.renew();
    const tail = JSON.stringify(terminal.text.slice(-300));
    throw new FuzzFailure(given, `the prompt did not come back; the terminal ends with ${tail}`);
  }

  /** Checks that a shell is reading input by having it compute a sum. */
  private answers(terminal: TypedTerminal, limitUs: number, given: Given): boolean {
    const { cluster } = this;
    this.asked++;
    const want = `@@${this.asked}@${this.asked + 1}@`;
    let windows = 0;
    let answered = false;
    let before = '';
    terminal.text = '';
    cluster.type(terminal, `\u0015echo @@${this.asked}@$((${this.asked}+1))@\r`);
    const done = () => {
      windows++;
      if (terminal.text !== '') {
        // Keep only the end of the output. A program may print endlessly, and searching all of it would take too
        // long.
        before = (before + terminal.text).slice(-KEPT_TEXT);
        terminal.text = '';
        answered ||= before.includes(want);
      }
      return answered || terminal.closed || windows > MAX_WINDOWS;
    };
    cluster.runUntil(done, limitUs);
    terminal.text = before;
    if (windows > MAX_WINDOWS) throw new FuzzFailure(given, `more than ${MAX_WINDOWS} windows`);
    return answered || terminal.closed;
  }

  private terminal(node: string): TypedTerminal {
    const open = this.terminals.get(node);
    if (open && !open.closed) return open;
    const opened = this.cluster.openTerminal(node);
    this.terminals.set(node, opened);
    this.cluster.runFor(100_000);
    return opened;
  }
}

function serialize(request: { body: Uint8Array }): object {
  return { ...request, body: [...request.body] };
}
