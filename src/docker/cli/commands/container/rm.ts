/** `docker rm`. */
import { FORCE_REPORTS_MISSING } from '../../../../api/versions/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { orderAll } from '../../client.ts';
import { CliError, failAll } from '../../errors.ts';
import { err, line } from '../../invocation.ts';
import { inRelease } from '../../release.ts';

const EMPTY_NAME = new CliError('Container name cannot be empty');

export const containerRm: Command = {
  kind: 'command',
  name: 'rm',
  usage: '[OPTIONS] CONTAINER [CONTAINER...]',
  summary: 'Remove one or more containers',
  flags: [
    {
      name: 'force',
      short: 'f',
      type: 'bool',
      help: 'Force the removal of a running container (uses SIGKILL)',
    },
    { name: 'link', short: 'l', type: 'bool', help: 'Remove the specified link' },
    {
      name: 'volumes',
      short: 'v',
      type: 'bool',
      help: 'Remove anonymous volumes associated with the container',
    },
  ],
  args: atLeast(1),
  completes: ['container'],
  *run({ args, flags }) {
    const failures: string[] = [];
    const force = flags.bool('force');
    const query = {
      v: flags.bool('volumes') ? 1 : undefined,
      link: flags.bool('link') ? 1 : undefined,
      force: force ? 1 : undefined,
    };
    const names = args.map((given) => given.replace(/^\/+|\/+$/g, ''));
    const refusals = yield* orderAll(
      names
        .filter((name) => name !== '')
        .map((name) => ({
          method: 'DELETE',
          path: `/containers/${name}`,
          options: { query, missing: ['container', name] },
        })),
    );
    for (const [i, given] of args.entries()) {
      const refusal = names[i] === '' ? EMPTY_NAME : refusals.shift();
      // With --force, a missing container counts as removed.
      if (!refusal) yield* line(given);
      else if (!force || refusal.status !== 404) failures.push(refusal.message);
      else if (inRelease(FORCE_REPORTS_MISSING)) yield* err(`${refusal.message}\n`);
    }
    failAll(failures);
  },
};
