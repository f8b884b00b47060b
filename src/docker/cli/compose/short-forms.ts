/**
 * Short syntax for ports and mounts, as typed for `docker compose run` (compose-go: ParsePortConfig,
 * ParseVolume).
 */
import { CliError } from '../errors.ts';
import { ValueError } from '../value-error.ts';
import { parsePortSpec } from './model/port-spec.ts';
import { parseVolumeSpec } from './model/volume-spec.ts';
import type { ServicePortConfig, ServiceVolumeConfig } from './project.ts';

function parsed<T>(parse: () => unknown): T {
  try {
    return parse() as T;
  } catch (error) {
    throw error instanceof ValueError ? new CliError(error.message) : error;
  }
}

export function portsOf(text: string): readonly ServicePortConfig[] {
  return parsed(() => parsePortSpec(text));
}

export function volumeOf(text: string): ServiceVolumeConfig {
  return parsed(() => parseVolumeSpec(text));
}
