/** `docker run`. */
import { rejection } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { IS_ATTACHED_BY_STDIN, EXPLAINS_CONNECTION } from '../../../../api/versions/index.ts';
import type { Command } from '../../command.ts';
import { atLeast } from '../../command.ts';
import { post } from '../../client.ts';
import { CliError, ConnectionError } from '../../errors.ts';
import { line, type Invocation } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { createBody, type CreateBody } from './config.ts';
import { createContainer, runError, type Created } from './create.ts';
import { RUN_FLAGS } from './run-flags.ts';
import { attachTo, openWait, waitedCode, type Session } from './session.ts';
import { checkDetachKeys } from './detach-keys.ts';

export const containerRun: Command = {
  kind: 'command',
  name: 'run',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  summary: 'Run a command in a new container',
  flags: RUN_FLAGS,
  flagsEndAtArgs: true,
  args: atLeast(1),
  completes: ['image', 'none'],
  *run(c) {
    const detach = c.flags.bool('detach');
    if (detach && c.flags.changed('attach')) throw new CliError('Conflicting options: -a and -d');
    let body: CreateBody;
    try {
      body = yield* createBody(c, detach);
    } catch (error) {
      if (error instanceof CliError)
        throw runError('run', error.message).because(rejection('bad-value', error.message));
      throw error;
    }
    if (!detach && body.Tty && body.AttachStdin && !(yield* sys.isatty(0)))
      throw new CliError('the input device is not a TTY').because(rejection('no-tty'));
    checkDetachKeys(c.flags.text('detach-keys'));
    let created: Created;
    try {
      created = yield* createContainer(c, body);
    } catch (error) {
      // Newer clients notice this with a ping, before they try to create anything.
      if (error instanceof ConnectionError && inRelease(EXPLAINS_CONNECTION)) throw error;
      if (error instanceof CliError && error.evidence) yield* sys.evidence(error.evidence);
      if (error instanceof CliError)
        throw runError('run', error.message, false, startCode(error.message));
      throw error;
    }
    return yield* runCreated(c, body, created.Id, detach);
  },
};

function* runCreated(c: Invocation, body: CreateBody, id: string, detach: boolean): Sys<number> {
  const detachKeys = c.flags.text('detach-keys');
  const attach = body.AttachStdin || body.AttachStdout || body.AttachStderr;
  let session: Session | undefined;
  if (attach)
    session = yield* attachTo(id, {
      tty: body.Tty,
      stdin: body.AttachStdin,
      stdout: body.AttachStdout,
      stderr: body.AttachStderr,
      detachKeys,
      sigProxy: c.flags.bool('sig-proxy') && !body.Tty,
    });
  // True if the client doesn't attach to the container's output, and prints the container ID instead.
  const isSilent = inRelease(IS_ATTACHED_BY_STDIN)
    ? !attach
    : detach || !(body.AttachStdout || body.AttachStderr);
  const condition = body.HostConfig.AutoRemove ? 'removed' : 'next-exit';
  const waiting = detach ? undefined : yield* openWait(id, condition);
  try {
    yield* post(`/containers/${id}/start`);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (isSilent) yield* line(id);
    throw runError('run', error.message, true, startCode(error.message));
  }
  if (isSilent) yield* line(id);
  if (!session || (yield* session.run()) === 'detached' || isSilent) return 0;
  return yield* waitedCode(waiting!);
}

/** Exit codes as in a shell: 127 if the command is not found, 126 if it cannot be executed. */
function startCode(message: string): number {
  if (
    /executable file not found|no such file or directory|system cannot find the file/.test(message)
  )
    return 127;
  return message.includes('permission denied') ? 126 : 125;
}
