/**
 * Benchmark of a served cluster against a real `dockerd` on the same computer: the same requests to both,
 * sequentially and from 200 concurrent clients. Needs root and Docker; without them only our own results are
 * printed.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { startDockerHost } from '../real/docker-host.ts';
import { IS_QUICK, effort, type Measurement, type Row } from './row.ts';

const SERVE = fileURLToPath(new URL('../../src/bin/serve.ts', import.meta.url));
const PORT = 23790;
const CONTAINERS = effort(100, 3);
const LISTS = effort(100, 3);
const SERVICES = effort(50, 3);
const CLIENTS = effort(200, 3);
/**
 * The simulation speed of an additional, faster run. At speed 1, creating a container takes as long as it
 * does on a real host.
 */
const FAST = 20;

type Endpoint = { readonly socketPath: string } | { readonly host: string; readonly port: number };

/** An empty tar archive, which is enough to import as an image. */
const EMPTY_TAR = Buffer.alloc(1024);

class Engine {
  private readonly place: Endpoint;
  private readonly agent = new Agent({ keepAlive: true });

  constructor(place: Endpoint) {
    this.place = place;
  }

  ask(method: string, path: string, body?: object | Buffer, agent = this.agent): Promise<string> {
    const isBytes = Buffer.isBuffer(body);
    const data = isBytes ? body : Buffer.from(body === undefined ? '' : JSON.stringify(body));
    const type = isBytes ? 'application/x-tar' : 'application/json';
    const headers = { 'Content-Type': type, 'Content-Length': data.length };
    return new Promise((resolve, reject) => {
      const options = { ...this.place, agent, method, path: `/v1.41${path}`, headers };
      const sent = request(options, (answer) => {
        let text = '';
        answer.setEncoding('utf8').on('data', (part: string) => (text += part));
        answer.on('end', () => {
          if ((answer.statusCode ?? 500) < 400) resolve(text);
          else reject(new Error(`${method} ${path}: ${answer.statusCode} ${text.trim()}`));
        });
      });
      sent.on('error', reject).end(data);
    });
  }

  close(): void {
    this.agent.destroy();
  }
}

async function seconds(work: () => Promise<unknown>): Promise<number> {
  const started = performance.now();
  await work();
  return (performance.now() - started) / 1000;
}

async function oneByOne(count: number, work: (i: number) => Promise<unknown>): Promise<void> {
  for (let i = 0; i < count; i++) await work(i);
}

/** Runs each benchmark against an engine, and returns the seconds that each one took. */
async function measure(engine: Engine): Promise<Readonly<Record<string, number>>> {
  await engine.ask('POST', '/images/create?fromSrc=-&repo=tiny', EMPTY_TAR);
  await engine.ask('POST', '/swarm/init', {
    ListenAddr: '127.0.0.1:2377',
    AdvertiseAddr: '127.0.0.1',
  });
  const container = { Image: 'tiny', Cmd: ['true'], HostConfig: { NetworkMode: 'none' } };
  const service = (i: number) => ({
    Name: `s${i}`,
    TaskTemplate: { ContainerSpec: { Image: 'tiny' } },
    Mode: { Replicated: { Replicas: 0 } },
  });
  const together = async () => {
    // Each client has its own connection.
    const agents = Array.from({ length: CLIENTS }, () => new Agent({ keepAlive: true }));
    const paths = ['/containers/json?all=1', '/services', '/info'];
    await Promise.all(
      agents.map(async (agent) => {
        for (const path of paths) await engine.ask('GET', path, undefined, agent);
      }),
    );
    for (const agent of agents) agent.destroy();
  };
  return {
    [`${CONTAINERS} containers created`]: await seconds(() =>
      oneByOne(CONTAINERS, (i) => engine.ask('POST', `/containers/create?name=c${i}`, container)),
    ),
    [`${CONTAINERS} containers listed ${LISTS} times`]: await seconds(() =>
      oneByOne(LISTS, () => engine.ask('GET', '/containers/json?all=1')),
    ),
    [`${SERVICES} services created`]: await seconds(() =>
      oneByOne(SERVICES, (i) => engine.ask('POST', '/services/create', service(i))),
    ),
    [`${CLIENTS} clients at once, three requests each`]: await seconds(together),
  };
}

async function simulated(speed: number): Promise<Readonly<Record<string, number>>> {
  const words = [SERVE, '--nodes', '1', '--port', String(PORT), '--speed', String(speed)];
  const server = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  const engine = new Engine({ host: '127.0.0.1', port: PORT });
  try {
    for await (const line of createInterface({ input: server.stdout }))
      if (line.startsWith('node1:')) break;
    return await measure(engine);
  } finally {
    engine.close();
    server.kill('SIGTERM');
  }
}

async function real(): Promise<Readonly<Record<string, number>>> {
  if (IS_QUICK) throw new Error('skipped because of --quick');
  const folder = mkdtempSync(join(tmpdir(), 'drydock-bench-'));
  const host = await startDockerHost(folder, 'bench');
  const engine = new Engine({ socketPath: join(folder, 'docker.sock') });
  try {
    return await measure(engine);
  } finally {
    engine.close();
    await host.stop();
  }
}

export const measureServe: Measurement = async () => {
  const ours = await simulated(1);
  const quick = await simulated(FAST);
  const theirs = await real().catch((error: unknown) => {
    console.error(`no real engine to compare with: ${String(error)}`);
    return undefined;
  });
  return Object.entries(ours).map(([what, own]): Row => {
    const other = theirs?.[what];
    const figure = other === undefined ? '' : `, dockerd ${other.toFixed(2)} s`;
    const value = `${own.toFixed(2)} s, at speed ${FAST} ${quick[what]!.toFixed(2)} s${figure}`;
    return { what: `served: ${what}`, value, aim: 'ahead' };
  });
};
