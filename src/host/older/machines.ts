/**
 * Simulator builds of saved runs. Every release keeps its own build as static files, so that a saved run
 * always shows the same output (docs/saved-runs.md).
 */

/** The simulator build for the oldest saved runs, which don't record the name of their build. */
export const FIRST = '752ef0b';

/** The name of the simulator build, injected at build time (vite.config.ts). */
declare const DRYDOCK_MACHINES: string | undefined;

/** The name used for development builds of the simulator, which have no permanent name. */
export const UNRELEASED = 'development';

/** Name of the simulator build bundled with this program. */
export const TODAYS = typeof DRYDOCK_MACHINES === 'undefined' ? UNRELEASED : DRYDOCK_MACHINES;

/** Name of the simulator build that a saved run needs; undefined if the text is not a saved run. */
export function machinesOf(run: string): string | undefined {
  try {
    const { version, machines = FIRST } = JSON.parse(run) as { version?: 1; machines?: string };
    if (version !== 1) return undefined;
    return machines === UNRELEASED ? TODAYS : machines;
  } catch {
    return undefined;
  }
}

/** Changes a saved run to use the current simulator build, on which it may produce different results. */
export function onTodaysMachines(run: string): string {
  return JSON.stringify({ ...(JSON.parse(run) as object), machines: TODAYS });
}

/** Error for a run that needs a simulator build that is unavailable here. */
export class NoMachines extends Error {
  constructor(readonly machines: string) {
    super(`simulator build ${machines} is not available`);
  }
}
