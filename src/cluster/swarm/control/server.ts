/** The leader's end of the control API, which dispatches methods by name. */
import { wordTable } from '../../../lib/base/index.ts';
import type { ManagerContext } from '../leader.ts';
import type { RpcResponder } from '../rpc/index.ts';
import type { Consensus } from '../seams.ts';
import { rpcError } from '../store/index.ts';
import { ATTACHMENT_METHODS } from './attachments.ts';
import { CLUSTER_METHODS } from './cluster.ts';
import type { ControlContext, ControlMethod, ControlRequest } from './context.ts';
import { NETWORK_METHODS } from './networks.ts';
import { NODE_METHODS } from './nodes.ts';
import { SECRET_METHODS } from './secrets.ts';
import { SERVICE_METHODS } from './services.ts';
import { TASK_METHODS } from './tasks.ts';

const METHODS: Readonly<Record<string, ControlMethod>> = Object.freeze(
  wordTable({
    ...ATTACHMENT_METHODS,
    ...CLUSTER_METHODS,
    ...NETWORK_METHODS,
    ...NODE_METHODS,
    ...SECRET_METHODS,
    ...SERVICE_METHODS,
    ...TASK_METHODS,
  }),
);

export class ControlServer implements ControlContext {
  readonly manager: ManagerContext;
  readonly consensus: Pick<Consensus, 'members' | 'canRemoveMember'>;

  constructor(manager: ManagerContext, consensus: Pick<Consensus, 'members' | 'canRemoveMember'>) {
    this.manager = manager;
    this.consensus = consensus;
  }

  serve(request: ControlRequest, responder: RpcResponder): void {
    const method = METHODS[request.method];
    if (!method)
      return responder.fail(rpcError('Unimplemented', `unknown method ${request.method}`));
    method(this, request.params as never, responder);
  }
}
