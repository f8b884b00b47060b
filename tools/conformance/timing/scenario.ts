/** Timing scenarios: each runs once per seed and returns named measurements. */
import type { Figures, World } from './world.ts';

/** The size of the swarm that a scenario starts with. */
export interface Base {
  readonly managers: number;
  readonly workers: number;
}

export interface Scenario {
  /** The names, or name prefixes, of the measurements that the scenario returns. */
  readonly gives: readonly string[];
  readonly base: Base;
  /** Number of seeds to run. Load tests and counts need fewer seeds than durations set by timers. */
  readonly seeds?: number;
  /**
   * Runs the scenario. It starts with the swarm that `base` describes, or with standalone hosts if `base` has
   * no managers.
   */
  run(world: World): Figures;
}

export const ONE_MANAGER: Base = { managers: 1, workers: 2 };
export const THREE_MANAGERS: Base = { managers: 3, workers: 0 };
export const FIVE_MANAGERS: Base = { managers: 5, workers: 0 };

/** Adds a prefix to the name of each measurement. */
export function named(prefix: string, figures: Figures): Figures {
  return Object.fromEntries(Object.entries(figures).map(([name, v]) => [`${prefix}.${name}`, v]));
}
