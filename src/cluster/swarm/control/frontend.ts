/**
 * The daemon's side of the control API: the work that every handler does before and after calling the leader
 * (moby `api/server/router/swarm`, `daemon/cluster`).
 */
import type { Runtime } from '../../../lib/base/index.ts';
import {
  invalidValue,
  type ApiRefusal,
  unknownFilter,
  isFilters,
  queryFilters,
  type ApiCall,
  type Filters,
  decodeBody,
  isApiError,
} from '../../../api/index.ts';
import type { StructShape } from '../../../lib/go-compat/index.ts';
import { toApiError, type Failure, type RpcReply } from '../rpc/index.ts';
import type { ControlRequest } from './context.ts';
import type { LogRequest, LogSink } from '../leader.ts';

/** A call to one of swarm mode's routes, which can only fail with a rule. */
export type SwarmCall = ApiCall<ApiRefusal>;

/** The interface that the control API's handlers use to access their own node. */
export interface ControlFrontend {
  readonly parts: { readonly runtime: Runtime };
  /** Returns a 503 error if this node isn't an active manager, and undefined if it is. */
  managerRefusal(): ApiRefusal | undefined;
  controlCall(request: ControlRequest, reply: RpcReply): void;
  /** Generates a name for an unnamed service. */
  newName(): string;
  /**
   * Whether the engine's non-swarm network `name` is predefined or user-created; undefined if there is none.
   */
  localNetwork(name: string): 'predefined' | 'local' | undefined;
  subscribeLogs(request: LogRequest, sink: LogSink): LogStream;
}
export interface LogStream {
  close(): void;
}

/**
 * Passes the leader's response to `finish`, which writes it to the API client. `finish` must be a
 * module-level function, because closures can't be copied when the simulation's state is cloned.
 */
export class AnswerReply implements RpcReply {
  private readonly call: SwarmCall;
  private readonly finish: (call: SwarmCall, value: unknown) => void;

  constructor(call: SwarmCall, finish: (call: SwarmCall, value: unknown) => void) {
    this.call = call;
    this.finish = finish;
  }
  answered(value: unknown): void {
    this.finish(this.call, value);
  }
  failed(error: Failure): void {
    this.call.fail(toApiError(error));
  }
}

export function answerJson(call: SwarmCall, value: unknown): void {
  call.json(200, value);
}
export function answerCreated(call: SwarmCall, value: unknown): void {
  call.json(201, value);
}
export function answerEmpty(call: SwarmCall): void {
  call.empty(200);
}
export function answerNoContent(call: SwarmCall): void {
  call.empty(204);
}

/**
 * Sends a control request to the leader. Fails the API call instead if this node can't currently act as a
 * manager.
 */
export function ask(
  owner: ControlFrontend,
  call: SwarmCall,
  method: string,
  params: unknown,
  finish: (call: SwarmCall, value: unknown) => void,
): void {
  const refusal = owner.managerRefusal();
  if (refusal) return call.fail(refusal);
  owner.controlCall({ method, params }, new AnswerReply(call, finish));
}

/** Decodes the request body. If it is invalid, responds with an error and returns undefined. */
export function readBody<T>(call: SwarmCall, shape: StructShape): T | undefined {
  const decoded = decodeBody(call, shape, 'read-json');
  if (isApiError(decoded)) {
    call.fail(invalidValue(decoded.status, decoded.message));
    return undefined;
  }
  return (decoded.value ?? {}) as T;
}

/** Parses `?version=` like Go's `strconv.ParseUint`. The error message depends on the kind of object. */
export function readVersion(call: SwarmCall, kind: string): number | ApiRefusal {
  const text = call.query.get('version') ?? '';
  if (/^[0-9]+$/.test(text)) return Number(text);
  if (kind === 'secret' || kind === 'config') return invalidValue(400, `invalid ${kind} version`);
  const problem = `strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`;
  return invalidValue(400, `invalid ${kind} version '${text}': ${problem}`);
}

/** Parses a boolean like Go's `strconv.ParseBool`. Returns undefined for an invalid value. */
export function parseBool(text: string): boolean | undefined {
  if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return false;
  return undefined;
}

export function readFilters(call: SwarmCall, status: number): Filters | ApiRefusal {
  const filters = queryFilters(call);
  return isFilters(filters) ? filters : invalidValue(status, filters.message);
}

export function filterRefusal(filters: Filters, known: readonly string[]): ApiRefusal | undefined {
  const error = unknownFilter(filters, known);
  return error && invalidValue(error.status, error.message);
}
