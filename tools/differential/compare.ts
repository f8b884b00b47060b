/** Comparison of real and simulated runs, with repeats that tell a difference from a race. */
import { ASPECTS, type Aspect, type Run } from './play.ts';
import type { Scenario } from './scenario.ts';

export interface Players {
  real(scenario: Scenario): Promise<Run>;
  simulated(scenario: Scenario, seed: number): Promise<Run>;
}

export interface Difference {
  readonly step: number;
  readonly aspect: Aspect;
  readonly real: string;
  readonly simulated: string;
}

export interface Finding {
  /**
   * `different`: every real run has the same difference. `race`: a repeat matched Drydock. `unstable`: the
   * real runs match neither Drydock nor each other.
   */
  readonly verdict: 'different' | 'race' | 'unstable';
  /** The scenario up to the step that differs. */
  readonly scenario: Scenario;
  readonly difference: Difference;
  readonly realRuns: readonly Run[];
}

const SIMULATOR_SEEDS = 12;
const REPEATS = 2;

/** The first value of a real run that no simulated run with the same history has. */
export function firstDifference(real: Run, simulated: readonly Run[]): Difference | undefined {
  let matching = simulated;
  for (const [step, outcome] of real.entries()) {
    for (const aspect of ASPECTS) {
      const example = matching[0]![step]![aspect];
      matching = matching.filter((run) => run[step]![aspect] === outcome[aspect]);
      if (matching.length === 0) return { step, aspect, real: outcome[aspect], simulated: example };
    }
  }
  return undefined;
}

/** Plays a scenario once on real engines, and on Drydock until a seed matches. */
export async function compareOnce(players: Players, scenario: Scenario, seeds = SIMULATOR_SEEDS) {
  // Drydock goes first, because it quickly rejects a scenario that never settles.
  const simulated = [await players.simulated(scenario, 1)];
  const real = await players.real(scenario);
  while (simulated.length < seeds && firstDifference(real, simulated))
    simulated.push(await players.simulated(scenario, simulated.length + 1));
  return { real, simulated, difference: firstDifference(real, simulated) };
}

/** Returns undefined if the first real run matches Drydock. */
export async function compare(players: Players, whole: Scenario): Promise<Finding | undefined> {
  const { real, simulated, difference } = await compareOnce(players, whole);
  if (!difference) return undefined;
  const scenario = { ...whole, steps: whole.steps.slice(0, difference.step + 1) };
  const repeats = await Promise.all(Array.from({ length: REPEATS }, () => players.real(scenario)));
  const others = repeats.map((run) => firstDifference(run, simulated));
  const repeated = others.every(
    (other) => other?.step === difference.step && other.real === difference.real,
  );
  const verdict = repeated ? 'different' : others.includes(undefined) ? 'race' : 'unstable';
  return { verdict, scenario, difference, realRuns: [real, ...repeats] };
}
