/** `docker compose attach` (docker/compose: cmd/compose/attach.go). */
import { atLeast, cobra } from '../../command.ts';
import { oneContainer } from '../../compose/converge/containers.ts';
import { typed } from '../../compose/converge/typed.ts';
import { containerAttach } from '../container/attach.ts';
import { composeCommand } from './define.ts';

export const composeAttach = composeCommand({
  name: 'attach',
  usage: '[OPTIONS] SERVICE',
  summary:
    "Attach local standard input, output, and error streams to a service's running container",
  args: cobra(atLeast(1)),
  completes: ['compose-service'],
  flags: [
    {
      name: 'detach-keys',
      type: 'string',
      help: 'Override the key sequence for detaching from a container.',
    },
    {
      name: 'index',
      type: 'int',
      help: 'index of the container if service has multiple replicas.',
    },
    { name: 'no-stdin', type: 'bool', help: 'Do not attach STDIN' },
    {
      name: 'sig-proxy',
      type: 'bool',
      help: 'Proxy all received signals to the process',
      preset: 'true',
    },
  ],
  *run(session) {
    const { flags, args } = session;
    const project = yield* session.projectName();
    const wanted = { oneOff: 'include', index: flags.number('index') } as const;
    const { Id } = yield* oneContainer(project, args[0]!, wanted);
    const words = [
      ...(flags.text('detach-keys') === '' ? [] : ['--detach-keys', flags.text('detach-keys')]),
      ...(flags.bool('no-stdin') ? ['--no-stdin'] : []),
      `--sig-proxy=${flags.bool('sig-proxy')}`,
    ];
    session.next = () => typed(session, containerAttach, [...words, Id]);
  },
});
