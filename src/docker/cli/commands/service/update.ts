/** `docker service update`, and the code that it shares with `service rollback` and `service scale`. */
import type { Service, ServiceSpec } from '../../../../api/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { get, post, type Query } from '../../client.ts';
import { refused } from '../../errors.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { err, line } from '../../invocation.ts';
import { applyValues } from './apply.ts';
import { applyCredentialSpec } from './credential-spec.ts';
import { UPDATE_FLAGS } from './flags.ts';
import { registryAuth } from '../../registry-auth.ts';
import { resolveImage } from './image.ts';
import { applyLists } from './lists.ts';
import { orderSpec } from './order.ts';
import { waitOnService } from './progress.ts';
import { applyFiles, applyNetworks } from './references.ts';

export function* inspectService(name: string, insertDefaults = false): Sys<Service> {
  return yield* get<Service>(`/services/${name}`, {
    query: { insertDefaults },
    missing: ['service', name],
  });
}

/** Sends a service's updated spec to the engine, and prints any warnings to stderr. */
export function* sendSpec(
  service: Service,
  spec: ServiceSpec,
  query: Query,
  headers: Readonly<Record<string, string>> = {},
): Sys<void> {
  const answer = yield* post<{ Warnings: string[] | null }>(`/services/${service.ID}/update`, {
    query: { ...query, version: service.Version.Index },
    body: orderSpec(spec),
    headers,
  });
  for (const warning of answer?.Warnings ?? []) yield* err(`${warning}\n`);
}

export const serviceUpdate: Command = {
  kind: 'command',
  name: 'update',
  usage: '[OPTIONS] SERVICE',
  summary: 'Update a service',
  flags: UPDATE_FLAGS,
  args: exactly(1),
  completes: ['service', 'none'],
  *run({ flags, name, env }) {
    const service = yield* inspectService(name);
    const { Spec: spec } = service;
    if (flags.bool('rollback')) {
      const others = flags.flags.filter(
        (flag) => flags.changed(flag.name) && !['rollback', 'detach', 'quiet'].includes(flag.name),
      );
      if (others.length > 0) throw yield* refused({ rule: 'rollback-with-flags' });
      yield* sendSpec(service, spec, { rollback: 'previous', registryAuthFrom: 'spec' });
    } else {
      if (flags.changed('replicas')) {
        if (!spec.Mode.Replicated)
          throw yield* refused({
            rule: 'not-replicated',
            setting: 'replicas',
            modes: 'replicated',
          });
        spec.Mode.Replicated.Replicas = flags.number('replicas');
      }
      // The real client accepts --max-concurrent on an update but ignores it.
      const auth = flags.bool('with-registry-auth')
        ? yield* registryAuth(env, flags.text('image') || spec.TaskTemplate.ContainerSpec?.Image)
        : undefined;
      applyValues(spec, flags);
      yield* applyLists(spec, flags, false, env);
      yield* applyNetworks(spec, flags, false);
      yield* applyFiles(spec, flags, false, 'secret');
      yield* applyFiles(spec, flags, false, 'config');
      yield* applyCredentialSpec(spec, flags);
      if (flags.changed('image')) {
        spec.TaskTemplate.ContainerSpec!.Image = flags.text('image');
        const warning = yield* resolveImage(
          spec.TaskTemplate,
          !flags.bool('no-resolve-image'),
          auth,
        );
        yield* sendSpec(service, spec, { registryAuthFrom: 'spec' }, auth);
        if (warning !== '') yield* err(`${warning}\n`);
      } else {
        yield* sendSpec(service, spec, { registryAuthFrom: 'spec' }, auth);
      }
    }
    yield* line(name);
    if (flags.bool('detach')) return;
    yield* waitOnService(service.ID, flags.bool('quiet'), name);
  },
};
