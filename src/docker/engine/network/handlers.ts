/**
 * The /networks API routes (moby `api/server/router/network`). Swarm networks are also listed and inspected
 * here, but the swarm subsystem creates and removes them.
 */
import {
  NETWORK_IN_USE,
  BACKFILLS_LEGACY_FIELDS,
  FILTERS_NETWORKS_BY_USE,
  valueIn,
} from '../../../api/versions/index.ts';
import {
  recordEvidence,
  type ApiCall,
  type ApiError,
  type EndpointSettings,
  type Filters,
  type Network,
  type NetworkResource,
  type RouteParams,
  type Router,
  compareVersions,
  decodeBody,
  filterExact,
  filterLabels,
  filterPattern,
  filterValues,
  hasFilter,
  isApiError,
  isFilters,
  queryFilters,
  queryBool,
  route,
  unknownFilter,
} from '../../../api/index.ts';
import { compareText, goQuote, type Shape } from '../../../lib/go-compat/index.ts';
import { untilFilter } from '../system/time-filter.ts';
import { attachContainer, connectContainer, disconnectContainer } from './connecting.ts'; // deferred
import type { AttachEnd, RemovalEnd } from './contract.ts';
import { createNetwork } from './create.ts'; // deferred
import { noticeEndpoint } from './notices.ts'; // deferred
import { isPredefined } from './endpoint-rules.ts';
import { isChosen, pruneNetworks, removeNetwork } from './prune.ts';
import type { NetworkHost } from './network-host.ts';
import type { NetworkRecord } from './records.ts';
import { inspectedNetwork } from './status.ts'; // deferred
import { networkView, swarmNetworkView } from './views.ts';

const BAD_DANGLING =
  "invalid value for filter 'dangling', must be " + '"true" (or "1"), or "false" (or "0")';
const LIST_FILTERS = ['dangling', 'driver', 'type', 'name', 'id', 'label', 'scope', 'ingress'];
const PRUNE_FILTERS = ['label', 'label!', 'until'];

const ENDPOINT: Shape = {
  struct: 'network.EndpointSettings',
  fields: {
    IPAMConfig: {
      struct: 'network.EndpointIPAMConfig',
      fields: { IPv4Address: 'string', IPv6Address: 'string', LinkLocalIPs: { list: 'string' } },
    },
    Links: { list: 'string' },
    Aliases: { list: 'string' },
    MacAddress: 'string',
    DriverOpts: { map: 'string' },
    GwPriority: 'int',
  },
};
const CONNECT: Shape = {
  struct: 'types.NetworkConnect',
  fields: { Container: 'string', EndpointConfig: ENDPOINT },
};
const DISCONNECT: Shape = {
  struct: 'types.NetworkDisconnect',
  fields: { Container: 'string', Force: 'bool' },
};

export const NETWORK_ROUTES: Router<NetworkHost> = [
  route('GET /networks', list),
  route('GET /networks/', list),
  route('GET /networks/{id:.*}', inspect),
  route('POST /networks/create', (on, call) => createNetwork(on, call)),
  route('POST /networks/prune', prune),
  route('POST /networks/{id:.*}/connect', connect),
  route('POST /networks/{id:.*}/disconnect', disconnect),
  route('DELETE /networks/{id:.*}', remove),
];

/** The cluster's networks known to this manager. */
function swarmNetworks(on: NetworkHost): readonly Network[] {
  return on.swarm?.role() === 'manager' ? on.swarm.networks() : [];
}

function list(on: NetworkHost, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const unknown = unknownFilter(filters, LIST_FILTERS) ?? checkFilters(filters);
  if (unknown) return call.fail(unknown);
  const views = allViews(on).filter(
    (view) => passes(on, view, filters) && isAsked(on, view, filters),
  );
  if (call.inRelease(BACKFILLS_LEGACY_FIELDS))
    return call.json(
      200,
      views.map((view) => ({ ...view, Containers: undefined })),
    );
  if (compareVersions(call.version, '1.28') >= 0) return call.json(200, views);
  // In older API versions, the list included each network's containers.
  const whole = (view: NetworkResource) => {
    const network = on.networks.get(view.Id);
    return network ? on.view(network) : view;
  };
  call.json(200, views.map(whole));
}

/**
 * Applies the `name` filter. The swarm's store matches networks by full name only, so a partial name matches
 * only networks that are present on this node.
 */
