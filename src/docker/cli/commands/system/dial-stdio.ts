/**
 * `docker system dial-stdio`: the command that ssh runs on the daemon's host (docker/cli
 * cli/command/system/dial_stdio.go).
 */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { noArgs, type Command } from '../../command.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { errnoText } from '../../files.ts';

export const systemDialStdio: Command = {
  kind: 'command',
  name: 'dial-stdio',
  usage: '',
  summary: 'Proxy the stdio stream to the daemon connection. Should not be invoked manually.',
  hidden: true,
  flags: [],
  args: noArgs,
  *run({ client }) {
    if (!client.host.startsWith('unix://')) throw notSimulated('dial-stdio to another node');
    const path = client.host.slice('unix://'.length);
    const daemon = yield* sys.attempt(sys.connectUnix(path));
    if (typeof daemon !== 'number')
      throw new CliError(
        `failed to open the raw stream connection: dial unix ${path}: connect: ${errnoText(daemon)}`,
      );
    yield* join(daemon);
  },
};

/** Relays data until the daemon closes its side. */
function* join(daemon: number): Sys<void> {
  let state = { isAsking: true };
  for (;;) {
    state = { ...(yield* sys.turn('dial-stdio', state)) };
    const wanted = [daemon, ...(state.isAsking ? [0] : [])].map((fd) => ({ fd, read: true }));
    const ready = (yield* sys.poll(wanted)).map(({ fd }) => fd);
    if (ready.includes(daemon)) {
      const answer = yield* sys.read(daemon);
      if (answer.length === 0) return;
      yield* sys.write(1, answer);
    }
    if (!ready.includes(0)) continue;
    const asked = yield* sys.read(0);
    if (asked.length > 0) yield* sys.write(daemon, asked);
    else {
      yield* sys.shutdown(daemon);
      state.isAsking = false;
    }
  }
}
