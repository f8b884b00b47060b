/** A manager's HTTP handlers for the swarm itself and its nodes (moby `cluster_routes.go`). */
import {
  invalidValue,
  filterValues,
  isApiRefusal,
  queryBool,
  route,
  type NodeSpec,
  type Router,
  type SwarmSpec,
} from '../../../api/index.ts';
import { sortedMap } from './answers.ts';
import {
  type SwarmCall,
  filterRefusal,
  answerEmpty,
  answerJson,
  ask,
  parseBool,
  readBody,
  readFilters,
  readVersion,
  type ControlFrontend,
} from './frontend.ts';
import { AVAILABILITIES, type NodeFilters } from './nodes.ts';
import { NODE_SPEC, SWARM_SPEC } from './shapes.ts'; // deferred
import { noticeSwarmSpec } from './notices.ts';

function inspectSwarm(owner: ControlFrontend, call: SwarmCall): void {
  ask(owner, call, 'swarm.inspect', {}, answerJson);
}

function getUnlockKey(owner: ControlFrontend, call: SwarmCall): void {
  ask(owner, call, 'swarm.unlockkey', {}, answerJson);
}

const ROTATIONS = ['rotateWorkerToken', 'rotateManagerToken', 'rotateManagerUnlockKey'] as const;

function updateSwarm(owner: ControlFrontend, call: SwarmCall): void {
  const sent = readBody<Partial<SwarmSpec>>(call, SWARM_SPEC);
  if (!sent) return;
  const version = readVersion(call, 'swarm');
  if (isApiRefusal(version)) return call.fail(version);
  const flags: Record<string, boolean> = {};
  for (const name of ROTATIONS) {
    const text = call.query.get(name) ?? '';
    const value = text === '' ? false : parseBool(text);
    if (value === undefined)
      return call.fail(invalidValue(400, `invalid value for ${name}: ${text}`));
    flags[name] = value;
  }
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  if (sent.Name !== 'default' && sent.Name !== '' && sent.Name !== undefined)
    return call.fail(invalidValue(400, 'swarm spec must be named "default"'));
  const spec = fullSwarmSpec(sent);
  noticeSwarmSpec(owner.parts.runtime, spec);
  ask(owner, call, 'swarm.update', { version, spec, ...flags }, answerEmpty);
}

/**
 * Completes a swarm spec sent by a client. Omitted fields get their zero value, because an update replaces
 * the whole spec.
 */
export function fullSwarmSpec(sent: Partial<SwarmSpec>): SwarmSpec {
  return {
    Name: 'default',
    Labels: sortedMap(sent.Labels),
    Orchestration: sent.Orchestration ?? {},
    Raft: {
      ...sent.Raft,
      ElectionTick: sent.Raft?.ElectionTick ?? 0,
      HeartbeatTick: sent.Raft?.HeartbeatTick ?? 0,
    },
    Dispatcher: sent.Dispatcher ?? {},
    CAConfig: sent.CAConfig ?? {},
    TaskDefaults: sent.TaskDefaults ?? {},
    EncryptionConfig: { AutoLockManagers: sent.EncryptionConfig?.AutoLockManagers ?? false },
  };
}

const NODE_FILTERS = ['name', 'id', 'label', 'node.label', 'role', 'membership'];

function listNodes(owner: ControlFrontend, call: SwarmCall): void {
  const filters = readFilters(call, 500);
  if (isApiRefusal(filters)) return call.fail(filters);
  const refusal = owner.managerRefusal() ?? filterRefusal(filters, NODE_FILTERS);
  if (refusal) return call.fail(refusal);
  for (const role of filterValues(filters, 'role'))
    if (role !== 'manager' && role !== 'worker')
      return call.fail(invalidValue(500, `Invalid role filter: '${role}'`));
  for (const membership of filterValues(filters, 'membership'))
    if (membership !== 'accepted' && membership !== 'pending')
      return call.fail(invalidValue(500, `Invalid membership filter: '${membership}'`));
  const params: NodeFilters = {
    names: filterValues(filters, 'name'),
    ids: filterValues(filters, 'id'),
    labels: filterValues(filters, 'label'),
    nodeLabels: filterValues(filters, 'node.label'),
    roles: filterValues(filters, 'role'),
    memberships: filterValues(filters, 'membership'),
  };
  ask(owner, call, 'node.list', params, answerJson);
}

function getNode(owner: ControlFrontend, call: SwarmCall, params: { id?: string }): void {
  ask(owner, call, 'node.get', { id: params.id }, answerJson);
}

function updateNode(owner: ControlFrontend, call: SwarmCall, params: { id?: string }): void {
  const sent = readBody<Partial<NodeSpec>>(call, NODE_SPEC);
  if (!sent) return;
  const version = readVersion(call, 'node');
  if (isApiRefusal(version)) return call.fail(version);
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  const role = (sent.Role ?? '').toLowerCase();
  if (role !== 'manager' && role !== 'worker')
    return call.fail(invalidValue(400, `invalid Role: ${JSON.stringify(sent.Role ?? '')}`));
  const availability = AVAILABILITIES.find(
    (each) => each === (sent.Availability ?? '').toLowerCase(),
  );
  if (!availability) {
    const quoted = JSON.stringify(sent.Availability ?? '');
    return call.fail(invalidValue(400, `invalid Availability: ${quoted}`));
  }
  const spec: NodeSpec = {
    ...(sent.Name ? { Name: sent.Name } : {}),
    Labels: sortedMap(sent.Labels),
    Role: role,
    Availability: availability,
  };
  ask(owner, call, 'node.update', { id: params.id, version, spec }, answerEmpty);
}

function removeNode(owner: ControlFrontend, call: SwarmCall, params: { id?: string }): void {
  const force = queryBool(call, 'force');
  ask(owner, call, 'node.remove', { id: params.id, force }, answerEmpty);
}

export const SWARM_ROUTES: Router<ControlFrontend> = [
  route('GET /swarm', inspectSwarm),
  route('GET /swarm/unlockkey', getUnlockKey),
  route('POST /swarm/update', updateSwarm),
  route('GET /nodes', listNodes),
  route('GET /nodes/{id}', getNode),
  route('DELETE /nodes/{id}', removeNode),
  route('POST /nodes/{id}/update', updateNode),
];
