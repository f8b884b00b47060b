/**
 * Benchmarks of the search for a run that breaks a store (docs/reference/stores.md): its cost, and what it
 * finds.
 */
import { createHost } from '../../src/host/create.ts';
import { installWorkers } from '../../src/host/node/worker-threads.ts';
import { CURRENT_BUILD } from '../../src/host/older/builds.ts';
import { serializeRun } from '../../src/host/index.ts';
import { SEARCH_TRIALS, breakStore, checkStore } from '../../src/labs/search/index.ts';
import type { StorePromise, TrialCopy } from '../../src/labs/search/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { PORT, deployStore, runStore, searchOn } from '../../src/testing/stores/deploy.ts';
import { CONVERGENT, DURABLE, FLAWS, FRESH } from '../../src/testing/stores/flaws.ts';
import { effort, median, type Measurement, type Row } from './row.ts';

const FLAWED = {
  ...Object.fromEntries(Object.entries(FLAWS).map(([file, { breaks }]) => [file, breaks])),
  'restart-empty.go': DURABLE,
  'retry-twice.js': FRESH,
  'wall_clock.py': DURABLE,
  // The stores of the lab and the challenge.
  'early-answer.py': DURABLE,
  'two-primaries.py': DURABLE,
  'local-read.py': FRESH,
  'no-retry.js': CONVERGENT,
};
const CORRECT = {
  'majority.py': FRESH,
  'last-writer.js': CONVERGENT,
  'quorum.go': FRESH,
  'raft.go': FRESH,
  'lamport.js': CONVERGENT,
  'paxos.py': FRESH,
};

const goalOf = (promise: StorePromise) => ({ port: PORT, promise, trials: [] });

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / SECOND_US;
}

/** The lab's first store, as the page searches it: in a worker, in turns with the running cluster. */
const measureSearch: Measurement = async () => {
  const cluster = deployStore('early-answer.py');
  installWorkers();
  const host = createHost('pool', { ...cluster.save().scenario, workers: 1 });
  await host.start();
  await host.loadRun(serializeRun({ ...cluster.save(), machines: CURRENT_BUILD }));
  host.resume();
  const costs: number[] = [];
  const open = async (): Promise<TrialCopy> => {
    const copy = await host.background();
    const step: TrialCopy['step'] = (order) => {
      const before = cpuSeconds();
      return copy.step(order).finally(() => costs.push(cpuSeconds() - before));
    };
    return { ...copy, step };
  };
  const waits: number[] = [];
  let isSearching = true;
  const typing = (async () => {
    while (isSearching) {
      const sentAt = performance.now();
      await host.exec({ node: 'node1', command: 'true' });
      waits.push(performance.now() - sentAt);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  })();
  const start = performance.now();
  const options = { ...searchOn(cluster), open };
  const result = await breakStore(goalOf(DURABLE), options);
  const seconds = (performance.now() - start) / 1000;
  isSearching = false;
  await typing;
  if (result.kind !== 'failed') throw new Error(`the search ended with ${result.kind}`);
  // The promise that this store keeps longest gives whole trials, and no shrinking.
  costs.length = 0;
  await breakStore(goalOf(CONVERGENT), { ...options, trialCount: effort(20, 2) });
  await host.stop();
  const mean = costs.slice(1).reduce((sum, cost) => sum + cost, 0) / (costs.length - 1);
  return [
    {
      what: `a trial, mean of ${costs.length - 1}`,
      value: `${mean.toFixed(2)} CPU s`,
      aim: 'at most 0.5',
    },
    {
      what: 'finding and shrinking a lost write',
      value: `${seconds.toFixed(1)} s`,
      aim: 'at most 30 s',
    },
    {
      what: 'the wait of a command meanwhile',
      value: `${Math.round(median(waits))} ms, at most ${Math.round(Math.max(...waits))} ms`,
      aim: 'at most 500 ms',
    },
  ];
};

async function findFlaw(file: string, promise: StorePromise): Promise<Row> {
  const seeds = effort(5);
  const { needsContainers, mayHang } = FLAWS[file] ?? {};
  const deploy = needsContainers ? runStore : deployStore;
  const kinds = ['lost', 'disagree', 'outdated', ...(mayHang ? ['not-recovered'] : [])];
  const numbers: number[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    const options = { ...searchOn(deploy(file, seed)), trialCount: effort(SEARCH_TRIALS) };
    const result = await checkStore(goalOf(promise), options);
    if (result.kind === 'failed' && kinds.includes(result.violation.kind))
      numbers.push(result.number);
  }
  const value = `${numbers.length} of ${seeds} cluster seeds, in trials ${numbers.join(', ')}`;
  return { what: `finding the flaw of ${file}`, value, aim: '' };
}

async function passTrials(file: string, promise: StorePromise): Promise<Row> {
  const options = { ...searchOn(deployStore(file)), trialCount: effort(200) };
  const result = await breakStore(goalOf(promise), options);
  const value = result.kind === 'no-failure' ? `no failure in ${result.count}` : result.kind;
  return { what: `trials of ${file}`, value, aim: 'no failure in 200' };
}

const partsOf = (stores: Record<string, StorePromise>, measure: typeof findFlaw) =>
  Object.entries(stores).map(([file, promise]): [string, Measurement] => [
    file,
    async () => [await measure(file, promise)],
  ]);

export const SEARCH_PARTS: Record<string, Measurement> = {
  speed: measureSearch,
  ...Object.fromEntries([...partsOf(FLAWED, findFlaw), ...partsOf(CORRECT, passTrials)]),
};
