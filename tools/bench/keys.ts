/** Benchmark of keystroke and ^C latency while the cluster is busy. */
import { createHost } from '../../src/host/create.ts';
import { effort, median, type Row } from './row.ts';

const CONTAINERS = effort(50, 2);
const MACHINES = effort(50, 3);
const KEYS = effort(40, 3);
const KEY_EVERY_MS = 25;

type Host = ReturnType<typeof createHost>;

/** A user typing on node1. */
class Typist {
  private shown = '';
  private heard: (() => void) | undefined;
  private readonly terminal;

  constructor(host: Host) {
    const data = (text: string) => {
      this.shown += text;
      this.heard?.();
    };
    this.terminal = host.openTerminal('node1', 80, 24, { data, closed: () => undefined });
  }

  async until(text: string): Promise<void> {
    while (!this.shown.includes(text)) await new Promise<void>((resolve) => (this.heard = resolve));
  }

  /**
   * Presses a key and returns the milliseconds until the response. Time counts from when the keypress was
   * scheduled, since a busy thread may send it late.
   */
  async press(key: string, answer: string): Promise<number> {
    const due = performance.now() + KEY_EVERY_MS;
    await new Promise((resolve) => setTimeout(resolve, KEY_EVERY_MS));
    this.shown = '';
    this.terminal.write(key);
    await this.until(answer);
    return performance.now() - due;
  }

  /**
   * Measures the median and maximum time until a typed character is echoed, and the time until the prompt
   * returns after ^C.
   */
  async waits(): Promise<string> {
    const letters: number[] = [];
    for (let i = 0; i < KEYS; i++) letters.push(await this.press('x', 'x'));
    await this.press('\x15yes\r', 'y\r\ny\r\n');
    const end = await this.press('\x03', '# ');
    const middle = median(letters);
    const longest = Math.max(...letters);
    return `${middle.toFixed(0)} ms, at most ${longest.toFixed(0)}; ^C ${end.toFixed(0)} ms`;
  }
}

async function run(host: Host, node: string, command: string): Promise<string> {
  const { exitCode, stdout, stderr } = await host.exec({ node, command });
  if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
  return stdout.trim();
}

async function withYes(): Promise<Row[]> {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', speed: 1 });
  await host.start();
  const typist = new Typist(host);
  await typist.until('# ');
  await run(host, 'node1', 'docker pull -q alpine');
  const idle = await typist.waits();
  const start = `docker run -d alpine yes > /dev/null &`;
  await run(host, 'node1', `for i in $(seq ${CONTAINERS}); do ${start} done; wait`);
  const busy = await typist.waits();
  await host.stop();
  const what = 'keystroke latency';
  return [
    { what: `${what}, idle`, value: idle, aim: '' },
    { what: `${what} while ${CONTAINERS} containers run yes`, value: busy, aim: 'under 100 ms' },
  ];
}

async function withJoining(): Promise<Row> {
  const host = createHost('inline', { seed: 1, nodes: MACHINES, hub: 'real', speed: 1 });
  await host.start();
  const typist = new Typist(host);
  await typist.until('# ');
  await run(host, 'node1', 'docker swarm init --advertise-addr eth0');
  const token = await run(host, 'node1', 'docker swarm join-token -q worker');
  const join = `docker swarm join --token ${token} node1:2377`;
  const others = Array.from({ length: MACHINES - 1 }, (_, at) => `node${at + 2}`);
  const joining = Promise.all(others.map((node) => run(host, node, join)));
  const value = await typist.waits();
  await joining;
  const members = await run(host, 'node1', 'docker node ls -q | wc -l');
  if (Number(members) !== MACHINES) throw new Error(`only ${members} nodes joined the swarm`);
  await host.stop();
  const what = `keystroke latency while ${MACHINES} nodes join a swarm`;
  return { what, value, aim: 'under 100 ms' };
}

export const keyRows = async (): Promise<Row[]> => [...(await withYes()), await withJoining()];
