/**
 * The leader's control API (swarmkit `manager/controlapi`), called by the daemons of all managers. A method
 * either reads the store immediately or queues one transaction. It returns Engine API types, so the caller
 * only has to serialize them.
 */
import { apiRefusal, type ApiRefusal } from '../../../api/index.ts';
import type { ManagerContext } from '../leader.ts';
import type { Failure, RpcResponder } from '../rpc/index.ts';
import type { Consensus } from '../seams.ts';
import {
  rpcRefusal,
  type RpcRefusal,
  rpcError,
  type RpcError,
  type Transaction,
  type WriteView,
} from '../store/index.ts';

/** A method can only fail with a rule, so that every refusal can be explained. */
export type Refused = ApiRefusal | RpcRefusal;

export interface ControlRequest {
  readonly method: string;
  readonly params: unknown;
}

/** The parts of the manager that control API methods can use. */
export interface ControlContext {
  readonly manager: ManagerContext;
  readonly consensus: Pick<Consensus, 'members' | 'canRemoveMember'>;
}

/**
 * A control API method. It must be a module-level function, because closures can't be copied when the
 * simulation's state is cloned.
 */
export type ControlMethod = (
  context: ControlContext,
  params: never,
  responder: RpcResponder<Refused>,
) => void;

/**
 * One queued write to the swarm's store. `change` must be a module-level function, and `params` must be plain
 * data.
 */
export class ControlWrite<P> implements Transaction {
  readonly summary: string;
  private readonly change: (tx: WriteView, params: P, context: ControlContext) => WriteResult;
  private readonly params: P;
  private readonly context: ControlContext;
  private readonly responder: RpcResponder;
  readonly isByClient: boolean;
  private value: unknown;
  private failure: Failure | undefined;

  constructor(
    summary: string,
    change: (tx: WriteView, params: P, context: ControlContext) => WriteResult,
    params: P,
    context: ControlContext,
    responder: RpcResponder,
    isByClient = true,
  ) {
    this.summary = summary;
    this.change = change;
    this.params = params;
    this.context = context;
    this.responder = responder;
    this.isByClient = isByClient;
  }

  run(tx: WriteView): RpcError | undefined {
    const result = this.change(tx, this.params, this.context);
    if ('failure' in result) {
      this.failure = result.failure;
      return rpcError('Unknown', 'refused');
    }
    this.value = result.value;
    return undefined;
  }
  committed(): void {
    this.responder.answer(this.value);
  }
  refused(error: RpcError): void {
    this.responder.fail(this.failure ?? error);
  }
}

export type WriteResult = { readonly value: unknown } | { readonly failure: Refused };

export function write<P>(
  context: ControlContext,
  responder: RpcResponder,
  summary: string,
  change: (tx: WriteView, params: P, context: ControlContext) => WriteResult,
  params: P,
): void {
  context.manager.store.update(new ControlWrite(summary, change, params, context, responder));
}

export function notFound(kind: string, name: string): ApiRefusal {
  return apiRefusal(404, { rule: 'not-found', kind, name });
}

/** Like `notFound`, in the leader's words. */
export function gone(kind: string, name: string): RpcRefusal {
  return rpcRefusal('NotFound', { rule: 'not-found', kind, name });
}
