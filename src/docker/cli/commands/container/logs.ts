/** `docker logs`. */
import { sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { open } from '../../client.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { FrameReader, show } from '../../streams.ts';
import { logTime } from '../../times.ts';
import { inspectContainer } from './find.ts';

export const containerLogs: Command = {
  kind: 'command',
  name: 'logs',
  usage: '[OPTIONS] CONTAINER',
  summary: 'Fetch the logs of a container',
  flags: [
    { name: 'details', type: 'bool', help: 'Show extra details provided to logs' },
    { name: 'follow', short: 'f', type: 'bool', help: 'Follow log output' },
    {
      name: 'since',
      type: 'string',
      help:
        'Show logs since timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m ' +
        'for 42 minutes)',
    },
    {
      name: 'tail',
      short: 'n',
      type: 'string',
      help: 'Number of lines to show from the end of the logs (default "all")',
      preset: 'all',
    },
    { name: 'timestamps', short: 't', type: 'bool', help: 'Show timestamps' },
    {
      name: 'until',
      type: 'string',
      help:
        'Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. ' +
        '42m for 42 minutes)',
    },
  ],
  args: exactly(1),
  completes: ['container', 'none'],
  *run({ flags, name }) {
    const container = yield* inspectContainer(name);
    const now = yield* nowSeconds();
    const opened = yield* open('GET', `/containers/${container.Id}/logs`, {
      query: {
        stdout: 1,
        stderr: 1,
        since: logTime(flags, 'since', now),
        until: logTime(flags, 'until', now),
        timestamps: flags.bool('timestamps') ? 1 : undefined,
        details: flags.bool('details') ? 1 : undefined,
        follow: flags.bool('follow') ? 1 : undefined,
        tail: flags.text('tail'),
      },
    });
    let frames = new FrameReader(opened.fd);
    for (;;) {
      frames = yield* sys.turn('logs', frames);
      if (container.Config.Tty) {
        const piece = yield* frames.raw();
        if (!piece) return;
        yield* out(piece);
        continue;
      }
      const some = yield* frames.some();
      if (some.length === 0) return;
      yield* show(some, 1);
    }
  },
};
