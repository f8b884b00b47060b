/** The text of facts about requests and networks. Each entry's parameter defines its fact's values. */
import { REFUSAL_WORDS } from '../refusals/words.ts';
import { t, translated } from '../../../i18n/index.ts';
import type { RequestOutcome } from '../../../api/index.ts';
import { SERVICE_WORDS } from '../swarm/service-words.ts';
import { SWARM_WORDS } from '../swarm/words.ts';
import { list, names, type FactsOf, type Values } from './values.ts';

type Failed = Values<'client' | 'target', 'status'> & { outcome: RequestOutcome | 'reset' };
type Ports = { ports: readonly number[] };

const OUTCOMES: Readonly<Record<Failed['outcome'], (f: Failed) => string>> = {
  'unknown-name': (f) => t`\`${f.client}\` couldn't resolve the name \`${f.target}\`.`,
  'no-dns': (f) => t`\`${f.client}\` got no DNS answer for \`${f.target}\`.`,
  'no-socket': (f) => t`\`${f.client}\` found no Unix socket at \`${f.target}\`.`,
  refused: (f) =>
    t`\`${f.client}\` couldn't connect to \`${f.target}\`: the connection was refused.`,
  unreachable: (f) => t`\`${f.client}\` couldn't reach \`${f.target}\`.`,
  timeout: (f) => t`\`${f.client}\` timed out trying to reach \`${f.target}\`.`,
  closed: (f) =>
    t`\`${f.client}\` connected to \`${f.target}\`, but the connection closed without a response.`,
  reset: (f) => t`The connection from \`${f.client}\` to \`${f.target}\` was reset.`,
  silent: (f) => t`\`${f.client}\` connected to \`${f.target}\`, but no complete response arrived.`,
  'not-tls': (f) => t`\`${f.client}\` couldn't open a TLS connection to \`${f.target}\`.`,
  http: (f) => t`\`${f.client}\` got HTTP status ${f.status} from \`${f.target}\`.`,
};

