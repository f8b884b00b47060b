/**
 * `npm run test:conformance -- timing FILE`: repeats a real swarm's measurements on simulated clusters and
 * prints both side by side. Measurements that the simulator cannot make are listed as skipped and not
 * counted.
 */
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { FAULT_SCENARIOS } from './timing/fault-scenarios.ts';
import { GOSSIP_SCENARIOS } from './timing/gossip-scenarios.ts';
import { checker, median, TIMER_SEEDS, type Measurement } from './timing/checker.ts';
import { QUORUM_SCENARIOS } from './timing/quorum-scenarios.ts';
import type { Base, Scenario } from './timing/scenario.ts';
import { SERVICE_SCENARIOS } from './timing/service-scenarios.ts';
import { World, type Figures } from './timing/world.ts';

const SCENARIOS = [
  ...SERVICE_SCENARIOS,
  ...FAULT_SCENARIOS,
  ...QUORUM_SCENARIOS,
  ...GOSSIP_SCENARIOS,
];

function isTimingFile(value: unknown): value is { readonly measurements: readonly Measurement[] } {
  const list = (value as { measurements?: unknown } | null)?.measurements;
  return Array.isArray(list) && list.every((m: Partial<Measurement>) => m.kind !== undefined);
}

/** The reason that a measurement is skipped. */
function reasonFor(name: string): string {
  if (name.includes('.stage.') || name.includes('.stop_sequence.')) {
    return 'read from debug logs, which the simulator does not write';
  }
  return 'no scenario measures it';
}

/** A cache of the swarms that timing scenarios start from. Each is formed once per seed, then cloned. */
class Bases {
  private readonly seed: number;
  private readonly formed = new Map<string, World>();

  constructor(seed: number) {
    this.seed = seed;
  }

  begin({ managers, workers }: Base): World {
    const key = `${managers}+${workers}`;
    let world = this.formed.get(key);
    if (!world) {
      world =
        managers === 0
          ? World.machines(this.seed, workers, 1)
          : World.form(this.seed, managers, workers);
      this.formed.set(key, world);
    }
    return world.clone();
  }
}

function wanted(scenario: Scenario, names: readonly string[]): readonly string[] {
  return names.filter((name) => scenario.gives.some((prefix) => name.startsWith(prefix)));
}

/** Runs the timing scenarios with every seed, and returns the measured values by measurement name. */
function measure(
  measurements: readonly Measurement[],
  scenarios: readonly Scenario[],
  print: (line: string) => void,
): Map<string, number[]> {
  const names = measurements.map((m) => m.name);
  const values = new Map<string, number[]>();
  const chosen = scenarios.filter((scenario) => wanted(scenario, names).length > 0);
  const broken = new Set<string>();
  for (let seed = 1; seed <= TIMER_SEEDS; seed++) {
    const bases = new Bases(seed);
    for (const scenario of chosen) {
      if (seed > (scenario.seeds ?? TIMER_SEEDS)) continue;
      let figures: Figures = {};
      try {
        figures = scenario.run(bases.begin(scenario.base));
      } catch (error) {
        const text = error instanceof Error ? error.message : String(error);
        const what = `${scenario.gives[0]}: ${text}`;
        if (!broken.has(what)) print(`seed ${seed}, ${what}`);
        broken.add(what);
      }
      for (const [name, value] of Object.entries(figures)) {
        const list = values.get(name) ?? [];
        list.push(value);
        values.set(name, list);
      }
    }
  }
  return values;
}

const number = (value: number) => value.toFixed(2).padStart(7);

export const runTimingFile: OracleRunner = (_file, content, options) => {
  if (!isTimingFile(content)) return undefined;
  const { only, pick, print } = options;
  const scenarios = pick(SCENARIOS);
  const given = (name: string) => scenarios.some((each) => wanted(each, [name]).length > 0);
  const measurements = content.measurements.filter(
    ({ name }) =>
      (only.length === 0 || only.some((prefix) => name.startsWith(prefix))) &&
      (scenarios.length === SCENARIOS.length || given(name)),
  );
  const values = measure(measurements, scenarios, print);
  let passed = 0;
  const failures: string[] = [];
  const skipped: string[] = [];
  print(
    '       measurement                                       kind   measured min, median, max    simulated min, median, max',
  );
  for (const measured of measurements) {
    const { name, kind, min, max, unit } = measured;
    const list = values.get(name) ?? [];
    if (list.length === 0 && !given(name)) {
      skipped.push(`${name}: ${reasonFor(name)}`);
      continue;
    }
    const real = [min, measured.median, max].map(number).join('');
    const ours = [Math.min(...list), median(list), Math.max(...list)].map(number).join('');
    const verdict = checker(measured, list);
    const ok = list.length > 0 && verdict.ok;
    if (ok) passed++;
    else failures.push(name);
    const band = ok ? '' : `  (expected ${verdict.low.toFixed(2)} to ${verdict.high.toFixed(2)})`;
    const seen = list.length === 0 ? '  never happened' : `${ours} n=${list.length}`;
    print(
      `${ok ? 'ok    ' : 'FAILED'} ${name.padEnd(50)}${kind.padEnd(6)}${real}   ${seen} ${unit}${band}`,
    );
  }
  for (const line of skipped) print(`skipped ${line}`);
  return { passed, failures };
};
