/**
 * Removes fields that a client of an older API version can't have meant to set, because its version doesn't
 * have them (moby `api/server/router/swarm/helpers.go: adjustForAPIVersion`).
 */
import { wordTable } from '../../../lib/base/index.ts';
import type { ApiCall, ServiceSpec } from '../../../api/index.ts';

/** Service spec fields, grouped by the API version that introduced them. `*` matches every item of a list. */
const FIELDS: Readonly<Record<string, readonly string[]>> = wordTable({
  '1.40': [
    'TaskTemplate.ContainerSpec.Sysctls',
    'TaskTemplate.ContainerSpec.Privileges.CredentialSpec.Config',
    'TaskTemplate.ContainerSpec.Configs.*.Runtime',
    'TaskTemplate.Placement.MaxReplicas',
  ],
  '1.41': [
    'TaskTemplate.ContainerSpec.CapabilityAdd',
    'TaskTemplate.ContainerSpec.CapabilityDrop',
    'TaskTemplate.ContainerSpec.Ulimits',
    'TaskTemplate.Resources.Limits.Pids',
    'Mode.ReplicatedJob',
    'Mode.GlobalJob',
  ],
  '1.44': [
    'TaskTemplate.ContainerSpec.Privileges.Seccomp',
    'TaskTemplate.ContainerSpec.Privileges.AppArmor',
    'TaskTemplate.ContainerSpec.Privileges.NoNewPrivileges',
    'TaskTemplate.ContainerSpec.Healthcheck.StartInterval',
  ],
  '1.46': [
    'TaskTemplate.ContainerSpec.Mounts.*.TmpfsOptions.Options',
    'TaskTemplate.ContainerSpec.OomScoreAdj',
  ],
  '1.52': ['TaskTemplate.Resources.SwapBytes', 'TaskTemplate.Resources.MemorySwappiness'],
});

export function specFor(call: ApiCall, sent: ServiceSpec): ServiceSpec {
  let spec: unknown = sent;
  for (const [version, paths] of Object.entries(FIELDS))
    if (!call.speaks(version)) for (const path of paths) spec = without(spec, path.split('.'));
  return spec as ServiceSpec;
}

/** Returns `value` without the field at the given path. Only the objects along that path are copied. */
function without(value: unknown, [name, ...rest]: readonly string[]): unknown {
  if (typeof value !== 'object' || value === null || name === undefined) return value;
  if (name === '*') return (value as readonly unknown[]).map((item) => without(item, rest));
  if (!Object.hasOwn(value, name)) return value;
  const { [name]: inner, ...others } = value as Record<string, unknown>;
  return rest.length === 0 ? others : { ...value, [name]: without(inner, rest) };
}