function isAsked(on: NetworkHost, { Id, Name }: NetworkResource, filters: Filters): boolean {
  const names = filterValues(filters, 'name');
  if (names.length === 0 || on.networks.has(Id)) return true;
  return names.some((name) => name.toLowerCase() === Name.toLowerCase());
}

/** All networks known to this node. Swarm networks are described as the managers store them. */
export function allViews(on: NetworkHost): NetworkResource[] {
  const cluster = swarmNetworks(on);
  const views = cluster.map((network) => swarmNetworkView(network, on.release));
  for (const network of on.networks.values()) {
    if (cluster.some(({ ID }) => ID === network.id)) continue;
    views.push(networkView(network, false, on.release));
  }
  return views;
}

function checkFilters(filters: Filters): ApiError | undefined {
  for (const type of filterValues(filters, 'type'))
    if (type !== 'custom' && type !== 'builtin')
      return { status: 500, message: `invalid filter: 'type'='${type}'` };
  for (const value of filterValues(filters, 'dangling'))
    if (!['true', 'false', '1', '0'].includes(value)) return { status: 400, message: BAD_DANGLING };
  return undefined;
}

function passes(on: NetworkHost, view: NetworkResource, filters: Filters): boolean {
  if (!filterPattern(filters, 'name', view.Name)) return false;
  if (!filterPattern(filters, 'id', view.Id)) return false;
  if (!filterExact(filters, 'driver', view.Driver)) return false;
  if (!filterExact(filters, 'scope', view.Scope)) return false;
  if (!filterLabels(filters, 'label', view.Labels)) return false;
  const builtin = isPredefined(view.Name);
  const types = filterValues(filters, 'type');
  if (types.length > 0 && !types.includes(builtin ? 'builtin' : 'custom')) return false;
  if (!hasFilter(filters, 'dangling')) return true;
  // Until 29, Docker filters the list before it looks up attached containers, so every user-defined network
  // counts as dangling.
  const wanted = filterValues(filters, 'dangling').some((value) => ['true', '1'].includes(value));
  const isUsed =
    valueIn(on.release, FILTERS_NETWORKS_BY_USE) &&
    (on.networks.get(view.Id)?.endpoints.size ?? 0) > 0;
  return (builtin || isUsed) !== wanted;
}

const TRUE_WORDS = ['1', 't', 'T', 'TRUE', 'true', 'True'];
const FALSE_WORDS = ['0', 'f', 'F', 'FALSE', 'false', 'False'];

function inspect(on: NetworkHost, call: ApiCall, params: RouteParams): void {
  const reference = params['id']!;
  const verbose = call.query.get('verbose') ?? '';
  if (verbose !== '' && !TRUE_WORDS.includes(verbose) && !FALSE_WORDS.includes(verbose)) {
    const reason = `strconv.ParseBool: parsing ${goQuote(verbose)}: invalid syntax`;
    const message = `invalid value for verbose: ${verbose}: ${reason}`;
    return call.fail({ status: 400, message });
  }
  const found = on.ambiguity(reference);
  if (found !== undefined) {
    const message = `${found}: network ${reference} is ambiguous`;
    return call.fail({ status: 400, message });
  }
  const scope = call.query.get('scope') ?? '';
  const network = findAny(on, reference, scope);
  if (!network) return call.fail(on.notFound(reference));
  if ('ID' in network)
    return call.json(200, inspectedNetwork(on, call, swarmNetworkView(network, on.release)));
  const services = TRUE_WORDS.includes(verbose) ? on.serviceViews(network) : undefined;
  call.json(200, inspectedNetwork(on, call, on.view(network), services));
}

/** Searches local networks first, then those known only to the managers. */
function findAny(
  on: NetworkHost,
  reference: string,
  scope: string,
): NetworkRecord | Network | undefined {
  const local = on.findNetwork(reference);
  if (local && (scope === '' || scope === local.scope)) return local;
  if (scope !== '' && scope !== 'swarm') return undefined;
  // Services can also refer to the swarm's records that represent every node's `bridge` and `host` networks.
  const hidden = scope === 'swarm' && on.swarm?.role() === 'manager' ? on.swarm.standIns() : [];
  const cluster = [...swarmNetworks(on), ...hidden];
  const exact = cluster.find(({ ID, Spec }) => ID === reference || Spec.Name === reference);
  if (exact) return exact;
  const prefixed = cluster.filter(({ ID }) => ID.startsWith(reference));
  return prefixed.length === 1 ? prefixed[0] : undefined;
}

