/** Requests that reached a container, but no socket in it. */
import type { Listening, Stop } from '../../../api/index.ts';
import { because, cause, follow, link } from '../finding.ts';
import { unprotect } from '../host/logins.ts';
import type { Inquiry } from '../inquiry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { editSource, publish, redirect, replaceValue, rerun } from './fixes.ts';
import {
  about,
  exposes,
  isBuildStep,
  isLoopback,
  listensOn,
  mappingsOf,
  peerOf,
  peersOf,
  remoteTasks,
  sandboxesOf,
  serviceOf,
  sharedNetworks,
  type Peer,
  type Request,
} from './peers.ts';
import { absentSidecar } from './sidecars.ts';
import { tooEarly, withoutServer } from './startup.ts';
import { bracketed } from './values.ts';

export type ClosedPort = Extract<Stop, { why: 'no-listener' }>;

/** A request to a container's port on which nothing listened. */
interface Closed extends Request, Pick<ClosedPort, 'port' | 'address'> {
  readonly server: Peer;
  /** The container's sockets, including those that opened later. */
  readonly sockets: readonly Listening[];
}

export async function closedInSandbox(request: Request, node: string, stop: ClosedPort): Answer {
  const inBuild = await localhostInBuild(request, node, stop);
  if (inBuild) return inBuild;
  const server = await peerOf(request.q, node, stop.container, request.at);
  return server && closedInContainer(request, server, stop);
}

export async function closedInContainer(request: Request, server: Peer, stop: ClosedPort): Answer {
  const { port, address } = stop;
  // Sockets that opened later show whether waiting would have helped.
  const later = server.sandbox?.listening.filter(({ since }) => since >= request.at) ?? [];
  if (
    later.some((each) => each.port === port && (isLoopback(address) || !isLoopback(each.address)))
  )
    return tooEarly(request, server, port);
  const closed = { ...request, server, port, address, sockets: [...later, ...stop.listening] };
  const same = closed.sockets.find((each) => each.port === port);
  if (same) return address === '::1' ? ipv4Only(closed, same) : loopbackOnly(request, server, same);
  // A port that is served somewhere else comes before the container's own other ports.
  return (
    (await absentSidecar(request, server, port)) ??
    (await firstOf([meantAnother, meantHost, closedLocalhost, wrongPort, hostPortUsed], closed)) ??
    withoutServer(request, server, port)
  );
}

/** A build step dialed a loopback address. */
const localhostInBuild = rule(
  'localhost in a build step',
  async (request: Request, node: string, { address, port }: ClosedPort) =>
    isLoopback(address) && (await isBuildStep(request))
      ? cause(link({ kind: 'localhost-in-build', port }, node, 'docker build --progress=plain .'))
      : undefined,
);

/** The client dialed `::1`, and the container's socket has an IPv4 address. */
const ipv4Only = rule(
  'container socket only for IPv4',
  async (closed: Closed, { program }: Listening) =>
    cause(
      about(closed.server, 'sockets', { kind: 'ipv4-only', program, host: closed.dial.host }),
      await redirect(closed, { host: '127.0.0.1' }),
    ),
);

