/** `GET /xray/sandboxes`: the TCP sockets that listen on a node and in its containers at this moment. */
import type {
  ContainerDetails,
  ContainerSummary,
  LookAnswer,
  SandboxXray,
} from '../../api/index.ts';
import type { RealMachine } from './cluster.ts';
import { getJson, json } from './exchange.ts';
import { shortNameOf } from './screen.ts';

const MAX_CONTAINERS = 20;
/** Prints `@ID` and the sockets for each namespace that can be read. The node's own has no ID. */
const LIST = `sockets=$(ss -ltnpH) || exit; printf '@\\n%s\\n' "$sockets"
while [ $# -gt 0 ]; do
  sockets=$(nsenter -t "$2" -n ss -ltnpH) && printf '@%s\\n%s\\n' "$1" "$sockets"
  shift 2
done
exit 0`;
const SOCKET = /^LISTEN +\d+ +\d+ +\[?([^\s\]%]+)\]?(?:%\S+)?:(\d+) .*?(?:\(\("([^"]*)".*)?$/gm;

export async function lookAtSandboxes(machine: RealMachine): Promise<LookAnswer> {
  const listed = (await getJson<ContainerSummary[]>(machine.socket, '/containers/json')) ?? [];
  const targets = listed.slice(0, MAX_CONTAINERS).map(async ({ Id }) => {
    const found = await getJson<ContainerDetails>(machine.socket, `/containers/${Id}/json`);
    const hasOwn = found && !/^(host$|container:)/.test(found.HostConfig.NetworkMode);
    return hasOwn ? [Id, String(found.State.Pid)] : [];
  });
  const command = ['sh', '-c', LIST, 'sh', ...(await Promise.all(targets)).flat()];
  const answer = await machine.execute?.(command);
  if (answer?.code !== 0) return json(404, { message: "this node's sockets can't be listed" });
  return json(200, sandboxesIn(answer.stdout.toString(), listed));
}

export function sandboxesIn(text: string, containers: readonly ContainerSummary[]): SandboxXray[] {
  return text
    .split(/^@/m)
    .slice(1)
    .map((section) => {
      const found = containers.find(({ Id }) => section.startsWith(`${Id}\n`));
      const container = found?.Id;
      const listening = Array.from(section.matchAll(SOCKET), ([, address, port, program = '']) => ({
        address: address === '*' ? '::' : address!,
        port: Number(port),
        program,
        container,
        since: 0,
      }));
      return {
        container,
        name: found ? shortNameOf(found) : '',
        addresses: Object.values(found?.NetworkSettings.Networks ?? {}).map((n) => n.IPAddress),
        since: 0,
        until: undefined,
        // Docker's own DNS server is no part of the container's program.
        listening: listening.filter(({ address }) => address !== '127.0.0.11'),
      };
    });
}
