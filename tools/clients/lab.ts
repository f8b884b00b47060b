/**
 * Runs a fixed swarm exercise (`LAB` below) with the real Docker 20.10 client against a served cluster, and with
 * our own client on a separate cluster. The transcripts are compared, ignoring IDs and times.
 */
import { spawn } from 'node:child_process';
import { setTimeout } from 'node:timers/promises';
import { createHost } from '../../src/host/create.ts';
import { compare } from '../conformance/compare/transcripts.mjs';
import { Driver } from '../conformance/driver.ts';
import { listen } from '../../src/bin/serve/listen.ts';

const PORT = 23750;
const NODES = 3;
/** Wall time between polls of the virtual clock. */
const POLL_MS = 20;
const MOUNT = '--mount source=/etc/hostname,target=/usr/share/nginx/html/index.html,type=bind,ro';

interface Step {
  readonly node: string;
  readonly cmd: string;
  /** Saves the trimmed stdout under this name. Later commands can insert it by writing `@NAME@`. */
  readonly save?: string;
  /** Seconds of virtual time to let pass before the command. */
  readonly after?: number;
  readonly compare?: string;
  readonly columns?: readonly string[];
}

const PS_COLUMNS = ['NAME', 'IMAGE', 'DESIRED STATE', 'CURRENT STATE', 'ERROR', 'PORTS'];

const LAB: readonly Step[] = [
  { node: 'node1', cmd: 'docker version --format {{.Client.APIVersion}}' },
  { node: 'node1', cmd: 'docker node ls' },
  { node: 'node1', cmd: 'docker swarm init --advertise-addr eth0' },
  { node: 'node1', cmd: 'docker swarm join-token -q worker', save: 'WT' },
  { node: 'node2', cmd: 'docker swarm join --token @WT@ 192.168.0.11:2377' },
  { node: 'node3', cmd: 'docker swarm join --token @WT@ 192.168.0.11:2377' },
  { node: 'node1', cmd: 'docker node ls', after: 2 },
  { node: 'node2', cmd: 'docker node ls' },
  {
    node: 'node1',
    cmd: `docker service create --detach=true --name nginx1 --publish 80:80 ${MOUNT} nginx:1.12`,
  },
  { node: 'node1', cmd: 'docker service ls', after: 20 },
  { node: 'node1', cmd: 'docker service ps nginx1', columns: PS_COLUMNS },
  { node: 'node1', cmd: 'docker service update --replicas=5 --detach=true nginx1' },
  { node: 'node1', cmd: 'docker service ps nginx1', after: 20, columns: PS_COLUMNS },
  { node: 'node1', cmd: 'docker service inspect --pretty nginx1' },
  { node: 'node1', cmd: 'docker service logs nginx1', compare: 'loose' },
  { node: 'node1', cmd: 'docker service update --image nginx:1.13 --detach=true nginx1' },
  { node: 'node1', cmd: 'docker service ps nginx1', after: 60, columns: PS_COLUMNS },
  {
    node: 'node1',
    cmd: `docker service create --detach=true --name nginx2 --replicas=5 --publish 81:80 ${MOUNT} nginx:1.12`,
  },
  { node: 'node1', cmd: 'docker service ls', after: 30 },
  { node: 'node3', cmd: 'docker swarm leave' },
  { node: 'node1', cmd: 'docker node ls', after: 40 },
  { node: 'node1', cmd: 'docker service ls', columns: ['ID', 'NAME', 'MODE', 'IMAGE', 'PORTS'] },
  { node: 'node3', cmd: 'docker node ls' },
  { node: 'node1', cmd: 'docker service create --replicas 2 -d --name web alpine sleep 1000' },
  { node: 'node1', cmd: 'docker service scale -d web=1', after: 10 },
  { node: 'node1', cmd: 'docker service rm nginx1 nginx2 web nosuch' },
  { node: 'node1', cmd: 'docker images', after: 15 },
  { node: 'node1', cmd: 'docker info --format {{.Swarm.Managers}}' },
  { node: 'node1', cmd: 'docker swarm leave' },
  { node: 'node1', cmd: 'docker swarm leave --force' },
];

interface Result {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** Runs the steps with one client and returns a transcript. */
async function type(
  run: (node: string, command: string) => Result | Promise<Result>,
  pass: (seconds: number) => void | Promise<void>,
): Promise<{ name: string; steps: object[] }> {
  const saved = new Map<string, string>();
  const steps: object[] = [];
  for (const step of LAB) {
    if (step.after !== undefined) await pass(step.after);
    const filled = step.cmd.replace(/@(\w+)@/g, (_, name: string) => saved.get(name) ?? '');
    const result = await run(step.node, filled);
    if (step.save !== undefined) saved.set(step.save, result.stdout.trim());
    steps.push({ ...step, ...result });
  }
  return { name: 'clients', steps };
}

function realClient(client: string, node: string, command: string): Promise<Result> {
  const port = PORT + Number(node.slice(4)) - 1;
  // No argument contains a space, so none needs quoting.
  const [, ...words] = command.split(' ');
  return new Promise((resolve) => {
    const env = {
      PATH: process.env['PATH'],
      HOME: '/nonexistent',
      DOCKER_HOST: `tcp://127.0.0.1:${port}`,
    };
    const child = spawn(client, words, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (data: Buffer) => (stdout += data.toString()));
    child.stderr.on('data', (data: Buffer) => (stderr += data.toString()));
    child.on('close', (code) => resolve({ stdout, stderr, exit: code ?? 255 }));
  });
}

async function typedByReal(client: string): Promise<{ name: string; steps: object[] }> {
  const host = createHost('inline', {
    seed: 1,
    nodes: NODES,
    hub: 'stand-in',
    speed: 1,
    engineVersion: '20.10.24+dfsg1',
  });
  let now = 0;
  host.subscribe((update) => {
    now = update.clock.now;
  });
  await host.start();
  const servers = await Promise.all(
    Array.from({ length: NODES }, (_, i) => listen(host, `node${i + 1}`, PORT + i)),
  );
  const pass = async (seconds: number) => {
    const until = now + seconds * 1_000_000;
    host.setSpeed(50);
    while (now < until) await setTimeout(POLL_MS);
    host.setSpeed(1);
  };
  try {
    return await type((node, command) => realClient(client, node, command), pass);
  } finally {
    for (const server of servers) server.close();
    await host.stop();
  }
}

function typedByOurs(): Promise<{ name: string; steps: object[] }> {
  const driver = new Driver(NODES);
  return type(
    (node, command) => driver.exec(node, command),
    (seconds) => driver.runSeconds(seconds),
  );
}

/**
 * Runs the lab with both clients, and counts the commands whose output matches and those whose output
 * differs.
 */
export async function compareLab(
  client: string,
): Promise<{ readonly passed: number; readonly failed: number }> {
  const ours = await typedByOurs();
  return compare(await typedByReal(client), ours);
}