const REQUEST_WORDS = {
  'request-failed': (f: Failed) => OUTCOMES[f.outcome](f),
  'name-in-page': (f: Values<'name'>) =>
    t`A page's scripts run in the browser, outside Docker's networks, so \`${f.name}\` means nothing to them. Use a published port, or a path that the page's own server forwards.`,
  'cors-blocked': (f: Values<'origin' | 'target'>) =>
    t`The browser blocked a request from the page at \`${f.origin}\` to \`${f.target}\`. That is another origin, so its server must allow the request (CORS).`,
  'cors-header': (f: Values<'header' | 'value'>) =>
    t`The server's response has no \`${f.header}\` header that allows \`${f.value}\`.`,
  'preflight-header': (f: Values<'header' | 'value'>) =>
    t`The browser first asked for permission with an \`OPTIONS\` request, called a preflight. The response has no \`${f.header}\` header that allows \`${f.value}\`.`,
  'preflight-status': (f: Values<never, 'status'>) =>
    t`The browser first asked for permission with an \`OPTIONS\` request, called a preflight. The server answered with status ${f.status}, instead of 200 or 204.`,
  'server-answered': (f: Values<'server', 'status'>) =>
    t`\`${f.server}\` answered with HTTP status ${f.status}.`,
  'upstream-stopped': (f: Values<'server' | 'upstream', 'status'>) =>
    t`\`${f.server}\` answered ${f.status}, because \`${f.upstream}\` wasn't running.`,
  'path-forwarded': (f: Values<'proxy' | 'target' | 'path'>) =>
    t`\`${f.proxy}\` asked \`${f.target}\` for the path \`${f.path}\`.`,
  'plain-http': (f: Values<never, 'port'>) =>
    t`The server on port ${f.port} speaks plain HTTP, not HTTPS.`,
  'not-http': (f: Values<'program', 'port'>) =>
    t`Port ${f.port} belongs to \`${f.program}\`, which doesn't speak HTTP. It needs its own client.`,
  'target-stopped': (f: Values<'server'>) => t`\`${f.server}\` wasn't running.`,
  'server-ended': (f: Values<'server'>) =>
    t`\`${f.server}\` stopped, which ends all connections to it.`,
  'target-hung': (f: Values<'server'>) =>
    t`\`${f.server}\` hung because of \`chaos hang\`. Its container kept running and accepting connections, but its processes didn't respond.`,
  'connection-dead': (f: Values<'client' | 'server'>) =>
    t`\`${f.server}\` restarted, which closed all connections to it, and \`${f.client}\` hasn't connected again. A client must replace a dead connection, as a pool does.`,
  'fault-injected': (f: Values<'fault' | 'command'>) =>
    t`A fault was injected (${translated(f.fault)}). On a copy of the cluster, the failure lasted until \`${f.command}\` ended that fault.`,
  'fault-withheld': () => t`This lab hides the rest of the cause until you have solved it.`,
  'single-replica': (f: Values<'service'>) =>
    t`\`${f.service}\` has only one replica, so no other task could take the request.`,
  'hang-unchecked': (f: Values<'service'>) =>
    t`\`${f.service}\` has no health check, so Swarm doesn't replace a task that hangs.`,
  'advice-followed': (f: Values<'text' | 'path', 'line'>) =>
    t`The usual remedy is \`${f.text}\`, but line ${f.line} of \`${f.path}\` already has that.`,
  'broken-version': (f: Values<'server' | 'image'>) =>
    t`\`${f.server}\` runs \`${f.image}\`, a version that is broken on purpose.`,
  'route-dropped': (f: Values<'proxy' | 'service'>) =>
    t`\`${f.proxy}\` had no route to \`${f.service}\`, which had no running task when the proxy last polled Swarm.`,
  'no-router': (f: Values<'proxy' | 'target'>) =>
    t`\`${f.proxy}\` has no router that matches \`${f.target}\`.`,
  'labels-on-containers': (f: Values<'name'>) =>
    t`The routing labels of \`${f.name}\` are on its containers. In a swarm, Traefik reads the service's labels, which go under \`deploy\` in a stack file.`,
  'provider-missing': (f: Values<'name' | 'provider'>) =>
    t`Traefik doesn't read the labels of \`${f.name}\`, because its \`${f.provider}\` provider isn't enabled.`,
  'not-enabled': (f: Values<'name'>) =>
    t`Traefik skips \`${f.name}\`, which lacks the label \`traefik.enable=true\`.`,
  'traefik-no-engine': (f: Values<'error'>) =>
    t`Traefik can't read any labels, because its request to Docker failed: \`${f.error}\``,
  'traefik-api-too-old': (f: Values<'image' | 'api' | 'replacement'>) =>
    t`\`${f.image}\` only uses Engine API ${f.api}, which this engine rejects as too old, so Traefik can't read any labels. Use \`${f.replacement}\`.`,
  'traefik-unhealthy': (f: Values<'workload'>) =>
    t`Traefik skips \`${f.workload}\` until its health check passes.`,
  'traefik-no-network': (f: Values<'workload'>) =>
    t`Traefik skips \`${f.workload}\`, which has no network. Attach both to the same overlay network.`,
  'traefik-bad-label': (f: Values<'workload' | 'subject' | 'error'>) =>
    t`Traefik skips all labels of \`${f.workload}\`, because \`${f.subject}\` is invalid: \`${f.error}\``,
  'traefik-both-providers': (f: Values<'workload'>) =>
    t`Traefik skips \`${f.workload}\`, which has both \`traefik.docker\` and \`traefik.swarm\` labels. Keep only the \`traefik.swarm\` ones.`,
  'traefik-no-port': (f: Values<'workload' | 'subject'>) =>
    t`Traefik skips \`${f.workload}\`, because it doesn't know its port. Add the label \`traefik.http.services.${f.subject}.loadbalancer.server.port\`.`,
  'traefik-bad-port': (f: Values<'workload' | 'subject'>) =>
    t`The labels of \`${f.workload}\` give the port \`${f.subject}\`, which isn't a number.`,
  'traefik-many-services': (f: Values<'workload' | 'router'>) =>
    t`\`${f.workload}\` defines several Traefik services, so the router needs the label \`traefik.http.routers.${f.router}.service\`.`,
  'traefik-conflict': (f: Values<'workload' | 'subject'>) =>
    t`\`${f.workload}\` and another container define \`${f.subject}\` in different ways, so Traefik drops both definitions. Give each its own name.`,
  'traefik-bad-rule': (f: Values<'router' | 'error'>) =>
    t`Traefik drops the router \`${f.router}\`, because its rule is invalid: \`${f.error}\``,
  'traefik-no-entry-point': (f: Values<'router' | 'subject'>) =>
    t`Traefik drops the router \`${f.router}\`, because there is no entry point named \`${f.subject}\`.`,
  'traefik-no-middleware': (f: Values<'router' | 'subject'>) =>
    t`Traefik drops the router \`${f.router}\`, because nothing defines the middleware \`${f.subject}\`.`,
  'traefik-bad-middleware': (f: Values<'router' | 'subject'>) =>
    t`Traefik drops the router \`${f.router}\`, because the middleware \`${f.subject}\` has more than one type. Define one middleware for each.`,
  'traefik-no-service': (f: Values<'router' | 'subject'>) =>
    t`Traefik drops the router \`${f.router}\`, because no label defines the Traefik service \`${f.subject}\`.`,
  'route-ambiguous': (f: Values<'workload' | 'network' | 'label'>) =>
    t`\`${f.workload}\` has several networks, and Traefik picks one at random. It picked \`${f.network}\`, which Traefik isn't attached to. Add the label \`${f.label}\`.`,
  'proxy-polls': (f: Values<'proxy', 'seconds'>) =>
    t`\`${f.proxy}\` asks Swarm for the running tasks only every ${f.seconds} s, so its routes can be out of date.`,
  'target-paused': (f: Values<'server'>) =>
    t`\`${f.server}\` is paused, so its processes can't respond.`,
  'target-started-later': (f: Values<'server'>) =>
    t`\`${f.server}\` wasn't running yet. It started after the request.`,
  'recently-started': (f: Values<'server'>) =>
    t`\`${f.server}\` started only recently. Try again to see whether it needs more time.`,
  'too-early': (f: Values<'server', 'port'> & { hasDependsOn: boolean }) =>
    f.hasDependsOn
      ? t`\`${f.server}\` had started, but wasn't listening on port ${f.port} yet. \`depends_on\` waits until a server is ready only with \`condition: service_healthy\` and a health check that tests the port.`
      : t`\`${f.server}\` had started, but wasn't listening on port ${f.port} yet. The request came too early.`,
  'stale-address': (f: Values<'client' | 'server' | 'old' | 'address'>) =>
    t`\`${f.client}\` still uses the address ${f.old}, but \`${f.server}\` has moved to ${f.address}. A container's address can change whenever it starts.`,
  'address-unused': (f: Values<'address'>) =>
    t`No container on the network had the address ${f.address}.`,
  'internet-simulated': () =>
    t`Drydock simulates only a few Internet hosts, and only over plain HTTP.`,
};

