/** The Engine API's `/containers` routes (moby `api/server/router/container`). */
import {
  compareVersions,
  decodeBody,
  filterLabels,
  hasFilter,
  isApiError,
  isFilters,
  queryFilters,
  queryBool,
  route,
  unknownFilter,
  type ApiCall,
  type Route,
  type ApiError,
  type Handler,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import { parseAtoi } from '../../../lib/go-compat/index.ts';
import {
  FOLLOWS_CLIENT,
  WARNS_OF_KERNEL_MEMORY,
  BAD_NUMBER_STATUS,
} from '../../../api/versions/index.ts';
import { AnswerEmpty, type Completion } from '../core.ts';
import type { EngineParts } from '../parts.ts';
import { untilFilter } from '../system/time-filter.ts';
import type { Container } from './container.ts';
import { chooseName, createContainer } from './create.ts'; // deferred
import { noticeHostConfig } from './notices.ts'; // deferred
import {
  CREATE_SHAPE,
  RESOURCE_FIELDS,
  RESTART_POLICY_SHAPE,
  type CreateRequest,
  type HostConfig,
} from './host-config.ts';
import { setLimits } from './cgroups.ts'; // deferred
import { removeLink } from './links.ts'; // deferred
import { understand } from './older-requests.ts'; // deferred
import { openLogs } from './log-stream.ts'; // deferred
import { openStats } from './stats.ts'; // deferred
import { openTop } from './top.ts'; // deferred
import { resourceWarnings } from './validate-resources.ts'; // deferred
import { updateHostConfig } from './update.ts'; // deferred
import { inspectContainer, LIST_FILTERS, listContainers, writtenBytes } from './view.ts';
import { openWait } from './waits.ts';
import { containerFor, listedContainerFor } from './versions.ts'; // deferred

/** A 304 response has no body; other error responses do. */
class AnswerOrNotModified implements Completion {
  private readonly call: ApiCall;

  constructor(call: ApiCall) {
    this.call = call;
  }
  done(error: ApiError | undefined): void {
    if (!error) this.call.empty(204);
    else if (error.status === 304) this.call.empty(304);
    else this.call.fail(error);
  }
}

type ContainerHandler = (engine: EngineParts, call: ApiCall, container: Container) => void;

/** Wraps a handler so that the container is looked up first. */
function withContainer(handler: ContainerHandler): Handler<EngineParts> {
  return (engine, call, { name = '' }) => {
    const container = engine.core.container(name);
    if (isApiError(container)) call.fail(container);
    else handler(engine, call, container);
  };
}

function list(engine: EngineParts, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const limitText = call.query.get('limit') ?? '';
  const limit = limitText === '' ? 0 : parseAtoi(limitText);
  if (typeof limit === 'object')
    return call.fail({ status: call.inRelease(BAD_NUMBER_STATUS), ...limit });
  const unknown = unknownFilter(filters, LIST_FILTERS);
  if (unknown) return call.fail(unknown);
  const options = { all: queryBool(call, 'all'), size: queryBool(call, 'size'), limit };
  const containers = listContainers(engine.core, filters, options);
  if (isApiError(containers)) call.fail(containers);
  else
    call.json(
      200,
      containers.map((summary) => listedContainerFor(call, engine.core.disk, summary)),
    );
}

/**
 * Whether the request body has any container config field. Go's JSON decoder leaves the embedded config
 * struct nil until it sees one.
 */
function hasConfig(body: unknown): boolean {
  const { HostConfig: _host, NetworkingConfig: _network, ...own } = (body ?? {}) as CreateRequest;
  // Don't count `Memory` and similar fields: old clients sent them at the top level, but they belong to the
  // host config.
  return Object.keys(own).some((name) => Object.hasOwn(CREATE_SHAPE.fields, name));
}

function create(engine: EngineParts, call: ApiCall): void {
  const decoded = decodeBody(call, CREATE_SHAPE, 'container');
  if (isApiError(decoded)) return call.fail(decoded);
  if (!hasConfig(decoded.value)) {
    const message = 'Config cannot be empty in order to create a container';
    return call.fail({ status: 400, message });
  }
  const sent = decoded.value as CreateRequest;
  const understood = call.inRelease(FOLLOWS_CLIENT)
    ? understand(call, sent)
    : { request: sent, warnings: [] };
  if (isApiError(understood)) return call.fail(understood);
  const created = createContainer(engine.core, understood.request, {
    name: call.query.get('name') ?? '',
    platform: call.query.get('platform') ?? '',
  });
  if (isApiError(created)) return call.fail(created);
  keepOrigin(engine, call, created.container);
  const Warnings = [...created.warnings, ...understood.warnings];
  engine.answerLater(call, 201, { Id: created.container.id, Warnings });
}

function keepOrigin({ core }: EngineParts, { origin }: ApiCall, container: Container): void {
  if (!origin) return;
  container.settings = origin.settings;
  if (origin.replaces === undefined) return;
  const before = core.container(origin.replaces);
  if (!isApiError(before)) container.settingsBefore = before.settings;
}

/** The longest body that a start request may have, in bytes. Old clients send "null" or "{}". */
const START_BODY_MAX = 7;

function start(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  if (call.body.length > START_BODY_MAX) {
    const message =
      'starting container with non-empty request body was deprecated since API v1.22 and removed in v1.24';
    if (compareVersions(call.version, '1.24') >= 0) return call.fail({ status: 400, message });
    return call.fail({
      status: 501,
      message: 'not simulated: a request body when starting a container',
    });
  }
  const container = engine.core.container(name);
  if (isApiError(container)) return call.fail(container);
  engine.lifecycle.start(container, new AnswerOrNotModified(call));
}

function readSeconds(call: ApiCall): number | undefined | ApiError {
  const text = call.query.get('t') ?? '';
  if (text === '') return undefined;
  const seconds = parseAtoi(text);
  return typeof seconds === 'object' ? { status: 500, ...seconds } : seconds;
}

function stop(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const seconds = readSeconds(call);
  if (typeof seconds === 'object')
    return call.fail({ ...seconds, status: call.inRelease(BAD_NUMBER_STATUS) });
  const container = engine.core.container(name);
  if (isApiError(container)) return call.fail(container);
  const signal = call.query.get('signal');
  engine.lifecycle.stop(container, seconds, new AnswerOrNotModified(call), signal);
}

function restart(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const seconds = readSeconds(call);
  if (typeof seconds === 'object') return call.fail(seconds);
  const container = engine.core.container(name);
  if (isApiError(container)) return call.fail(container);
  const signal = call.query.get('signal');
  engine.lifecycle.restart(container, seconds, new AnswerRestart(call, name), signal);
}

/** Responds to a restart request, prefixing any error with "Cannot restart container". */
class AnswerRestart extends AnswerEmpty {
  private readonly shown: string;

  constructor(call: ApiCall, shown: string) {
    super(call, 204);
    this.shown = shown;
  }
  override done(error: ApiError | undefined): void {
    const message = `Cannot restart container ${this.shown}: ${error?.message ?? ''}`;
    super.done(error && { status: 500, message });
  }
}

function kill(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const container = engine.core.container(name);
  if (isApiError(container)) {
    const { status, message } = container;
    return call.fail({ status, message: `Cannot kill container: ${name}: ${message}` });
  }
  // Before API 1.20, killing a container that was not running was not an error.
  if (!container.isRunning && compareVersions(call.version, '1.20') < 0) return call.empty(204);
  const signal = call.query.get('signal') ?? '';
  engine.lifecycle.kill(container, signal, name, new AnswerEmpty(call, 204));
}

function pause(engine: EngineParts, call: ApiCall, container: Container): void {
  const refusal = engine.lifecycle.pause(container);
  if (refusal) call.fail(refusal);
  else call.empty(204);
}

function unpause(engine: EngineParts, call: ApiCall, container: Container): void {
  const refusal = engine.lifecycle.unpause(container);
  if (refusal) call.fail(refusal);
  else call.empty(204);
}

function rename(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const wanted = call.query.get('name') ?? '';
  const { core } = engine;
  if (wanted === '')
    return call.fail({ status: 400, message: 'Neither old nor new names may be empty' });
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  const full = wanted.startsWith('/') ? wanted : `/${wanted}`;
  if (full === `/${container.name}`) {
    const message = 'Renaming a container with the same name as its current name';
    return call.fail({ status: 400, message });
  }
  const chosen = chooseName(core, full);
  if (typeof chosen !== 'string') {
    const message = `Error when allocating new name: ${chosen.message}`;
    return call.fail({ status: chosen.status, message });
  }
  const oldName = `/${container.name}`;
  container.name = chosen;
  core.networks.renameContainer(container.id, chosen);
  core.containerEvent(container, 'rename', { oldName });
  call.empty(204);
}

function remove(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const { core } = engine;
  if (queryBool(call, 'link')) {
    const refused = removeLink(core, name);
    return refused ? call.fail(refused) : call.empty(204);
  }
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  if (container.removing) {
    const message = `removal of container ${name} is already in progress`;
    return call.fail({ status: 409, message });
  }
  const force = queryBool(call, 'force');
  const volumes = queryBool(call, 'v');
  engine.lifecycle.remove(container, force, volumes, new AnswerEmpty(call, 204));
}

const UPDATE_SHAPE = {
  struct: 'container.UpdateConfig',
  fields: { ...RESOURCE_FIELDS, RestartPolicy: RESTART_POLICY_SHAPE },
} as const;

function update(engine: EngineParts, call: ApiCall, { name = '' }: RouteParams): void {
  const decoded = decodeBody(call, UPDATE_SHAPE, 'bare');
  if (isApiError(decoded)) return call.fail(decoded);
  const change = (decoded.value ?? {}) as Partial<HostConfig>;
  const { core } = engine;
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  const host = updateHostConfig(container, change, core.kernel);
  if ('status' in host) return call.fail(host);
  const warnings = resourceWarnings(
    core.kernel,
    host,
    core.inRelease(WARNS_OF_KERNEL_MEMORY),
    change,
  );
  container.hostConfig = host;
  noticeHostConfig(core.runtime, { ...change, Memory: host.Memory, BlkioWeight: host.BlkioWeight });
  if (container.running) setLimits(core, container, container.running.cgroup);
  core.containerEvent(container, 'update');
  call.json(200, { Warnings: warnings.length > 0 ? warnings : null });
}

function prune(engine: EngineParts, call: ApiCall): void {
  const { core } = engine;
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 400, message: filters.message });
  const unknown = unknownFilter(filters, ['label', 'label!', 'until']);
  if (unknown) return call.fail(unknown);
  const until = untilFilter(filters, core.unixUs);
  if (typeof until === 'object') return call.fail({ status: 500, ...until });
  const deleted: string[] = [];
  let bytes = 0;
  for (const container of Array.from(core.disk.containers.values())) {
    if (container.isRunning || container.restarting || container.removing) continue;
    if (until !== undefined && container.createdAt > until) continue;
    const { Labels: labels } = container.config;
    if (hasFilter(filters, 'label') && !filterLabels(filters, 'label', labels)) continue;
    if (hasFilter(filters, 'label!') && filterLabels(filters, 'label!', labels)) continue;
    bytes += writtenBytes(core, container);
    engine.lifecycle.removeNow(container, undefined);
    deleted.push(container.id);
  }
  core.events.publish('container', 'prune', '', { reclaimed: String(bytes) });
  const ids = deleted.length > 0 ? deleted : null;
  call.json(200, { ContainersDeleted: ids, SpaceReclaimed: bytes });
}

