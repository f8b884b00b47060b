/** A manager's checks of a new service that don't depend on the swarm's state. */
import { isApiRefusal, type ApiRefusal, type ServiceSpec } from '../../../api/index.ts';
import { toApiError } from '../rpc/rpc.ts';
import type { StoredTask } from '../store/index.ts';
import { dummyTask, serviceSpecError } from './service-rules.ts';
import { normaliseServiceSpec } from './service-spec.ts';

/** Returns the manager's refusal, or a task like those that the nodes would get. */
export function taskOrObjection(sent: ServiceSpec): { readonly task: StoredTask } | ApiRefusal {
  const normal = normaliseServiceSpec(sent, () => 'unnamed');
  if (isApiRefusal(normal)) return normal;
  const error = serviceSpecError(normal.spec);
  return error ? toApiError(error) : { task: dummyTask(normal.spec.TaskTemplate) };
}
