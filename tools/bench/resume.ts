/**
 * Benchmark of coming back to a long run: seeking forward after a rewind, and resuming the saved run. Three nodes
 * answer five requests a second for two hours, with a crash, a kill and a delay every ten minutes.
 */
import { createHost, type HostOptions } from '../../src/host/create.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { effort, type Measurement, type Row } from './row.ts';

const MINUTE_US = 60 * SECOND_US;
const MINUTES = effort(120, 4);
const END_US = MINUTES * MINUTE_US;
/** The `chaos` commands of each ten minutes, one a minute. */
const FAULTS = ['crash node3', 'undo', 'kill web.1', 'delay node1 node2 100ms', 'undo'];

type Host = ReturnType<typeof createHost>;

async function withHost<T>(options: Partial<HostOptions>, use: (host: Host) => Promise<T>) {
  const scenario = { seed: 1, nodes: 3, managers: 1, hub: 'real' } as const;
  const host = createHost('inline', { ...scenario, paused: true, ...options });
  host.subscribe(() => undefined, ['engine', 'swarm', 'raft', 'events']);
  try {
    await host.start();
    return await use(host);
  } finally {
    await host.stop();
  }
}

async function play(host: Host): Promise<void> {
  const chaos = async (line: string) => {
    const { exitCode, text } = await host.chaos(line);
    if (exitCode !== 0) throw new Error(`chaos ${line}: ${text}`);
  };
  const command = 'docker service create -q --name web --replicas 3 -p 80:80 nginx';
  await host.exec({ node: 'node1', command });
  await chaos('traffic 80 5');
  for (let at = MINUTE_US; at <= END_US; at += MINUTE_US / 6) {
    await host.runTo(at);
    const fault = FAULTS[(at / MINUTE_US - 1) % 10];
    if (fault) await chaos(fault);
    // Snapshots are taken between calls to the host.
    await new Promise(setImmediate);
  }
}

async function cpuRow(what: string, aim: string, work: () => Promise<unknown>): Promise<Row> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return { what, value: `${((user + system) / 1e6).toFixed(2)} CPU s`, aim };
}

export const measureResume: Measurement = async () => {
  const rows: Row[] = [];
  const { run, hash } = await withHost({}, async (host) => {
    await play(host);
    const saved = { run: await host.saveRun(), hash: await host.traceHash() };
    const seek = async (what: string, aim: string, at: number) =>
      void rows.push(await cpuRow(what, aim, () => host.seek(at)));
    await seek('rewind a two-hour run to minute 15', '', END_US / 8);
    await seek('seek forward from there to the end', 'at most 3', END_US);
    if ((await host.traceHash()) !== saved.hash) throw new Error('the seek changed the run');
    await seek('rewind to minute 72', '', END_US * 0.6);
    await host.seek(END_US / 8);
    await seek('seek forward from minute 15 to minute 72', 'as the rewind', END_US * 0.6);
    return saved;
  });
  await withHost({ awaitsRun: true }, async (host) => {
    rows.push(await cpuRow('resume the saved run', '', () => host.loadRun(run)));
    if ((await host.traceHash()) !== hash) throw new Error('the resumed run differs');
  });
  return rows;
};
