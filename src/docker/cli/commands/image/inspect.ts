/** `docker image inspect`. */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { get } from '../../client.ts';
import { inspectAll, type Inspected } from '../../inspect.ts';
import { engineObject } from '../../engine-shapes.ts';
import { platformQuery } from '../../values/platform.ts';

export function* findImage(name: string, platform: readonly string[] = []): Sys<Inspected> {
  const raw = yield* get<Record<string, unknown>>(`/images/${name}/json`, {
    query: { platform },
    missing: ['image', name],
  });
  return { raw, typed: engineObject('ImageInspect', raw), keepsRaw: true };
}

export const imageInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  summary: 'Display detailed information on one or more images',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
  ],
  args: atLeast(1),
  completes: ['image'],
  *run({ flags, args }) {
    const platform = platformQuery(flags);
    yield* inspectAll(args, flags.text('format'), (name) => findImage(name, platform));
  },
};
