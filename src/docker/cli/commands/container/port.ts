/** `docker port`. */
import {
  BAD_PORT,
  HOST_PORT,
  UNPUBLISHED_PORT,
  PARSES_ADDRESSES,
} from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { compareText, parseUnsigned } from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { between } from '../../command.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { out } from '../../invocation.ts';

type Bindings = Record<string, { HostIp: string; HostPort: string }[] | null>;

export const containerPort: Command = {
  kind: 'command',
  name: 'port',
  usage: 'CONTAINER [PRIVATE_PORT[/PROTO]]',
  summary: 'List port mappings or a specific mapping for the container',
  flags: [],
  args: between(1, 2),
  completes: ['container', 'none'],
  *run({ name, args }) {
    const container = yield* get<{ NetworkSettings: { Ports: Bindings } }>(
      `/containers/${name}/json`,
      { missing: ['container', name] },
    );
    const ports = container.NetworkSettings.Ports ?? {};
    const hostPort = inRelease(HOST_PORT);
    const wanted = args[1];
    if (wanted === undefined) {
      const lines = Object.keys(ports)
        .sort(compareText)
        .flatMap((port) =>
          (ports[port] ?? []).map((item) => `${port} -> ${hostPort(item.HostIp, item.HostPort)}\n`),
        );
      yield* out(lines.join(''));
      return;
    }
    const [number = '', protocol = 'tcp'] = wanted.split('/');
    const port = parseUnsigned(number, 10, 16);
    if (typeof port !== 'number') throw new CliError(inRelease(BAD_PORT)(number, port.message));
    const normal = `${port}/${protocol.toLowerCase() || 'tcp'}`;
    const bindings = ports[inRelease(PARSES_ADDRESSES) ? normal : `${number}/${protocol}`];
    if (!bindings) {
      const shown = inRelease(UNPUBLISHED_PORT)(`${number}/${protocol}`, wanted);
      throw new CliError(`Error: No public port '${shown}' published for ${name}`);
    }
    yield* out(bindings.map((item) => `${hostPort(item.HostIp, item.HostPort)}\n`).join(''));
  },
};
