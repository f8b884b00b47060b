/** Replays a transcript on a real cluster, from the cluster's own thread. */
import { MessageChannel, Worker } from 'node:worker_threads';
import type { ExecResult } from '../conformance/driver.ts';
import type { Transcript } from '../conformance/run-transcript.ts';
import type { Machine } from '../../src/backend/cluster/machine.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import type { Ask } from './real-driver.ts';
import type { ReplayWork } from './replay-thread.ts';

/** The exit code that `timeout` uses. */
const TIMED_OUT = 124;

export async function replayOn(cluster: ManagedCluster, transcript: Transcript): Promise<object[]> {
  const asks = new MessageChannel();
  const done = new MessageChannel();
  const bell = new Int32Array(new SharedArrayBuffer(4));
  asks.port1.on('message', (ask: Ask) => {
    void answer(cluster, ask).then((value) => {
      asks.port1.postMessage(value);
      Atomics.store(bell, 0, 1);
      Atomics.notify(bell, 0);
    });
  });
  const work: ReplayWork = { transcript, asks: asks.port2, bell, done: done.port2 };
  const thread = new Worker(new URL('./replay-thread.ts', import.meta.url), {
    workerData: work,
    transferList: [asks.port2, done.port2],
  });
  return new Promise((resolve, reject) => {
    done.port1.once('message', resolve);
    thread.once('error', reject);
  });
}

/** Runs a program on one of the cluster's nodes until it exits or times out. */
export async function runIn(
  cluster: ManagedCluster,
  node: string,
  words: readonly string[],
  seconds: number,
  input = '',
): Promise<ExecResult> {
  const options = { input, timeoutMs: seconds * 1000 };
  const { code, stdout, stderr } = await machineOf(cluster, node).execute(words, options);
  return { stdout: stdout.toString(), stderr, exit: code < 0 ? TIMED_OUT : code };
}

function machineOf(cluster: ManagedCluster, node: string): Machine {
  const machine = cluster.machine(node);
  if (!machine) throw new Error(`no such node: ${node}`);
  return machine;
}

async function answer(cluster: ManagedCluster, ask: Ask): Promise<unknown> {
  if (ask.kind === 'exec') return runIn(cluster, ask.node, ask.words, ask.seconds, ask.stdin);
  const machine = machineOf(cluster, ask.node);
  if (ask.what === 'off') await machine.powerOff();
  else if (ask.what === 'on') await machine.boot();
  else if (ask.what === 'stop') await machine.stopEngine();
  else await machine.startEngine();
  return undefined;
}