function remove(on: NetworkHost, call: ApiCall, params: RouteParams): void {
  const reference = params['id']!;
  const found = on.ambiguity(reference);
  if (found !== undefined) {
    const message = `network ${reference} is ambiguous (${found})`;
    return call.fail({ status: 400, message });
  }
  const network = findAny(on, reference, '');
  if (!network) return call.fail(on.notFound(reference));
  if ('ID' in network || network.scope === 'swarm') {
    if (on.swarm) return on.swarm.handle(call);
    return call.fail(on.notFound(reference));
  }
  if (isPredefined(network.name)) {
    const message = `${network.name} is a pre-defined network and cannot be removed`;
    return call.fail({ status: 403, message });
  }
  const prefix = 'error while removing network: ';
  for (const other of on.networks.values())
    if (network.configOnly && other.configFrom === network.name) {
      const message = `${prefix}configuration network "${network.name}" is in use`;
      return call.fail({ status: 403, message });
    }
  if (network.endpoints.size > 0) {
    const users = [...network.endpoints.values()].map(
      ({ name, id }) => [name, id.slice(0, 12)] as const,
    );
    recordEvidence(on.runtime, {
      kind: 'network-in-use',
      network: network.name,
      users: users.map(([name]) => name),
    });
    const message = call.inRelease(NETWORK_IN_USE)(network.name, network.id, users);
    return call.fail({ status: 403, message });
  }
  removeNetwork(on, network);
  call.empty(204);
}

function connect(on: NetworkHost, call: ApiCall, params: RouteParams): void {
  const decoded = decodeBody(call, CONNECT, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as {
    Container?: string;
    EndpointConfig?: Partial<EndpointSettings> | null;
  };
  const { Container = '', EndpointConfig = null } = body;
  const reference = params['id']!;
  noticeEndpoint(on.runtime, EndpointConfig);
  if (attachContainer(on, reference, Container, EndpointConfig, new Answer(call))) return;
  const refused = connectContainer(on, reference, Container, EndpointConfig);
  if (refused) call.fail(refused);
  else call.empty(200);
}

class Answer implements AttachEnd {
  private readonly call: ApiCall;

  constructor(call: ApiCall) {
    this.call = call;
  }
  done(error: ApiError | undefined): void {
    if (error) this.call.fail(error);
    else this.call.empty(200);
  }
}

function disconnect(on: NetworkHost, call: ApiCall, params: RouteParams): void {
  const decoded = decodeBody(call, DISCONNECT, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as { Container?: string; Force?: boolean };
  const { Container = '', Force = queryBool(call, 'force') } = body;
  const refused = disconnectContainer(on, params['id']!, Container, Force);
  if (refused) call.fail(refused);
  else call.empty(200);
}

function prune(on: NetworkHost, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const unknown = unknownFilter(filters, PRUNE_FILTERS);
  if (unknown) return call.fail(unknown);
  const until = untilFilter(filters, on.clock.now());
  if (typeof until === 'object') return call.fail({ status: 500, ...until });
  // Try to remove every swarm network that matches the filters, since that is the only way to learn which ones
  // are still in use.
  const unwanted = swarmNetworks(on)
    .filter(({ Spec }) => Spec.Ingress !== true)
    .filter(({ Spec, CreatedAt }) => isChosen(Spec.Labels, CreatedAt, filters, on.clock.now()))
    .sort((a, b) => compareText(a.ID, b.ID));
  const end = new Pruning(on, call, filters);
  if (unwanted.length === 0) end.removed([]);
  else on.swarm!.removeUnused(unwanted, end);
}

/** Prunes swarm networks first, then local ones. */
class Pruning implements RemovalEnd {
  private readonly on: NetworkHost;
  private readonly call: ApiCall;
  private readonly filters: Filters;

  constructor(on: NetworkHost, call: ApiCall, filters: Filters) {
    this.on = on;
    this.call = call;
    this.filters = filters;
  }

  removed(names: readonly string[]): void {
    const all = [...names, ...pruneNetworks(this.on, this.filters)];
    this.call.json(200, { NetworksDeleted: all.length === 0 ? null : all });
  }
}
