/** `docker compose port` (docker/compose: cmd/compose/port.go). */
import { atLeast, cobra } from '../../command.ts';
import { parseUnsigned } from '../../../../lib/go-compat/index.ts';
import { nameOf, oneContainer } from '../../compose/converge/containers.ts';
import { CliError } from '../../errors.ts';
import { line } from '../../invocation.ts';
import { composeCommand } from './define.ts';

export const composePort = composeCommand({
  name: 'port',
  usage: '[OPTIONS] SERVICE PRIVATE_PORT',
  summary: 'Print the public port for a port binding',
  args: cobra(atLeast(2)),
  completes: ['compose-service'],
  flags: [
    { name: 'index', type: 'int', help: 'Index of the container if service has multiple replicas' },
    { name: 'protocol', type: 'string', help: 'tcp or udp', preset: 'tcp' },
  ],
  *run(session) {
    const { flags, args } = session;
    const [service = '', text = ''] = args;
    const port = parseUnsigned(text, 10, 16);
    if (typeof port !== 'number') throw new CliError(port.message.replace('Int', 'Uint'));
    const protocol = flags.text('protocol').toLowerCase();
    const project = yield* session.projectName();
    const index = flags.number('index');
    const container = yield* oneContainer(project, service, { oneOff: 'include', index });
    const found = container.Ports.find(
      ({ PrivatePort, Type }) => PrivatePort === port && Type === protocol,
    );
    if (!found) {
      const others = container.Ports.map(
        ({ PrivatePort, PublicPort = 0, Type }) =>
          `${session.compose.listsPrivatePorts ? PrivatePort : PublicPort}/${Type}`,
      );
      throw new CliError(
        `no port ${port}/${protocol} for container ${nameOf(container)}: ${others.join(', ')}`,
      );
    }
    yield* line(`${found.IP ?? ''}:${found.PublicPort ?? 0}`);
  },
});
