/** `docker volume inspect`. */
import { KEEPS_ALL_RAW } from '../../../../api/versions/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { get } from '../../client.ts';
import { inspectAll, type Inspected } from '../../inspect.ts';
import { engineObject } from '../../engine-shapes.ts';
import { inRelease } from '../../release.ts';

export function* findVolume(name: string): Sys<Inspected> {
  const raw = yield* get<Record<string, unknown>>(`/volumes/${name}`, {
    missing: ['volume', name],
  });
  return { raw, typed: engineObject('Volume', raw), keepsRaw: inRelease(KEEPS_ALL_RAW) };
}

export const volumeInspect: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] VOLUME [VOLUME...]',
  summary: 'Display detailed information on one or more volumes',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
  ],
  args: atLeast(1),
  completes: ['volume'],
  *run({ flags, args }) {
    yield* inspectAll(args, flags.text('format'), findVolume);
  },
};
