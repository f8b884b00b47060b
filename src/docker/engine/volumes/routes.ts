/** The `/volumes` API routes (moby `api/server/router/volume`). */
import { PRUNE_KEEPS_NAMED_VOLUMES, BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import { SECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import {
  decodeBody,
  isApiError,
  isFilters,
  NOTICES,
  queryFilters,
  queryBool,
  route,
  unknownFilter,
  type ApiCall,
  type ApiError,
  type Labels,
  type Router,
  type RouteParams,
  compareVersions,
  filterValues,
} from '../../../api/index.ts';
import type { Shape } from '../../../lib/go-compat/index.ts';
import { volumeUsers } from '../containers/lifecycle.ts';
import type { EngineCore } from '../core.ts';
import { describeVolume } from './volumes.ts';

const CREATE: Shape = {
  struct: 'volume.VolumeCreateBody',
  fields: {
    Name: 'string',
    Driver: 'string',
    DriverOpts: { map: 'string' },
    Labels: { map: 'string' },
    ClusterVolumeSpec: 'any',
  },
};

/** Time that the engine spends searching for a missing plugin. */
const PLUGIN_SEARCH_US = 15 * SECOND_US;

/** Fails an API call after a delay, when the search for a missing volume plugin times out. */
class LateRefusal implements Wakeable {
  private readonly call: ApiCall;
  private readonly error: ApiError;

  constructor(call: ApiCall, error: ApiError) {
    this.call = call;
    this.error = error;
  }
  wake(): void {
    this.call.fail(this.error);
  }
}

function volumesInUse(core: EngineCore): Set<string> {
  const names = new Set<string>();
  for (const container of core.disk.containers.values())
    for (const mount of container.mounts) if (mount.kind === 'volume') names.add(mount.source);
  return names;
}

function readFilters(call: ApiCall, known: readonly string[]) {
  const filters = queryFilters(call);
  if (!isFilters(filters)) {
    const message = `error reading volume filters: ${filters.message}`;
    return { status: 400, message } satisfies ApiError;
  }
  return unknownFilter(filters, known) ?? filters;
}

function list(core: EngineCore, call: ApiCall): void {
  const filters = readFilters(call, ['dangling', 'name', 'driver', 'label']);
  if ('status' in filters) return call.fail(filters);
  const volumes = core.volumes.list(filters, volumesInUse(core));
  if (isApiError(volumes)) return call.fail(volumes);
  call.json(200, {
    Volumes: volumes.map((volume) => describeVolume(core.disk.root, volume)),
    Warnings: null,
  });
}

function inspect(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const volume = core.volumes.get(name);
  const what = name === '' ? 'get' : `get ${name}`;
  if (!volume) return call.fail({ status: 404, message: `${what}: no such volume` });
  call.json(200, describeVolume(core.disk.root, volume));
}

function create(core: EngineCore, call: ApiCall): void {
  const decoded = decodeBody(call, CREATE, 'read-json');
  if (isApiError(decoded)) return call.fail(decoded);
  const body = (decoded.value ?? {}) as {
    Name?: string;
    Driver?: string;
    DriverOpts?: Labels;
    Labels?: Labels;
    ClusterVolumeSpec?: object | null;
  };
  const { Name: name = '', Driver: driver = '', DriverOpts: options, Labels: labels } = body;
  const isCluster = Boolean(body.ClusterVolumeSpec) && call.speaks('1.42');
  if (isCluster) {
    if (core.swarm?.status().ControlAvailable !== true) return call.fail(NOT_A_MANAGER);
    if (name === '')
      return call.fail({
        status: 400,
        message: 'rpc error: code = InvalidArgument desc = meta: name must be provided',
      });
    core.runtime.notice('cluster volumes', NOTICES.clusterVolume);
  }
  const volume = isCluster
    ? core.volumes.create(name, '', null, labels ?? null)
    : core.volumes.create(name, driver, options ?? null, labels ?? null);
  if (!isApiError(volume)) return call.json(201, describeVolume(core.disk.root, volume));
  if (!volume.message.endsWith('not found')) return call.fail(volume);
  core.runtime.setTimer(PLUGIN_SEARCH_US, new LateRefusal(call, volume), 'refuse');
}

function remove(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const refusal = core.volumes.remove(name, volumeUsers(core, name), queryBool(call, 'force'));
  if (refusal) call.fail(refusal);
  else call.empty(204);
}

function prune(core: EngineCore, call: ApiCall): void {
  const parsed = queryFilters(call);
  if (!isFilters(parsed)) return call.fail({ status: 500, message: parsed.message });
  const keeps = core.inRelease(PRUNE_KEEPS_NAMED_VOLUMES);
  const filters = readFilters(call, ['label', 'label!', ...(keeps ? ['all'] : [])]);
  if ('status' in filters) return call.fail(filters);
  // For clients older than API 1.42, prune covers named volumes as well as anonymous ones.
  const all =
    compareVersions(call.version, '1.42') < 0 ||
    filterValues(filters, 'all').some((value) => /^(1|t|true)$/i.test(value));
  const { names, bytes } = core.volumes.prune(filters, volumesInUse(core), keeps && !all);
  call.json(200, { VolumesDeleted: names, SpaceReclaimed: bytes });
}

const NOT_A_MANAGER: ApiError = {
  status: 503,
  message:
    'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect ' +
    'this node to swarm and try again.',
};
const CLUSTER_VOLUMES = 'cluster volumes (CSI)';
const NO_CLUSTER_VOLUMES: ApiError = { status: 501, message: `not simulated: ${CLUSTER_VOLUMES}` };

function update(core: EngineCore, call: ApiCall): void {
  if (!call.speaks('1.42') && call.inRelease(BACKFILLS_LEGACY_FIELDS))
    return call.fail({
      status: 400,
      message: 'PUT /volumes/{name:.*} requires minimum API version 1.42',
    });
  if (core.swarm?.status().ControlAvailable === true) return call.fail(NO_CLUSTER_VOLUMES);
  const message = 'volume update only valid for cluster volumes, but swarm is unavailable';
  call.fail({ status: 503, message });
}

export const VOLUME_ROUTES: Router<EngineCore> = [
  route('GET /volumes', list),
  route('GET /volumes/{name:.*}', inspect),
  route('POST /volumes/create', create),
  route('POST /volumes/prune', prune),
  { ...route('PUT /volumes/{name:.*}', update), missing: CLUSTER_VOLUMES, since: '1.42' },
  route('DELETE /volumes/{name:.*}', remove),
];
