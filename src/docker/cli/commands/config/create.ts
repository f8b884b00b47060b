/** `docker config create`. */
import { toBase64 } from '../../../../lib/base/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { post } from '../../client.ts';
import { line } from '../../invocation.ts';
import { readContent } from '../payloads.ts';

export const configCreate: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] CONFIG file|-',
  summary: 'Create a config from a file or STDIN',
  flags: [
    { name: 'label', short: 'l', type: 'list', check: 'label', help: 'Config labels' },
    { name: 'template-driver', type: 'string', help: 'Template driver' },
  ],
  args: exactly(2),
  completes: ['none', 'file'],
  *run({ flags, args, name }) {
    const data = yield* readContent('config', args[1]!);
    const template = flags.text('template-driver');
    const answer = yield* post<{ ID: string }>('/configs/create', {
      body: {
        Name: name,
        Labels: flags.map('label'),
        ...(data.length > 0 ? { Data: toBase64(data) } : {}),
        ...(template === '' ? {} : { Templating: { Name: template } }),
      },
    });
    yield* line(answer.ID);
  },
};
