/** A failed request to a service's published port. A real node's trace lacks it, so this uses the client's URL. */
import type { Dial } from '../../../api/index.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import { because, link, probedBy } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { closedInContainer } from '../net/container-ports.ts';
import { isLoopback, peerOf, type Request } from '../net/peers.ts';
import { rule, type Answer } from '../rule.ts';
import { withoutTasks } from '../swarm/mesh.ts';
import { isLatest } from './requests.ts';

const URL_WORD = /^(?:http:\/\/)?(localhost|node\d+|(?:\d+\.){3}\d+)(?::(\d+))?(?:\/|$)/;
/** The exit statuses after a refused connection. */
const REFUSED = new Map([
  ['curl', 7],
  ['wget', 4],
]);

/** The client exited as after a refusal, and its URL has a port that the node's routing mesh serves. */
export const refusedByMesh = rule(
  'refused by a real mesh',
  async (q: Inquiry, command: CommandFacts): Answer => {
    if (!isLatest(q, command)) return undefined;
    const { node, status, endedAt: at = 0 } = command;
    const [program = '', ...args] = command.programs.at(-1) ?? [];
    const [, host = '', given = 80] = args.map((arg) => URL_WORD.exec(arg)).find(Boolean) ?? [];
    const port = Number(given);
    const address = host === 'localhost' ? '127.0.0.1' : host;
    const entry = q.model.nodes.find((each) =>
      isLoopback(address) ? each.name === node : each.name === host || each.address === host,
    );
    const service = q.model.services.find(({ ports }) => ports.includes(port));
    if (!status || REFUSED.get(program) !== status || !service || !entry?.meshPorts.includes(port))
      return undefined;
    const dial: Dial = { node, container: undefined, host, address, port };
    const probe = { node, command: `curl -fsS -m 5 http://${host}:${port}` };
    const request: Request = { q, dial, at, entry: undefined, client: undefined, probe };
    const said = { kind: 'request-failed', client: program, target: `${host}:${port}` } as const;
    const symptom = {
      ...link({ ...said, outcome: 'refused', status: 0 }, node, probe.command),
      at,
    };
    const task = service.tasks.find(({ phase }) => phase === 'running');
    if (!task?.node) return because(symptom, await withoutTasks(request, service));
    const server = await peerOf(q, task.node, task.container?.id, at);
    const inner = service.record.Endpoint?.Ports?.find(
      (each) => each.PublishedPort === port,
    )?.TargetPort;
    if (!server?.sandbox || !inner) return undefined;
    const { listening, addresses } = server.sandbox;
    // The sockets are those of the present, so they say nothing about a server that has come up since.
    if (listening.some((each) => each.port === inner && !isLoopback(each.address)))
      return undefined;
    const stop = {
      why: 'no-listener',
      container: server.Id,
      address: addresses[0] ?? '',
      port: inner,
      listening,
    } as const;
    return probedBy(probe, because(symptom, await closedInContainer(request, server, stop)));
  },
);