const PORT_WORDS = {
  'wrong-port': (f: Values<'server' | 'program', 'port'> & Ports) =>
    t`Nothing in \`${f.server}\` listens on port ${f.port}. \`${f.program}\` listens on ${list(f.ports)}.`,
  'nothing-listens': (f: Values<'server'>) =>
    t`Nothing in \`${f.server}\` was listening on any port. Publishing or exposing a port doesn't start a server.`,
  'server-replaced': (f: Values<'server' | 'command' | 'original'>) =>
    t`\`${f.server}\` runs \`${f.command}\` instead of its image's command, \`${f.original}\`.`,
  'host-port-used': (f: Values<never, 'port' | 'inner'>) =>
    t`${f.port} is the port on the host. Containers use the container port, ${f.inner}.`,
  'wrong-mapping': (f: Values<never, 'outer' | 'inner'>) =>
    t`Host port ${f.outer} is published to container port ${f.inner}. The second number in \`${f.outer}:${f.inner}\` must be the port that the server listens on.`,
  'ports-swapped': (f: Values<'server', 'outer' | 'inner'>) =>
    t`The ports of \`${f.server}\` are swapped in \`${f.outer}:${f.inner}\`. The host port comes first, and the container port second.`,
  'loopback-only': (f: Values<'server' | 'program' | 'address', 'port'>) =>
    t`\`${f.program}\` listens only on ${f.address}:${f.port}, which can't be reached from outside \`${f.server}\`. It must listen on 0.0.0.0.`,
  'ipv4-only': (f: Values<'program' | 'host'>) =>
    t`\`${f.host}\` resolved to the IPv6 address ::1, but \`${f.program}\` listens only on IPv4. Use 127.0.0.1.`,
  'mesh-ipv4-only': (f: Values<never, 'port'>) =>
    t`The request used IPv6, but before Docker 29.8, the routing mesh serves port ${f.port} only over IPv4. Use an IPv4 address, such as 127.0.0.1.`,
  'localhost-is-self': (f: Values<'client' | 'host' | 'server', 'port'>) =>
    t`Inside \`${f.client}\`, \`${f.host}\` is that container itself. Port ${f.port} belongs to another container, \`${f.server}\`.`,
  'localhost-not-host': (f: Values<'client' | 'host' | 'program', 'port'>) =>
    t`Inside \`${f.client}\`, \`${f.host}\` is that container itself. \`${f.program}\` listens on port ${f.port} of the host.`,
  'socket-is-local': (f: Values<'server', 'port'>) =>
    t`A Unix socket reaches only a server in the same container or host, but the database runs in \`${f.server}\`. Connect over TCP to its port ${f.port}. Database clients use the socket if no host is given, and MySQL's also for \`localhost\`.`,
  'localhost-closed': (f: Values<'client' | 'host', 'port'>) =>
    t`Inside \`${f.client}\`, \`${f.host}\` is that container itself, and nothing there was listening on port ${f.port}.`,
  'port-closed': (f: Values<'node', 'port'> & Ports) =>
    f.ports.length > 0
      ? t`Nothing on \`${f.node}\` published or listened on port ${f.port}. Its containers published ${list(f.ports)}.`
      : t`Nothing on \`${f.node}\` published or listened on port ${f.port}.`,
  'not-published': (f: Values<'server', 'port'> & { isExposed: boolean }) =>
    f.isExposed
      ? t`\`${f.server}\` exposes port ${f.port}, but doesn't publish it. \`EXPOSE\` only documents a port; \`-p\` or \`ports\` publishes it.`
      : t`\`${f.server}\` listens on port ${f.port}, but doesn't publish it with \`-p\` or \`ports\`.`,
  'run-publishes-nothing': (f: Values<'server'>) =>
    t`\`${f.server}\` was started by \`docker compose run\`, which publishes a service's ports only with \`--service-ports\`.`,
  'published-elsewhere': (f: Values<'server', 'inner' | 'outer'> & { isRandom: boolean }) =>
    f.isRandom
      ? t`\`${f.server}\` names no host port for its port ${f.inner}, so Docker chose ${f.outer}.`
      : t`${f.inner} is the port inside \`${f.server}\`. On the host, it is published as ${f.outer}.`,
  'published-on-address': (f: Values<'address', 'port'>) =>
    t`Port ${f.port} is published only on ${f.address}, not on the host's other addresses.`,
  'published-on-node': (f: Values<'server' | 'node', 'port'>) =>
    t`\`${f.server}\` publishes port ${f.port} only on the node that it runs on, \`${f.node}\`.`,
  'published-as-udp': (f: Values<'server', 'port'>) =>
    t`\`${f.server}\` publishes port ${f.port} for UDP, but the request used TCP.`,
  'publish-after-image': (f: Values<'server'>) =>
    t`\`-p\` came after the image name, so Docker passed it to the command of \`${f.server}\` instead of publishing a port.`,
  'host-network-ports': (f: Values<'server'>) =>
    t`\`${f.server}\` uses the host's network, where Docker ignores published ports. Its server listens directly on the host.`,
  'port-unavailable': (f: Values<'program', 'port'>) =>
    t`\`${f.program}\` couldn't listen on port ${f.port}.`,
  'publish-failed': (f: Values<never, 'port'>) =>
    t`Docker couldn't publish port ${f.port} on the host.`,
  'port-held-by-container': (f: Values<'holder', 'port'>) =>
    t`The container \`${f.holder}\` was already using port ${f.port}. Only one container or process can have it at a time.`,
  'port-held-by-process': (f: Values<'program' | 'place', 'port'>) =>
    t`The process \`${f.program}\` was already listening on port ${f.port} of \`${f.place}\`.`,
  'binds-virtual-ip': (f: Values<'address' | 'service'>) =>
    t`${f.address} is the virtual IP of the service \`${f.service}\`. It belongs to the load balancer, so a task can't listen on it. Use 0.0.0.0.`,
  'foreign-address': (f: Values<'address' | 'place'>) =>
    t`${f.address} isn't an address of \`${f.place}\`. Use 0.0.0.0 for all of its addresses.`,
};

