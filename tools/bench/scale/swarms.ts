/** The CPU time and memory of whole swarms, by size. */
import { MAX_NODES } from '../../../src/api/index.ts';
import { effort, spread, type Measurement, type Row } from '../row.ts';
import { PHASES, runSwarm, type Phase, type SwarmRun } from './swarm-run.ts';

const ROUNDS = effort(3);
const measured = new Map<number, readonly SwarmRun[]>();

/** Runs of a swarm of this size. Parts of the benchmark that need the same size share them. */
export async function runsOf(size: number, rounds = ROUNDS): Promise<readonly SwarmRun[]> {
  const nodes = effort(size, 4);
  const runs = [...(measured.get(nodes) ?? [])];
  while (runs.length < rounds) runs.push(await runSwarm(nodes));
  measured.set(nodes, runs);
  return runs;
}

function row(what: string, values: readonly number[], unit: string, aim = ''): Row {
  return { what, value: spread(values, unit), aim };
}

function phaseRows(name: string, runs: readonly SwarmRun[], memoryAim = ''): Row[] {
  return [
    ...PHASES.map((phase) =>
      row(
        `${name}: CPU time, ${phase}`,
        runs.map((run) => run[phase].cpu),
        ' s',
      ),
    ),
    row(
      `${name}: peak memory`,
      runs.map(({ heal }) => heal.megabytes),
      ' MB',
      memoryAim,
    ),
  ];
}

export const measureGrowth: Measurement = async () => {
  const small = await runsOf(100);
  const large = await runsOf(1000);
  const speed = ({ idle }: SwarmRun) => 60 / idle.cpu;
  const growth = (phases: readonly Phase[]) => {
    const total = (run: SwarmRun) => phases.reduce((sum, phase) => sum + run[phase].cpu, 0);
    return large.map((run, at) => total(run) / total(small[at]!));
  };
  return [
    ...phaseRows('100 nodes', small),
    ...phaseRows('1,000 nodes', large, 'under 2,000'),
    row('100 nodes: an idle minute, relative to real time', small.map(speed), '×', '40× or more'),
    row('1,000 nodes: an idle minute, relative to real time', large.map(speed), '×', '3× or more'),
    row(
      '1,000 nodes: peak memory until the end of that minute',
      large.map(({ idle }) => idle.megabytes),
      ' MB',
      'under 2,000',
    ),
    row('all phases: 1,000 nodes relative to 100', growth(PHASES), '×', '15× or less'),
    row('the same, without loading the code', growth(PHASES.slice(1)), '×'),
  ];
};

/** One run of 1,000 nodes. */
export const measureThousand: Measurement = async () => {
  const [{ form, deploy, idle, heal }] = (await runsOf(1000, 1)) as [SwarmRun];
  return [
    {
      what: '1,000 nodes: CPU time to form and deploy',
      value: `${(form.cpu + deploy.cpu).toFixed(0)} s`,
      aim: '',
      figure: 'thousand-deploy',
    },
    {
      what: '1,000 nodes: an idle minute, relative to real time',
      value: `${(60 / idle.cpu).toFixed(1)}×`,
      aim: '3× or more',
      figure: 'thousand-speed',
    },
    {
      what: '1,000 nodes: CPU time to heal after losing a tenth',
      value: `${heal.cpu.toFixed(0)} s`,
      aim: '',
      figure: 'thousand-heal',
    },
    {
      what: '1,000 nodes: peak memory',
      value: `${(heal.megabytes / 1000).toFixed(1)} GB`,
      aim: '1.2 GB or less',
      figure: 'thousand-memory',
    },
  ];
};

/** The largest swarm takes so long that it runs only once. */
export const measureLargest: Measurement = async () =>
  phaseRows('5,000 nodes', await runsOf(MAX_NODES, 1), 'under 8,000');
