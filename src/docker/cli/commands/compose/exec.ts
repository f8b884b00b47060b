/** `docker compose exec` (docker/compose: cmd/compose/exec.go). */
import { atLeast, cobra } from '../../command.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import { oneContainer } from '../../compose/converge/containers.ts';
import { typed } from '../../compose/converge/typed.ts';
import { containerExec } from '../container/exec.ts';
import { composeCommand } from './define.ts';

export const composeExec = composeCommand({
  name: 'exec',
  usage: '[OPTIONS] SERVICE COMMAND [ARGS...]',
  summary: 'Execute a command in a running container',
  args: cobra(atLeast(2)),
  flagsEndAtArgs: true,
  completes: ['compose-service'],
  flags: [
    {
      name: 'detach',
      short: 'd',
      type: 'bool',
      help: 'Detached mode: Run command in the background',
    },
    { name: 'env', short: 'e', type: 'stringArray', help: 'Set environment variables' },
    { name: 'index', type: 'int', help: 'Index of the container if service has multiple replicas' },
    {
      name: 'no-tty',
      short: 'T',
      type: 'bool',
      help: "Disable pseudo-TTY allocation. By default 'docker compose exec' allocates a TTY. (default true)",
    },
    { name: 'privileged', type: 'bool', help: 'Give extended privileges to the process' },
    { name: 'user', short: 'u', type: 'string', help: 'Run the command as this user' },
    {
      name: 'workdir',
      short: 'w',
      type: 'string',
      help: 'Path to workdir directory for this command',
    },
    {
      name: 'interactive',
      short: 'i',
      type: 'bool',
      help: 'Keep STDIN open even if not attached',
      preset: 'true',
      hidden: true,
    },
    {
      name: 'tty',
      short: 't',
      type: 'bool',
      help: 'Allocate a pseudo-TTY',
      preset: 'true',
      hidden: true,
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const [service = '', ...command] = args;
    const project = yield* session.projectName();
    const index = flags.number('index');
    const { Id } = yield* oneContainer(project, service, { oneOff: 'include', index });
    const hasTty = flags.changed('no-tty') ? !flags.bool('no-tty') : yield* sys.isatty(1);
    const words = [
      ...(flags.bool('interactive') ? ['--interactive'] : []),
      ...(hasTty ? ['--tty'] : []),
      ...(flags.bool('detach') ? ['--detach'] : []),
      ...(flags.bool('privileged') ? ['--privileged'] : []),
      ...flags.list('env').flatMap((pair) => ['--env', pair]),
      ...['user', 'workdir'].flatMap((name) =>
        flags.text(name) === '' ? [] : [`--${name}`, flags.text(name)],
      ),
    ];
    session.next = () => typed(session, containerExec, [...words, Id, ...command]);
  },
});
