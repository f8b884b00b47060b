/**
 * `node tools/real/echo.ts`: how long one student's keystrokes take to echo while another works through the
 * copy-on-write lab with the Layers view open.
 */
import { cpus, loadavg } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { jsonRequest } from '../../src/api/index.ts';
import type { ClusterHost } from '../../src/host/index.ts';
import { decodeUtf8 } from '../../src/lib/base/index.ts';
import type { ImageConfig } from '../../src/model/host/image-archive.ts';
import { exitOnHelp } from '../usage.ts';
import { comeTo, typeAt } from './member.ts';
import { endBackend, startBackend } from './own-backend.ts';

exitOnHelp(`Usage:  node tools/real/echo.ts

Measure one student's keystroke echo while another does the copy-on-write lab
(requires root, and a built page)`);

const KEY_MS = 50;
const DOCKERFILE = String.raw`FROM alpine\nRUN head -c 50000000 /dev/zero > /large\nCMD ["sleep", "infinity"]`;
/** The lab's commands, each with the image that Layers shows afterward. */
const LAB = [
  [`printf '${DOCKERFILE}' >Dockerfile; docker build -t large .`, 'large'],
  ['docker run -d --name one large; docker run -d --name two large; docker ps -s', 'large'],
  [`docker exec one sh -c 'echo >> /large'; docker ps -s`, 'large'],
  [`docker exec two sh -c 'echo mine > /note'; docker commit two noted`, 'noted'],
] as const;

/** Makes the queries of the Layers view, and opens one file. */
async function work(host: ClusterHost): Promise<void> {
  const look = async (path: string) => {
    const { status, body } = await host.look('node1', jsonRequest('GET', path));
    if (status !== 200) throw new Error(`${path}: ${status} ${decodeUtf8(body)}`);
    return body;
  };
  for (const [line, image] of LAB) {
    await typeAt(host, 'node1', line);
    const { Id } = JSON.parse(decodeUtf8(await look(`/images/${image}/json`))) as { Id: string };
    const config = gunzipSync(await look(`/xray/images/${Id}`)).toString();
    const layers = (JSON.parse(config) as ImageConfig).rootfs.diff_ids;
    await Promise.all(layers.map((layer) => look(`/xray/images/${Id}?layer=${layer}`)));
    if (image !== 'noted') continue;
    const note = decodeUtf8(await look(`/xray/images/${Id}?layer=${layers.at(-1)}&path=/note`));
    if (note !== 'mine\n') throw new Error(`/note contains "${note}"`);
  }
}

/** Types into a shell until `job` ends. Returns each key's echo time in milliseconds, in ascending order. */
async function echoesDuring(host: ClusterHost, job: () => Promise<void>): Promise<number[]> {
  let echoed = () => {};
  const shell = host.openTerminal('node1', 1000, 24, { data: () => echoed(), closed: () => {} });
  await setTimeout(2000);
  let isOver = false;
  const done = job().finally(() => (isOver = true));
  done.catch(() => undefined);
  const times: number[] = [];
  for (;;) {
    if (isOver) break;
    const start = performance.now();
    await new Promise<void>((resolve) => {
      echoed = resolve;
      shell.write('x');
    });
    times.push(performance.now() - start);
    await setTimeout(KEY_MS);
  }
  await done;
  shell.close();
  return times.sort((a, b) => a - b);
}

function report(what: string, times: readonly number[]): void {
  const at = (part: number) => `${Math.round(times[Math.ceil(part * times.length) - 1]!)} ms`;
  console.log(
    `${what}: median ${at(0.5)}, 99% ${at(0.99)}, slowest ${at(1)} (${times.length} keys)`,
  );
}

const backend = await startBackend();
try {
  const [typist, worker] = await Promise.all([comeTo(backend.link, 1), comeTo(backend.link, 1)]);
  console.log(`${cpus().length} x ${cpus()[0]?.model}, load ${loadavg()[0]}`);
  report('alone', await echoesDuring(typist, () => setTimeout(5000)));
  report("during the other student's lab", await echoesDuring(typist, () => work(worker)));
  await Promise.all([typist.stop(), worker.stop()]);
} finally {
  await endBackend(backend);
}
