/** One run of a whole swarm, driven through the HTTP interface of `drydock serve`, with the cost of each phase. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { effort } from '../row.ts';
import { bundle } from './bundle.ts';

export const PHASES = ['load', 'form', 'deploy', 'idle', 'requests', 'heal'] as const;
export type Phase = (typeof PHASES)[number];

/** For each phase, its CPU seconds and the server's peak resident memory up to its end. */
export type SwarmRun = Record<Phase, { readonly cpu: number; readonly megabytes: number }>;

const REQUESTS = effort(500, 3);

let bundled: Promise<string> | undefined;

/**
 * Forms a swarm, deploys three tasks per node, idles for a minute, sends requests and loses a tenth of the
 * nodes.
 */
export async function runSwarm(nodes: number): Promise<SwarmRun> {
  const flags = `--nodes ${nodes} --managers 3 --port 0 --speed 0 --date 2026-01-15`.split(' ');
  const server = fork(await (bundled ??= bundle('server')), flags, {
    execArgv: [],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const exited = new AbortController();
  server.on('exit', () => exited.abort(new Error('the server exited')));
  const reply = async <T>() => (await once(server, 'message', { signal: exited.signal }))[0] as T;
  const run: Partial<SwarmRun> = {};
  let before: number | undefined;
  const end = async (phase: Phase) => {
    server.send('usage');
    const { loading, cpu, megabytes } =
      await reply<Record<'loading' | 'cpu' | 'megabytes', number>>();
    run.load ??= { cpu: loading, megabytes };
    run[phase] = { cpu: cpu - (before ?? loading), megabytes };
    before = cpu;
  };
  try {
    const { node1: port } = await reply<{ node1: number }>();
    const converged = () =>
      post(port, 'wait', { for: `service web ${3 * nodes}/${3 * nodes}`, seconds: 600 });
    await end('form');
    await exec(port, `docker service create -d --name web --replicas ${3 * nodes} nginx:alpine`);
    await exec(port, 'docker service create -d --name front --replicas 3 -p 80:80 nginx:alpine');
    await converged();
    await post(port, 'wait', { for: 'service front 3/3' });
    await end('deploy');
    await post(port, 'wait', { seconds: 60 });
    await end('idle');
    await exec(
      port,
      `for i in $(seq ${REQUESTS}); do curl -fsS -o /dev/null 127.0.0.1 || exit; done`,
    );
    await end('requests');
    for (let node = nodes; node > nodes - Math.ceil(nodes / 10); node--)
      await post(port, 'chaos', { line: `crash node${node}` });
    await post(port, 'wait', { seconds: 40 });
    await converged();
    await end('heal');
    return run as SwarmRun;
  } finally {
    server.kill('SIGKILL');
  }
}

/** Sends a control request. `fetch` would give up after five minutes, which the largest swarm can exceed. */
async function post(port: number, route: string, body: object): Promise<string> {
  const url = `http://127.0.0.1:${port}/_drydock/${route}`;
  const sent = request(url, { method: 'POST', agent: false }).end(JSON.stringify(body));
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const answer = await text(response);
  if (response.statusCode! >= 300) throw new Error(`${route}: ${answer}`);
  return answer;
}

async function exec(port: number, command: string): Promise<void> {
  const answer = await post(port, 'exec', { command });
  const { exitCode, stderr } = JSON.parse(answer) as { exitCode: number; stderr: string };
  if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
}
