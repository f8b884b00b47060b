/** `docker secret create`. */
import { SECRET_NEEDS_FILE } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { toBase64 } from '../../../../lib/base/index.ts';
import type { Command } from '../../command.ts';
import { between } from '../../command.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { readContent } from '../payloads.ts';

export const secretCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] SECRET [file|-]',
  summary: 'Create a secret from a file or STDIN as content',
  flags: [
    { name: 'driver', short: 'd', type: 'string', help: 'Secret driver' },
    { name: 'label', short: 'l', type: 'list', check: 'label', help: 'Secret labels' },
    { name: 'template-driver', type: 'string', help: 'Template driver' },
  ],
  args: between(1, 2),
  completes: ['none', 'file'],
  *run({ flags, args, name }) {
    const file = args[1];
    const driver = flags.text('driver');
    if (driver !== '' && file !== undefined)
      throw new CliError('When using secret driver secret data must be empty');
    const problem = inRelease(SECRET_NEEDS_FILE);
    if (driver === '' && file === undefined && problem !== '') throw new CliError(problem);
    const data = file === undefined ? undefined : yield* readContent('secret', file);
    const template = flags.text('template-driver');
    const answer = yield* post<{ ID: string }>('/secrets/create', {
      body: {
        Name: name,
        Labels: flags.map('label'),
        ...(data && data.length > 0 ? { Data: toBase64(data) } : {}),
        ...(driver === '' ? {} : { Driver: { Name: driver } }),
        ...(template === '' ? {} : { Templating: { Name: template } }),
      },
    });
    yield* line(answer.ID);
  },
};
