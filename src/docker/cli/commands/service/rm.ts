/** `docker service rm`. */
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { remove } from '../../client.ts';
import { failAll, messageOf } from '../../errors.ts';
import { line } from '../../invocation.ts';

export const serviceRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: 'SERVICE [SERVICE...]',
  summary: 'Remove one or more services',
  aliases: ['remove'],
  flags: [],
  args: atLeast(1),
  completes: ['service'],
  *run({ args }) {
    const failures: string[] = [];
    for (const name of args) {
      try {
        yield* remove(`/services/${name}`, { missing: ['service', name] });
        yield* line(name);
      } catch (error) {
        failures.push(messageOf(error));
      }
    }
    failAll(failures);
  },
};
