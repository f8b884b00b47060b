/** The environment of a stack's service (docker/cli: cli/compose/loader `resolveEnvironment`). */
import { valueOf } from '../env-file.ts';
import type { Dict } from './document.ts';
import { absolute, type Environment } from './load.ts';
import { layersOf, mergeVariables } from './merge.ts';
import { pairs, strings } from './values.ts';

/**
 * Applies env files first, then `environment`. An empty variable takes its value from the client's environment.
 * Each stack file is resolved on its own, so a later file's `env_file` overrides an earlier `environment`.
 */
export function environmentOf(
  service: Dict,
  folder: string,
  env: Environment,
  envFiles: ReadonlyMap<string, readonly string[]>,
): Record<string, string | null> {
  const resolved = layersOf(service).map((layer) => {
    const lines = strings(layer['env_file']).flatMap(
      (file) => envFiles.get(absolute(folder, file, env['HOME'] ?? '')) ?? [],
    );
    const given = Object.entries({ ...pairs(lines), ...pairs(layer['environment']) });
    return Object.fromEntries(
      given.map(([key, value]) => [key, value || (valueOf(env, key) ?? value)]),
    );
  });
  return resolved.reduce(mergeVariables);
}