/** The container listens on the port, but only on a loopback address. */
const loopbackOnly = rule(
  'container socket on loopback',
  async (request: Request, server: Peer, { program, address, port }: Listening) => {
    if (!isLoopback(address)) return undefined;
    const fixes = await Promise.all(
      [address, 'localhost'].map((host) => replaceValue(request, server, host, '0.0.0.0')),
    );
    fixes.push(await editSource(request, server, /\.run\((?!.*host)/, '.run(host="0.0.0.0", '));
    // Most development servers take this flag.
    fixes.push(
      await rerun(request, server, {
        command: [...(server.Config.Cmd ?? []), '--host', '0.0.0.0'],
      }),
    );
    const { label } = server;
    const found = about(server, 'sockets', {
      kind: 'loopback-only',
      server: label,
      program,
      address: bracketed(address),
      port,
    });
    const edit = program === 'redis-server' && (await unprotect(request.q, server));
    if (!edit) return cause(found, fixes.flat());
    const both = fixes.flat().map((fix) => ({ ...fix, edits: [...fix.edits, edit] }));
    const fact = { kind: 'login-protected-mode', name: label } as const;
    return follow([found], 'and', cause(link(fact, edit.node, `cat -n ${edit.path}`), both));
  },
);

/** Whether the client dialed its own container. A health check means to. */
const isAtItself = ({ address, entry, server }: Closed) =>
  isLoopback(address) && !(entry?.cause === 0 && server.Config.Healthcheck);

/** The client dialed `localhost`, and another container has that port. */
const meantAnother = rule('localhost for another container', async (closed: Closed) => {
  if (!isAtItself(closed)) return undefined;
  const { q, dial, server: self, port } = closed;
  const own = serviceOf(q, self);
  const remote = own ? await remoteTasks(closed, self.node) : [];
  const others = (await peersOf(closed, self.node))
    .concat(remote.filter((peer) => serviceOf(q, peer) !== own))
    .filter((peer) => peer.Id !== self.Id && (peer.wasRunning || peer.State.Status === 'running'))
    // A replica of the same image says nothing about a port that this container should have itself.
    .filter(
      (peer) =>
        peer.Image !== self.Image ||
        !exposes(self, port) ||
        peer.Args.join() !== self.Args.join() ||
        Boolean(self.sandbox?.listening.length),
    )
    .sort((a, b) => sharedNetworks(self, b).length - sharedNetworks(self, a).length);
  const innerOf = (peer: Peer) =>
    listensOn(peer, port) || exposes(peer, port)
      ? port
      : mappingsOf(peer).find(({ outer }) => outer === port)?.inner;
  const server = others.find(innerOf);
  if (!server) return undefined;
  const fact = {
    kind: 'localhost-is-self',
    client: self.label,
    host: dial.host,
    port,
    server: server.label,
  } as const;
  const host = serviceOf(q, server)?.name ?? server.label;
  return cause(
    about(server, 'state', fact),
    await redirect(closed, { host, port: innerOf(server) ?? port }),
  );
});

/** The client dialed `localhost`, and a program on the host has that port. */
const meantHost = rule('localhost for the host', async (closed: Closed) => {
  const {
    q,
    dial,
    server: { node, label },
    port,
  } = closed;
  if (!isAtItself(closed)) return undefined;
  const program = (await sandboxesOf(q, node))
    .find(({ container }) => !container)
    ?.listening.find((each) => each.port === port && each.program !== 'docker-proxy')?.program;
  if (program === undefined) return undefined;
  return cause(
    link(
      { kind: 'localhost-not-host', client: label, host: dial.host, port, program },
      node,
      'ss -ltnp',
    ),
  );
});

/** The client dialed `localhost`, and its container doesn't expose the port, or ended with that client. */
const closedLocalhost = rule('nothing on localhost', (closed: Closed) => {
  const { dial, entry, server, port } = closed;
  const endedWithClient = entry?.pid === entry?.session && server.sandbox?.until !== undefined;
  if (!isAtItself(closed) || hostMapping(closed) || (exposes(server, port) && !endedWithClient))
    return undefined;
  return cause(
    about(server, 'sockets', {
      kind: 'localhost-closed',
      client: server.label,
      host: dial.host,
      port,
    }),
  );
});

/** The container listens, but on other ports. */
const wrongPort = rule('server on another port', async (closed: Closed): Answer => {
  const { server, port, sockets } = closed;
  const [first] = sockets;
  if (!first) return undefined;
  const { program } = first;
  const ports = [...new Set(sockets.map((each) => each.port))].filter((each) =>
    sockets.some((socket) => socket.port === each && socket.program === program),
  );
  const wrong = about(server, 'sockets', {
    kind: 'wrong-port',
    server: server.label,
    port,
    program,
    ports,
  });
  const deeper = (await hostPortUsed(closed)) ?? (await wrongMapping(closed, first));
  return deeper
    ? because(wrong, deeper)
    : cause(wrong, await redirect(closed, { port: first.port }));
});

/** The mapping whose host port the client dialed in the container. */
function hostMapping(closed: Closed) {
  const { dial, server, port, sockets } = closed;
  const isServed = (inner: number) =>
    sockets.length === 0 || sockets.some((each) => each.port === inner);
  if (dial.port !== port) return undefined;
  return publishedBy(closed, server).find(
    ({ outer, inner }) => outer === port && inner !== port && isServed(inner),
  );
}

/** The client dialed the container at the port that it has on the host. */
const hostPortUsed = rule('host port inside the network', async (closed: Closed) => {
  const { server, port } = closed;
  const inner = hostMapping(closed)?.inner;
  if (inner === undefined) return undefined;
  return cause(
    about(server, 'ports', { kind: 'host-port-used', port, inner }),
    await redirect(closed, { port: inner }),
  );
});

/** A published port forwarded the request to the closed one. */
const wrongMapping = rule('mapping to a closed port', async (closed: Closed, first: Listening) => {
  const { dial, client, server, address, port: inner, sockets } = closed;
  const outer = dial.port;
  const isMapped =
    !client ||
    publishedBy(closed, server).some((each) => each.outer === outer && each.inner === inner);
  if (!isMapped || dial.address === address) return undefined;
  const meant = sockets.some(({ port }) => port === outer) ? outer : first.port;
  return cause(
    about(server, 'ports', { kind: 'wrong-mapping', outer, inner }),
    await publish(closed, server, outer, meant, `${outer}:${inner}`),
  );
});

/** The ports of a container and of its service. */
const publishedBy = (request: Request, server: Peer) =>
  mappingsOf(server).concat(
    serviceOf(request.q, server)?.record.Endpoint?.Ports?.map((each) => ({
      outer: each.PublishedPort ?? 0,
      inner: each.TargetPort ?? 0,
      isTcp: true,
      isRandom: false,
    })) ?? [],
  );

/** The container listens on a mapping's host port, and not on its container port. */
export const swappedPorts = rule(
  'mapping written backward',
  async (q: Inquiry, node: string, id: string): Answer => {
    const server = await peerOf(q, node, id, Number.MAX_VALUE);
    const mapping =
      server &&
      mappingsOf(server).find(
        ({ outer, inner, isTcp }) => isTcp && listensOn(server, outer) && !listensOn(server, inner),
      );
    if (!mapping) return undefined;
    const { outer, inner } = mapping;
    const probe = { node, command: `nc -z 127.0.0.1 ${inner}` };
    return cause(
      about(server, 'ports', { kind: 'ports-swapped', server: server.label, outer, inner }),
      await publish({ q, probe }, server, inner, outer, `${outer}:${inner}`),
    );
  },
);
