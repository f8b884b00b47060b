/** `docker service scale`. */
import { NO_SCALE, SCALE_SPECIFIER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { parseUnsigned } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { refused, CliError, failAll, messageOf } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { called } from '../../usage.ts';
import { waitOnService } from './progress.ts';
import { inspectService, sendSpec } from './update.ts';

export const serviceScale: Command = {
  kind: 'command',
  name: 'scale',
  usage: 'SERVICE=REPLICAS [SERVICE=REPLICAS...]',
  summary: 'Scale one or multiple replicated services',
  flags: [
    {
      name: 'detach',
      short: 'd',
      type: 'bool',
      help: 'Exit immediately instead of waiting for the service to converge',
    },
  ],
  args: atLeast(1),
  completes: ['service'],
  *run({ flags, args, path, command }) {
    for (const arg of args) {
      if (!inRelease(SCALE_SPECIFIER).test(arg))
        throw new CliError(inRelease(NO_SCALE)(called(path, command), arg));
    }
    const failures: string[] = [];
    const scaled: (readonly [string, string])[] = [];
    for (const arg of args) {
      const name = arg.slice(0, arg.indexOf('='));
      const value = arg.slice(arg.indexOf('=') + 1);
      const replicas = parseUnsigned(value, 10);
      if (typeof replicas !== 'number') {
        failures.push(`${name}: invalid replicas value ${value}: ${replicas.message}`);
        continue;
      }
      try {
        scaled.push([name, yield* scale(name, replicas)]);
      } catch (error) {
        failures.push(`${name}: ${messageOf(error)}`);
      }
    }
    if (!flags.bool('detach')) {
      for (const [name, id] of scaled) {
        try {
          yield* waitOnService(id, false, name);
        } catch (error) {
          failures.push(`${name}: ${messageOf(error)}`);
        }
      }
    }
    failAll(failures);
  },
};

/** Sets a service's replica count and returns the service's ID. */
function* scale(name: string, replicas: number): Sys<string> {
  const service = yield* inspectService(name);
  const { Mode } = service.Spec;
  if (Mode.Replicated) Mode.Replicated.Replicas = replicas;
  else if (Mode.ReplicatedJob) Mode.ReplicatedJob.TotalCompletions = replicas;
  else
    throw yield* refused({
      rule: 'not-replicated',
      setting: 'scale',
      modes: 'replicated or replicated-job',
    });
  yield* sendSpec(service, service.Spec, {});
  yield* line(`${name} scaled to ${replicas}`);
  return service.ID;
}
