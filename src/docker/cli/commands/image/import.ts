/** `docker image import` (docker/cli: cli/command/image/import.go). */
import { NO_BYTES } from '../../../../lib/base/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import { open } from '../../client.ts';
import { readUserBytes } from '../../files.ts';
import { MessageDisplay, showMessages } from '../../message-display.ts';
import { checkReference } from './names.ts';

export const imageImport: Command = {
  kind: 'command',
  name: 'import',
  usage: '[OPTIONS] file|URL|- [REPOSITORY[:TAG]]',
  summary: 'Import the contents from a tarball to create a filesystem image',
  flags: [
    {
      name: 'change',
      short: 'c',
      type: 'list',
      help: 'Apply Dockerfile instruction to the created image',
    },
    { name: 'message', short: 'm', type: 'string', help: 'Set commit message for imported image' },
    { name: 'platform', type: 'string', help: 'Set platform if server is multi-platform capable' },
  ],
  args: atLeast(1),
  completes: ['file'],
  *run({ args, flags }) {
    const [source = '', reference = ''] = args;
    // If the source is a URL, the daemon downloads it, so the client sends no archive.
    const isUrl = /^https?:\/\//.test(source);
    const readSource = source === '-' ? sys.readAll(0) : readUserBytes(source);
    const archive = isUrl ? NO_BYTES : yield* readSource;
    if (reference !== '') checkReference(reference);
    const platform = flags.text('platform').toLowerCase();
    const { fd } = yield* open('POST', '/images/create', {
      query: {
        fromSrc: isUrl ? source : '-',
        repo: reference,
        tag: '',
        message: flags.text('message'),
        platform: platform === '' ? undefined : platform,
        changes: flags.list('change'),
      },
      body: archive,
      headers: { 'content-type': 'text/plain' },
    });
    yield* showMessages(fd, yield* MessageDisplay.onStdout());
    yield* sys.close(fd);
  },
};
