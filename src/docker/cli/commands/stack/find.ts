/** The objects of a stack, found by their label (docker/cli: cli/command/stack/swarm). */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Config, NetworkResource, Secret, Service } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';

export const NAMESPACE = 'com.docker.stack.namespace';

export const stackFilter = (name: string): [string, string] => ['label', `${NAMESPACE}=${name}`];

export const stackServices = (name: string, filters: readonly [string, string][] = []) =>
  get<Service[]>('/services', {
    query: { filters: encodeFilters([...filters, stackFilter(name)]) },
  });
export const stackNetworks = (name: string) =>
  get<NetworkResource[]>('/networks', { query: { filters: encodeFilters([stackFilter(name)]) } });
export const stackSecrets = (name: string) =>
  get<Secret[]>('/secrets', { query: { filters: encodeFilters([stackFilter(name)]) } });
export const stackConfigs = (name: string) =>
  get<Config[]>('/configs', { query: { filters: encodeFilters([stackFilter(name)]) } });

/** A stack name must not be empty or only whitespace. */
// eslint-disable-next-line require-yield
export function* checkStackName(name: string): Sys<void> {
  if (name.trim() === '') throw new CliError(`invalid stack name: ${goQuote(name)}`);
}
