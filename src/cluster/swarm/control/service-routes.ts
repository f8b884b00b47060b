/** HTTP handlers for services and tasks (moby `cluster_routes.go`). */
import {
  NO_SERVICE_WARNINGS,
  PRIVILEGES_FIELDS,
  TASK_FIELDS,
  BAD_AUTH_SOURCE,
  BACKFILLS_LEGACY_FIELDS,
} from '../../../api/versions/index.ts';
import {
  invalidValue,
  filterValues,
  isApiRefusal,
  route,
  type Router,
  type ServiceSpec,
  type Task,
  type TaskState,
} from '../../../api/index.ts';
import {
  type SwarmCall,
  filterRefusal,
  answerCreated,
  answerEmpty,
  answerJson,
  ask,
  parseBool,
  readBody,
  readFilters,
  readVersion,
  type ControlFrontend,
} from './frontend.ts';
import { specFor } from './older-specs.ts';
import { normaliseServiceSpec } from './service-spec.ts'; // deferred
import type { LocalNetworks, ServiceFilters } from './services.ts';
import { SERVICE_SPEC } from './shapes.ts'; // deferred
import { isTaskState } from '../orchestrator/task-state.ts';
import type { TaskFilters } from './tasks.ts';
import { withAuth } from './registry-auth.ts';

const SERVICE_FILTERS = ['name', 'id', 'label', 'mode', 'runtime'];

type Params = Readonly<Record<string, string>>;

function listServices(owner: ControlFrontend, call: SwarmCall): void {
  const filters = readFilters(call, 400);
  if (isApiRefusal(filters)) return call.fail(filters);
  const text = call.speaks('1.41') ? (call.query.get('status') ?? '') : '';
  const status = text === '' ? false : parseBool(text);
  if (status === undefined) {
    const problem = `strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`;
    return call.fail(invalidValue(400, `invalid value for status: ${text}: ${problem}`));
  }
  const refusal = owner.managerRefusal() ?? filterRefusal(filters, SERVICE_FILTERS);
  if (refusal) return call.fail(refusal);
  const params: ServiceFilters = {
    names: filterValues(filters, 'name'),
    ids: filterValues(filters, 'id'),
    labels: filterValues(filters, 'label'),
    modes: filterValues(filters, 'mode'),
    runtimes: filterValues(filters, 'runtime'),
    status,
  };
  ask(owner, call, 'service.list', params, answerJson);
}

function getService(owner: ControlFrontend, call: SwarmCall, { id }: Params): void {
  const text = call.query.get('insertDefaults') ?? '';
  const insertDefaults = text === '' ? false : parseBool(text);
  if (insertDefaults === undefined) {
    const problem = `strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`;
    const message = `invalid value for insertDefaults: ${text}: ${problem}`;
    return call.fail(invalidValue(400, message));
  }
  ask(owner, call, 'service.get', { id, insertDefaults }, answerJson);
}

/** Returns the spec's networks that exist on this engine as non-swarm networks, each with its kind. */
function localNetworks(owner: ControlFrontend, spec: ServiceSpec): LocalNetworks {
  const local: Record<string, 'predefined' | 'local'> = {};
  for (const { Target } of [...(spec.TaskTemplate.Networks ?? []), ...(spec.Networks ?? [])]) {
    const kind = Target === undefined ? undefined : owner.localNetwork(Target);
    if (kind) local[Target!] = kind;
  }
  return local;
}

function answerService(call: SwarmCall, value: unknown): void {
  answerCreated(call, { ...(value as object), ...call.inRelease(NO_SERVICE_WARNINGS) });
}

/** Handles a service's deprecated top-level `Networks`, which only older clients can still send to Docker 29. */
function withTaskNetworks(call: SwarmCall, sent: ServiceSpec): ServiceSpec {
  const { Networks, ...spec } = sent;
  if (!Networks || !call.inRelease(BACKFILLS_LEGACY_FIELDS)) return sent;
  if (call.speaks('1.44') || spec.TaskTemplate?.Networks?.length) return spec;
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } };
}

