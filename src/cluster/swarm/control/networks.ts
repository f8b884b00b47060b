/**
 * Control API methods for swarm networks (swarmkit `manager/controlapi/network.go`). The engine, not this
 * module, serves the API's network list, which combines swarm networks with the node's local ones.
 */
import { wordTable } from '../../../lib/base/index.ts';
import type { SwarmRefusal, NetworkSpec } from '../../../api/index.ts';
import {
  invalidArgument,
  rpcInvalid,
  rpcRefusal,
  type StoredNetwork,
  type WriteView,
} from '../store/index.ts';
import { RUNNING, stateRank } from '../orchestrator/task-state.ts';
import { gone, write, type ControlMethod, type WriteResult } from './context.ts';
import { find, isFound } from './find.ts';

const PREDEFINED = 'com.docker.swarm.predefined';

/**
 * Whether the API shows the network. It hides the store's records for the networks that every engine predefines,
 * such as `bridge` and `host`.
 */
export function isShownNetwork(network: StoredNetwork): boolean {
  return network.Spec.Labels[PREDEFINED] === undefined;
}

const NAME = /^[a-zA-Z0-9](?:[-_]*[A-Za-z0-9]+)*$/;

const create: ControlMethod = (context, { spec }: { spec: NetworkSpec }, responder) => {
  if (spec.Name === '') return responder.fail(rpcInvalid('name must be provided'));
  if (!NAME.test(spec.Name)) return responder.fail(invalidArgument({ rule: 'not-dns-name' }));
  const { store } = context.manager;
  const ingress = spec.Ingress && store.all('network').find((network) => network.Spec.Ingress);
  if (ingress)
    return responder.fail(rpcRefusal('AlreadyExists', { rule: 'ingress-exists', id: ingress.ID }));
  const id = context.manager.newId();
  write(context, responder, `network ${spec.Name} created`, createNetwork, { id, spec });
};

function createNetwork(
  tx: WriteView,
  { id, spec }: { readonly id: string; readonly spec: NetworkSpec },
): WriteResult {
  const network: StoredNetwork = {
    ID: id,
    Version: { Index: 0 },
    CreatedAt: '',
    UpdatedAt: '',
    Spec: spec,
    DriverState: {},
  };
  if (tx.findByName('network', spec.Name))
    return {
      failure: rpcRefusal('AlreadyExists', { rule: 'exists', kind: 'network', name: spec.Name }),
    };
  const failure = tx.create('network', network);
  return failure ? { failure } : { value: { ID: id } };
}

const remove: ControlMethod = (context, { id }: { id: string }, responder) => {
  const network = find(context.manager.store, 'network', id);
  if (!isFound(network)) return responder.fail(network);
  const summary = `network ${network.Spec.Name} removed`;
  write(context, responder, summary, removeNetwork, { id: network.ID });
};

function removeNetwork(tx: WriteView, { id }: { readonly id: string }): WriteResult {
  const network = tx.get('network', id);
  if (!network) return { failure: gone('network', id) };
  for (const service of tx.all('service')) {
    const { TaskTemplate, Networks } = service.Spec;
    const uses = [...(TaskTemplate.Networks ?? []), ...(Networks ?? [])];
    const inMesh =
      network.Spec.Ingress &&
      (service.Endpoint.Ports ?? []).some((port) => port.PublishMode !== 'host');
    if (!inMesh && !uses.some((each) => each.Target === id)) continue;
    const refusal: SwarmRefusal = network.Spec.Ingress
      ? { rule: 'ingress-needed', service: service.ID }
      : { rule: 'network-has-service', id, service: service.ID };
    return { failure: rpcRefusal('FailedPrecondition', refusal) };
  }
  for (const task of tx.all('task')) {
    if (!task.Spec.NetworkAttachmentSpec || stateRank(task.Status.State) > RUNNING) continue;
    if (!(task.NetworksAttachments ?? []).some(({ Network }) => Network.ID === id)) continue;
    const refusal = { rule: 'network-has-task', id, task: task.ID } as const;
    return { failure: rpcRefusal('FailedPrecondition', refusal) };
  }
  const failure = tx.remove('network', id);
  return failure ? { failure } : { value: null };
}

export const NETWORK_METHODS: Readonly<Record<string, ControlMethod>> = wordTable({
  'network.create': create,
  'network.remove': remove,
});
