/** `--credential-spec`, which only Windows nodes use (docker/cli: setConfigs, updateCredSpecConfig). */
import type { Config, ServiceSpec } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { encodeFilters, get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';

export function* applyCredentialSpec(spec: ServiceSpec, flags: FlagSet): Sys<void> {
  if (!flags.changed('credential-spec')) return;
  const container = (spec.TaskTemplate.ContainerSpec ??= {});
  const [, kind, value = ''] = /^(\w+):\/\/(.*)$/s.exec(flags.text('credential-spec')) ?? [];
  const others = (container.Configs ?? []).filter(({ Runtime }) => !Runtime);
  if (kind === undefined) {
    if (container.Privileges) container.Privileges['CredentialSpec'] = null;
  } else {
    const id = kind === 'config' && value !== '' ? yield* configId(value) : undefined;
    if (id !== undefined) others.push({ Runtime: {}, ConfigID: id, ConfigName: value });
    container.Privileges = {
      SELinuxContext: null,
      ...container.Privileges,
      CredentialSpec: {
        Config: id ?? '',
        File: kind === 'file' ? value : '',
        Registry: kind === 'registry' ? value : '',
      },
    };
  }
  if (others.length > 0) container.Configs = others;
  else delete container.Configs;
}

function* configId(name: string): Sys<string> {
  const known = yield* get<Config[]>('/configs', {
    query: { filters: encodeFilters([['name', name]]) },
  });
  const found = known.find(({ Spec }) => Spec.Name === name);
  if (!found) throw new CliError(`config not found: ${name}`);
  return found.ID;
}
