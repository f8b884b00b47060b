/** The time to rewind within an hour's run of seven nodes, and the memory of that run over a virtual day. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { createHost } from '../../../src/host/create.ts';
import { SECOND_US } from '../../../src/lib/base/index.ts';
import { effort, spread, type Measurement, type Row } from '../row.ts';

const MINUTE_US = 60 * SECOND_US;
const MINUTES = effort(60, 2);
const SEEKS = effort(24, 2);
const HOURS = effort(24, 2);

type Host = ReturnType<typeof createHost>;

async function withHost<T>(use: (host: Host) => Promise<T>): Promise<T> {
  const host = createHost('inline', { seed: 1, nodes: 7, managers: 3, hub: 'real', paused: true });
  host.subscribe(() => undefined, ['engine', 'swarm', 'raft', 'events']);
  try {
    await host.start();
    return await use(host);
  } finally {
    await host.stop();
  }
}

async function exec(host: Host, command: string): Promise<void> {
  const { exitCode, stderr } = await host.exec({ node: 'node1', command });
  if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
}

/** Runs for an hour. Every `period` minutes, if set, it updates a service, sends a request and crashes a node. */
async function playHour(host: Host, period?: number): Promise<void> {
  const { now } = await host.clock();
  for (let minute = 0; minute < MINUTES; minute++) {
    const step = period && minute % period;
    if (step === 0) await exec(host, 'curl -fsS 127.0.0.1 && docker service update -d --force web');
    if (step === 6) await host.chaos('crash node7');
    if (step === 8) await host.chaos('undo');
    await host.runTo(now + (minute + 1) * MINUTE_US);
    // Yield to the event loop, because snapshots for rewinding are taken between calls to the host.
    await new Promise(setImmediate);
  }
}

const deploy = (host: Host) =>
  exec(host, 'docker service create -q --name web --replicas 21 -p 80:80 nginx:alpine');

/** Seeks backward through the run in equal steps. */
async function seekRow(host: Host, what: string): Promise<Row> {
  const { now } = await host.clock();
  const times: number[] = [];
  for (let step = SEEKS; step > 0; step--) {
    const before = performance.now();
    await host.seek(Math.floor((now * (step - 0.5)) / SEEKS));
    times.push(performance.now() - before);
  }
  return { what, value: spread(times, ' ms'), aim: 'all under 1,000' };
}

export const measureRewind: Measurement = async () => {
  const [run, live] = await withHost(async (host) => {
    await deploy(host);
    await playHour(host, 10);
    return [
      await host.saveRun(),
      await seekRow(host, "rewind in an hour's run of 7 nodes"),
    ] as const;
  });
  const loaded = await withHost(async (host) => {
    await host.loadRun(run);
    return seekRow(host, 'the same, after opening the saved run');
  });
  return [{ ...live, figure: 'rewind' }, loaded];
};

/** Measures the heap size over a virtual day. The first hour is busy, and `nextHour` plays each later hour. */
const dayRow = (what: string, nextHour: (host: Host) => Promise<void>) =>
  withHost(async (host): Promise<Row> => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const megabytes: number[] = [];
    await deploy(host);
    for (let hour = 0; hour < HOURS; hour++) {
      await (hour === 0 ? playHour(host, 10) : nextHour(host));
      collect();
      const { heapUsed, arrayBuffers } = process.memoryUsage();
      megabytes.push((heapUsed + arrayBuffers) / 1e6);
      console.error(`hour ${hour + 1}: ${megabytes[hour]!.toFixed(1)} MB`);
    }
    // Bounded histories, such as snapshots, fill up during the first hours.
    return { what, value: spread(megabytes.slice(Math.floor(HOURS / 4)), ' MB'), aim: 'flat' };
  });

export const measureDay: Measurement = async () => [
  await dayRow('heap of 7 idle nodes with snapshots, hours 7 to 24', (host) => playHour(host)),
  // Expect the heap to grow here: as in a real swarm, the Raft log isn't compacted until it has 10,000 entries.
  await dayRow('the same, with an update and a crash every hour', (host) => playHour(host, 60)),
];