function normalSpec(owner: ControlFrontend, call: SwarmCall, sent: ServiceSpec) {
  const privileges = call.inRelease(PRIVILEGES_FIELDS);
  return normaliseServiceSpec(
    withTaskNetworks(call, specFor(call, sent)),
    () => owner.newName(),
    privileges,
  );
}

function createService(owner: ControlFrontend, call: SwarmCall): void {
  const sent = readBody<ServiceSpec>(call, SERVICE_SPEC);
  if (!sent) return;
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  const normal = normalSpec(owner, call, sent);
  if (isApiRefusal(normal)) return call.fail(normal);
  const spec = withAuth(normal.spec, call.headers['x-registry-auth'] ?? '');
  const local = localNetworks(owner, spec);
  ask(owner, call, 'service.create', { spec, local }, answerService);
}

function updateService(owner: ControlFrontend, call: SwarmCall, { id }: Params): void {
  const sent = readBody<ServiceSpec>(call, SERVICE_SPEC);
  if (!sent) return;
  const version = readVersion(call, 'service');
  if (isApiRefusal(version)) return call.fail(version);
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  const normal = normalSpec(owner, call, sent);
  if (isApiRefusal(normal)) return call.fail(normal);
  const from = call.query.get('registryAuthFrom') ?? '';
  if (!['', 'spec', 'previous-spec'].includes(from)) {
    const { status, message } = call.inRelease(BAD_AUTH_SOURCE)(from);
    return call.fail(invalidValue(status, message));
  }
  const rollback = call.query.get('rollback') ?? '';
  if (!['', 'none', 'previous'].includes(rollback))
    return call.fail(invalidValue(500, `unrecognized rollback option ${rollback}`));
  const spec = withAuth(normal.spec, call.headers['x-registry-auth'] ?? '');
  const local = localNetworks(owner, spec);
  const params = { id, version, spec, local, authFrom: from, rollback: rollback === 'previous' };
  ask(owner, call, 'service.update', params, answerJson);
}

function removeService(owner: ControlFrontend, call: SwarmCall, { id }: Params): void {
  ask(owner, call, 'service.remove', { id }, answerEmpty);
}

const TASK_FILTERS = [
  'name',
  'id',
  'label',
  'service',
  'node',
  'desired-state',
  '_up-to-date',
  'runtime',
];

function listTasks(owner: ControlFrontend, call: SwarmCall): void {
  const filters = readFilters(call, 500);
  if (isApiRefusal(filters)) return call.fail(filters);
  const refusal = owner.managerRefusal() ?? filterRefusal(filters, TASK_FILTERS);
  if (refusal) return call.fail(refusal);
  const desiredStates: TaskState[] = [];
  for (const text of filterValues(filters, 'desired-state')) {
    const state = text.toLowerCase();
    if (!isTaskState(state))
      return call.fail(invalidValue(500, `Invalid desired-state filter: '${text}'`));
    desiredStates.push(state);
  }
  const params: TaskFilters = {
    names: filterValues(filters, 'name'),
    ids: filterValues(filters, 'id'),
    labels: filterValues(filters, 'label'),
    services: filterValues(filters, 'service'),
    nodes: filterValues(filters, 'node'),
    desiredStates,
    runtimes: filterValues(filters, 'runtime'),
    upToDate: filterValues(filters, '_up-to-date').includes('true'),
  };
  ask(owner, call, 'task.list', params, answerTasks);
}

function getTask(owner: ControlFrontend, call: SwarmCall, { id }: Params): void {
  ask(owner, call, 'task.get', { id }, answerTask);
}

function answerTask(call: SwarmCall, task: unknown): void {
  call.json(200, { ...(task as Task), ...call.inRelease(TASK_FIELDS) });
}

function answerTasks(call: SwarmCall, tasks: unknown): void {
  const fields = call.inRelease(TASK_FIELDS);
  call.json(
    200,
    (tasks as readonly Task[]).map((task) => ({ ...task, ...fields })),
  );
}

export const SERVICE_ROUTES: Router<ControlFrontend> = [
  route('GET /services', listServices),
  route('POST /services/create', createService),
  route('GET /services/{id}', getService),
  route('DELETE /services/{id}', removeService),
  route('POST /services/{id}/update', updateService),
  route('GET /tasks', listTasks),
  route('GET /tasks/{id}', getTask),
];
