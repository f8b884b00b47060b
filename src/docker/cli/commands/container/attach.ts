/** `docker attach`. */
import { rejection } from '../../../../api/index.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { inspectContainer } from './find.ts';
import { attachTo, detachedError, openWait, waitedCode } from './session.ts';
import { checkDetachKeys } from './detach-keys.ts';

export const containerAttach: Command = {
  kind: 'command',
  name: 'attach',
  usage: '[OPTIONS] CONTAINER',
  summary: 'Attach local standard input, output, and error streams to a running container',
  flags: [
    {
      name: 'detach-keys',
      type: 'string',
      help: 'Override the key sequence for detaching a container',
    },
    { name: 'no-stdin', type: 'bool', help: 'Do not attach STDIN' },
    {
      name: 'sig-proxy',
      type: 'bool',
      help: 'Proxy all received signals to the process (default true)',
      preset: 'true',
    },
  ],
  args: exactly(1),
  completes: ['container', 'none'],
  *run({ flags, name }) {
    checkDetachKeys(flags.text('detach-keys'));
    const container = yield* inspectContainer(name);
    if (!container.State.Running)
      throw new CliError('You cannot attach to a stopped container, start it first');
    if (container.State.Paused)
      throw new CliError('You cannot attach to a paused container, unpause it first');
    if (container.State.Restarting)
      throw new CliError('You cannot attach to a restarting container, wait until it is running');
    const stdin = !flags.bool('no-stdin') && container.Config.OpenStdin;
    if (stdin && container.Config.Tty && !(yield* sys.isatty(0)))
      throw new CliError('the input device is not a TTY').because(rejection('no-tty'));
    const waiting = yield* openWait(name, '');
    const session = yield* attachTo(container.Id, {
      tty: container.Config.Tty,
      stdin,
      stdout: true,
      stderr: true,
      detachKeys: flags.text('detach-keys'),
      sigProxy: flags.bool('sig-proxy') && !container.Config.Tty,
    });
    yield* session.nudge();
    if ((yield* session.run()) === 'detached') throw detachedError();
    return yield* waitedCode(waiting);
  },
};
