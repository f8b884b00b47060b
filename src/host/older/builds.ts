/**
 * Simulator builds of saved runs. Every release keeps its own build as static files, so that a saved run
 * always shows the same output (docs/reference/controls.md).
 */

/** The simulator build for the oldest saved runs, which don't record the name of their build. */
export const FIRST = '752ef0b';

/** The builds before 1.5.0, which are never asked for topics and always report their default ones. */
export const WITH_FIXED_TOPICS: readonly (string | undefined)[] = [
  FIRST,
  '9da35908783a',
  '122a6610225a',
  '7f6ec572b2dc',
  '070b0008220a',
  'b489cfdf57cf',
  '508941cb0d3d',
  '42681f588cac',
];

/** The name of the simulator build, injected at build time (vite.config.ts). */
declare const DRYDOCK_SIMULATOR_BUILD: string | undefined;

/** The name used for development builds of the simulator, which have no permanent name. */
export const UNRELEASED = 'development';

/** Name of the simulator build bundled with this program. */
export const CURRENT_BUILD =
  typeof DRYDOCK_SIMULATOR_BUILD === 'undefined' ? UNRELEASED : DRYDOCK_SIMULATOR_BUILD;

/** Name of the simulator build that a saved run needs; undefined if the text is not a saved run. */
export function buildOf(run: string): string | undefined {
  try {
    const { version, machines: build = FIRST } = JSON.parse(run) as {
      version?: 1;
      machines?: string;
    };
    if (version !== 1) return undefined;
    return build === UNRELEASED ? CURRENT_BUILD : build;
  } catch {
    return undefined;
  }
}

/** Changes a saved run to use the current simulator build, on which it may produce different results. */
export function onCurrentBuild(run: string): string {
  return JSON.stringify({ ...(JSON.parse(run) as object), machines: CURRENT_BUILD });
}

/** Error for a run that needs a simulator build that is unavailable here. */
export class MissingBuild extends Error {
  readonly build: string;

  constructor(build: string) {
    super(`simulator build ${build} is not available`);
    this.build = build;
  }
}
