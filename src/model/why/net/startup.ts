/** Containers that didn't listen yet, or never would. */
import type { ContainerXray } from '../../../api/index.ts';
import { SECOND_US, isShell } from '../../../lib/base/index.ts';
import { because, cause, follow, link, open, type Finding } from '../finding.ts';
import { storageOf } from '../host/data.ts';
import { explainHidden } from '../host/mounts.ts';
import { siteOf } from '../host/site.ts';
import { commandLine } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { replaceValue, rerun, waitForHealth } from './fixes.ts';
import { about, exposes, listensOn, peersOf, serviceOf, type Peer, type Request } from './peers.ts';

/** The time after its start in which a container's own server may still be initializing. */
const STARTUP_US = 30 * SECOND_US;
/** Commands that only keep a container alive. */
const isIdle = (command: string) => isShell(command) || /^(\S*\/)?(sleep |tail -f )/.test(command);

/** The container had no listening socket. */
export const withoutServer = rule(
  'container never listened',
  async (request: Request, server: Peer, port: number): Answer => {
    const { q } = request;
    const { node, Id, sandbox, label, Config } = server;
    const silent = about(server, 'sockets', { kind: 'nothing-listens', server: label });
    const image = (await q.image(node, server.Image))?.Config;
    const command = commandLine(Config.Cmd ?? []);
    const isExposed = Boolean(image?.ExposedPorts?.[`${port}/tcp`]);
    const idle =
      (isExposed && (await replacedServer(request, server, commandLine(image?.Cmd ?? [])))) ||
      idleCommand(server);
    if (idle) return because(silent, idle);
    const isAnnounced = (await q.evidenceOf(node, 'app-starting')).some(
      ({ container, fact, at }) =>
        container === Id && fact.ports.includes(port) && request.at <= at + fact.startUs,
    );
    if (isAnnounced) return tooEarly(request, server, port);
    // It ended without ever listening.
    if (sandbox?.until !== undefined)
      return follow([silent], 'and', await q.explain({ type: 'container', name: Id, node }));
    const isYoung = isExposed && (await isStarting(request, server));
    // A database initializes before it listens. Any other server may never listen.
    if (isYoung && DATABASES.some((each) => each.port === port && each.server.test(command)))
      return tooEarly(request, server, port);
    const site = siteOf(q, server, 'other');
    const hidden = (await storageOf(site, server.Id))?.covered.find(({ isMissing }) => isMissing);
    const found = follow([silent], 'evidence', hidden && (await explainHidden(site, hidden.path)));
    if (!isYoung) return found;
    const young = about(server, 'logs', { kind: 'recently-started', server: label });
    return follow(found.links, 'evidence', open(young));
  },
);

/** A command that only idles has replaced the image's own. */
const replacedServer = rule(
  'server replaced by idling',
  async (request: Request, server: Peer, original: string) => {
    const command = commandLine(server.Config.Cmd ?? []);
    if (!isIdle(command) || !original || original === command) return undefined;
    const fact = { kind: 'server-replaced', server: server.label, command, original } as const;
    return cause(about(server, 'state', fact), await rerun(request, server, { command: [] }));
  },
);

/** The container's command only idles, and no entrypoint could start a server. */
const idleCommand = rule('container only idles', (server: Peer) => {
  const { label, Config } = server;
  const command = commandLine(Config.Cmd ?? []);
  if (!isIdle(command) || Config.Entrypoint?.length) return undefined;
  return cause(about(server, 'state', { kind: 'idle-command', server: label, command }));
});

/** The port opened after the request, or the server was still within its known startup time. */
export const tooEarly = rule(
  'request before the server',
  async (request: Request, server: Peer, port: number): Promise<Finding> => {
    const { q, client } = request;
    const needs = client?.Config.Labels?.['com.docker.compose.depends_on']?.split(',') ?? [];
    const hasDependsOn = needs.some((each) => each.split(':')[0] === server.label);
    const early = about(server, 'logs', {
      kind: 'too-early',
      server: server.label,
      port,
      hasDependsOn,
    });
    if (client?.Id === server.Id) return cause(early);
    const service = serviceOf(q, server)?.name;
    if (!service || server.State.Health)
      return cause(early, await waitForHealth(request, server, port));
    return because(
      early,
      cause(
        link(
          { kind: 'routed-too-early', service },
          q.model.leader ?? server.node,
          `docker service inspect ${service}`,
        ),
      ),
    );
  },
);

/** Whether a container is still so young that its server may yet listen. */
async function isStarting({ q }: Request, { node, Id, sandbox }: Peer): Promise<boolean> {
  const now = (await q.json<ContainerXray>(node, `/xray/containers/${Id}`))?.at ?? Infinity;
  return now - (sandbox?.since ?? 0) < STARTUP_US;
}

const DATABASES = [
  { socket: /mysql/, port: 3306, server: /^(mysqld|mariadbd|-)/ },
  { socket: /\.s\.PGSQL\./, port: 5432, server: /^(postgres|-)/ },
];

/** A database's Unix socket that doesn't exist. */
export async function missingSocket(request: Request): Answer {
  const { client, dial, at } = request;
  const database = DATABASES.find(({ socket }) => socket.test(dial.host));
  if (!database) return undefined;
  const { port } = database;
  const serves = (peer: Peer) =>
    listensOn(peer, port) ||
    (peer.wasRunning && exposes(peer, port) && database.server.test(peer.Config.Cmd?.[0] ?? ''));
  if (client && serves(client)) {
    const [opened] = client.sandbox?.listening ?? [];
    return (opened ? opened.since > at : await isStarting(request, client))
      ? tooEarly(request, client, port)
      : undefined;
  }
  const server = (await peersOf(request, dial.node)).find(serves);
  return server && socketElsewhere(request, server, port);
}

/** The database whose Unix socket the client tried runs in another container. */
const socketElsewhere = rule(
  'Unix socket of another container',
  async (request: Request, server: Peer, port: number) => {
    const { client } = request;
    return cause(
      about(server, 'state', { kind: 'socket-is-local', server: server.label, port }),
      client && (await replaceValue(request, client, 'localhost', server.label)),
    );
  },
);