const NETWORK_WORDS = {
  'no-network': (f: Values<'container'>) =>
    t`\`${f.container}\` isn't connected to any network. It has only a loopback interface.`,
  'network-owner-restarted': (f: Values<'sidecar' | 'owner'>) =>
    t`\`${f.owner}\` was restarted or recreated, and got a new network namespace. \`${f.sidecar}\` is still in the old one, which has no network.`,
  'internal-network': (f: Values<'container' | 'network'>) =>
    t`\`${f.container}\` is on the internal network \`${f.network}\`, which no traffic can enter or leave.`,
  'default-bridge': (f: Values<'client'>) =>
    t`\`${f.client}\` is on the default bridge network, which has no DNS for container names. Names work between containers on the same user-defined network.`,
  'different-networks': (f: Values<'client' | 'server'> & { own: string[]; theirs: string[] }) =>
    t`\`${f.client}\` and \`${f.server}\` share no network. \`${f.client}\` is on ${names(f.own)}, and \`${f.server}\` is on ${names(f.theirs)}.`,
  'different-projects': (f: Values<'own' | 'theirs'>) =>
    t`They belong to the Compose projects \`${f.own}\` and \`${f.theirs}\`, and each project gets its own networks.`,
  'different-hosts': (f: Values<'server' | 'node'>) =>
    t`\`${f.server}\` runs on another host, \`${f.node}\`. Only a shared overlay network connects containers across hosts.`,
  'no-icc': () => t`The network has inter-container communication (\`icc\`) turned off.`,
  'name-from-host': (f: Values<'name'>) =>
    t`Only containers on the same Docker network can resolve \`${f.name}\`. From the host, use \`localhost\` and a published port.`,
  'name-in-build': (f: Values<'name'>) =>
    t`A build step isn't connected to the networks of your containers, so it can't reach \`${f.name}\`.`,
  'host-network-names': (f: Values<'container'>) =>
    t`\`${f.container}\` uses the host's network, so it takes no part in Docker's DNS for container names.`,
  'no-host-alias': () =>
    t`On Linux, \`host.docker.internal\` exists only if you add it with \`--add-host\` or \`extra_hosts\`, as \`host.docker.internal:host-gateway\`.`,
  'service-not-started': (f: Values<'name'>) =>
    t`The Compose service \`${f.name}\` has no container. A name resolves only while its container runs.`,
  'localhost-in-build': (f: Values<never, 'port'>) =>
    t`Nothing in this build step listens on port ${f.port}. Each \`RUN\` has its own \`localhost\`, without the servers of the host or of earlier steps.`,
  'idle-command': (f: Values<'server' | 'command'>) =>
    t`\`${f.server}\` only runs \`${f.command}\`, which starts no server.`,
  'name-malformed': (f: Values<'name'>) =>
    t`\`${f.name}\` isn't a host name. A host name has no scheme, port, path, quotes or spaces.`,
  'name-unknown': (f: Values<'name' | 'client'> & { known: string[] }) =>
    f.known.length > 0
      ? t`No container or service is named \`${f.name}\`. On its networks, \`${f.client}\` can reach ${names(f.known)}.`
      : t`No container or service is named \`${f.name}\`.`,
  'dns-server-silent': (f: Values<'server'>) =>
    t`No DNS server answers at the configured address, ${f.server}.`,
  'no-forwarding': (f: Values<'node'>) =>
    t`IP forwarding is off on \`${f.node}\`, so it doesn't route its containers' packets.`,
  'balancer-no-forwarding': (f: Values<'node'>) =>
    t`IP forwarding is off in the load balancer's network namespace on \`${f.node}\`, so the tasks' replies don't get back.`,
  'no-masquerade': (f: Values<'node'>) =>
    t`Docker's \`MASQUERADE\` rule is missing on \`${f.node}\`, so replies can't find their way back to containers.`,
  'firewall-rule': (f: Values<'node' | 'traffic' | 'rule'>) =>
    t`The firewall on \`${f.node}\` blocked ${f.traffic}. The first rule that matched was \`${f.rule}\`.`,
  'firewall-policy': (f: Values<'node' | 'traffic' | 'rule'>) =>
    t`The firewall on \`${f.node}\` blocked ${f.traffic}. No rule allowed it, and the default policy is \`${f.rule}\`.`,
  'mesh-rule-deleted': (f: Values<'node', 'port'>) =>
    t`Docker's NAT rule for port ${f.port} was deleted on \`${f.node}\`, so requests don't enter the routing mesh. Docker writes its rules again when it starts.`,
  'allow-rule-too-late': (f: Values<'rule'>) =>
    t`The rule \`${f.rule}\` comes later in the chain, so it never applies.`,
  'allow-rule-for-tcp': (f: Values<'rule'>) =>
    t`The rule \`${f.rule}\` opens the port only for TCP, but this traffic is UDP.`,
  'firewall-outside': (f: Values<'node' | 'traffic'>) =>
    t`A firewall in front of \`${f.node}\` blocked ${f.traffic}.`,
  'overlay-blocked': (f: Values<'node' | 'traffic'>) =>
    t`Overlay traffic to or from \`${f.node}\` was lost. It travels between nodes as ${f.traffic}.`,
  'mtu-exceeded': (f: Values<'node', 'bytes' | 'mtu'>) =>
    t`A packet of ${f.bytes} bytes was dropped at \`${f.node}\`, where the MTU is ${f.mtu}. Small packets still get through.`,
  'ipvs-expired': (f: Values<never, 'seconds'>) =>
    t`The service's load balancer (IPVS) forgot the connection after ${f.seconds} idle seconds. Send TCP keepalives more often than that, or bypass it with \`--endpoint-mode dnsrr\`.`,
  'backlog-full': (f: Values<'server', 'limit'>) =>
    t`\`${f.server}\` didn't accept connections fast enough. Its backlog of ${f.limit} was full, so the kernel dropped new ones.`,
  'network-missing': (f: Values<'network'>) => t`The network \`${f.network}\` didn't exist.`,
  'network-prefixed': (f: Values<'network' | 'actual'>) =>
    t`There is no network \`${f.network}\`. Compose puts the project's name in front, so it is called \`${f.actual}\`.`,
  'network-replaced': (f: Values<'network'>) =>
    t`The container's network \`${f.network}\` was removed. A container refers to its network by ID, so it must be recreated.`,
  'network-missing-external': (f: Values<'network'>) =>
    t`The network \`${f.network}\` didn't exist. It is declared as \`external\`, so Docker doesn't create it.`,
  'network-not-attachable': (f: Values<'network'>) =>
    t`The overlay network \`${f.network}\` was created without \`--attachable\`, so only services can use it.`,
  'network-local-scope': (f: Values<'network'>) =>
    t`\`${f.network}\` is a local network of one node. Services need a swarm network, such as an overlay.`,
  'network-in-use': (f: Values<'network'> & { users: readonly string[] }) =>
    t`The network \`${f.network}\` was still in use by ${names(f.users)}.`,
  'network-not-created': (f: Values<'network' | 'node'>) =>
    t`\`${f.node}\` couldn't create the network \`${f.network}\`.`,
  'pools-exhausted': (f: Values<never, 'count'> & { largest: string[] }) =>
    t`The daemon's address pools had no free subnet. Each bridge network takes one, even if it is unused, and this host has ${f.count}. The largest include ${names(f.largest)}.`,
  'subnet-overlaps': (f: Values<'subnet' | 'other' | 'node'>) =>
    t`The subnet ${f.subnet} overlaps that of \`${f.other}\`, a local network on \`${f.node}\`.`,
};

export const NET_WORDS = {
  ...REQUEST_WORDS,
  ...PORT_WORDS,
  ...NETWORK_WORDS,
  ...SERVICE_WORDS,
  ...SWARM_WORDS,
  ...REFUSAL_WORDS,
};
export type NetFact = FactsOf<typeof NET_WORDS>;