function inspect(engine: EngineParts, call: ApiCall, container: Container): void {
  call.json(
    200,
    containerFor(
      call,
      inspectContainer(engine.core, container, queryBool(call, 'size'), !call.speaks('1.45')),
    ),
  );
}

/**
 * Declares a route that is rejected because it needs a daemon in experimental mode (moby
 * `api/server/router/experimental.go`).
 */
function experimental(line: string): Route<EngineParts> {
  const message =
    'This experimental feature is disabled by default. Start the Docker daemon in experimental ' +
    'mode in order to enable it.';
  const made = route<EngineParts>(line, (_engine, call) => call.fail({ status: 501, message }));
  return Object.freeze({ ...made, isExperimental: true });
}

export const CONTAINER_ROUTES: Router<EngineParts> = [
  route('GET /containers/json', list),
  route('POST /containers/create', create),
  route('POST /containers/prune', prune),
  route('GET /containers/{name:.*}/json', withContainer(inspect)),
  route('GET /containers/{name:.*}/logs', ({ core }, call, { name = '' }) =>
    openLogs(core, call, name),
  ),
  route('GET /containers/{name:.*}/top', ({ core }, call, { name = '' }) =>
    openTop(core, call, name),
  ),
  route('GET /containers/{name:.*}/stats', ({ core }, call, { name = '' }) =>
    openStats(core, call, name),
  ),
  experimental('GET /containers/{name:.*}/checkpoints'),
  experimental('POST /containers/{name:.*}/checkpoints'),
  experimental('DELETE /containers/{name}/checkpoints/{checkpoint}'),
  route('POST /containers/{name:.*}/start', start),
  route('POST /containers/{name:.*}/stop', stop),
  route('POST /containers/{name:.*}/restart', restart),
  route('POST /containers/{name:.*}/kill', kill),
  route('POST /containers/{name:.*}/pause', withContainer(pause)),
  route('POST /containers/{name:.*}/unpause', withContainer(unpause)),
  route('POST /containers/{name:.*}/rename', rename),
  route('POST /containers/{name:.*}/update', update),
  route('POST /containers/{name:.*}/wait', ({ core }, call, { name = '' }) =>
    openWait(core, call, name),
  ),
  route('DELETE /containers/{name:.*}', remove),
];
