/** `docker swarm unlock`: the key comes from stdin, without echo on a terminal. */
import type { SwarmStatus } from '../../../../api/index.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { get, post } from '../../client.ts';
import { refused } from '../../errors.ts';
import { out, readLine } from '../../invocation.ts';

export const swarmUnlock: Command = {
  kind: 'command',
  name: 'unlock',
  usage: '',
  summary: 'Unlock swarm',
  flags: [],
  args: noArgs,
  *run() {
    const info = yield* get<{ Swarm: SwarmStatus }>('/info');
    const state = info.Swarm.LocalNodeState;
    if (state === 'inactive') throw yield* refused({ rule: 'no-swarm' }, 'Error: ');
    if (state !== 'locked') throw yield* refused({ rule: 'not-locked' }, 'Error: ');
    let key: string;
    if (yield* sys.isatty(0)) {
      const before = yield* sys.tcgetattr(0);
      yield* sys.tcsetattr(0, { ...before, echo: false });
      yield* out('Please enter unlock key: ');
      try {
        key = yield* readLine(0);
      } finally {
        yield* sys.tcsetattr(0, before);
      }
      yield* out('\n');
    } else {
      key = yield* readLine(0);
    }
    yield* post('/swarm/unlock', { body: { UnlockKey: key.trim() } });
  },
};
