/** `docker service inspect`. */
import { NOT_INSPECTED, KEEPS_ALL_RAW } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { Service } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { inspectAll, wantsPretty } from '../../inspect.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { swarmObject } from '../../swarm-shapes.ts';
import { prettyService } from './pretty.ts';

export const serviceInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  summary: 'Display detailed information on one or more services',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
    { name: 'pretty', type: 'bool', help: 'Print the information in a human friendly format' },
  ],
  args: atLeast(1),
  completes: ['service'],
  *run({ flags, args }) {
    const format = flags.text('format');
    if (flags.bool('pretty') && format !== '')
      throw new CliError('--format is incompatible with human friendly format');
    if (wantsPretty('service', flags)) return yield* printPretty(args);
    try {
      yield* inspectAll(args, format, function* (name) {
        const service = yield* find(name);
        return {
          raw: service,
          typed: swarmObject('Service', service),
          keepsRaw: inRelease(KEEPS_ALL_RAW),
        };
      });
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      throw new CliError(inRelease(NOT_INSPECTED)(error.message, error.exitCode));
    }
  },
};

function* find(name: string): Sys<Service> {
  try {
    return yield* get<Service>(`/services/${name}`, { query: { insertDefaults: true } });
  } catch (error) {
    if (error instanceof CliError && error.status === 404)
      throw new CliError(`Error: no such service: ${name}`);
    throw error;
  }
}

function* printPretty(names: readonly string[]): Sys<void> {
  let text = '';
  for (const name of names) {
    const service = yield* find(name);
    const networks: string[] = [];
    const { TaskTemplate, Networks } = service.Spec;
    for (const item of TaskTemplate.Networks ?? Networks ?? [])
      networks.push(yield* networkName(item.Target ?? ''));
    text += prettyService(service, networks, yield* nowSeconds());
  }
  yield* out(text);
}

function* networkName(id: string): Sys<string> {
  try {
    return (yield* get<{ Name: string }>(`/networks/${id}`)).Name;
  } catch (error) {
    if (error instanceof CliError) return id;
    throw error;
  }
}
