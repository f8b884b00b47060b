/** The date of a cluster's world, which depends on the Docker release that the cluster starts with. */
import type { ByRelease } from './release.ts';

/**
 * Whether the cluster has the image tags and Docker packages of August 22, 2026. The others keep those of
 * earlier Drydock releases, which users' labs and tests rely on.
 */
export const IS_CURRENT: ByRelease<boolean> = { '20.10': false, '29': true };

/** The Unix time at which the clocks start by default: 09:00 UTC on January 15 or August 22, 2026. */
export const START_US: ByRelease<number> = {
  '20.10': 1_768_467_600_000_000,
  '29': 1_787_389_200_000_000,
};
