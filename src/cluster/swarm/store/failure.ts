/**
 * Errors of store and control calls, as gRPC statuses. Models grpc `status.Error` and the errors of swarmkit
 * `manager/state/store/memory.go`. `rpcText` produces the message that an Engine API client sees.
 */
import { refusalText, type SwarmRefusal } from '../../../api/index.ts';

export type RpcCode =
  | 'Unknown'
  | 'InvalidArgument'
  | 'NotFound'
  | 'AlreadyExists'
  | 'FailedPrecondition'
  | 'PermissionDenied'
  | 'DeadlineExceeded'
  | 'Unavailable'
  | 'ResourceExhausted'
  | 'Unimplemented'
  | 'Canceled'
  | 'Aborted'
  | 'Internal';

export interface RpcError {
  readonly code: RpcCode;
  readonly desc: string;
  readonly refusal?: SwarmRefusal;
}

/** An error that can reach an API client, and therefore says which rule it comes from. */
export type RpcRefusal = Required<RpcError>;

export function rpcError(code: RpcCode, desc: string): RpcError {
  return Object.freeze({ code, desc });
}

export function rpcRefusal(code: RpcCode, refusal: SwarmRefusal): RpcRefusal {
  return Object.freeze({ code, desc: refusalText(refusal), refusal: Object.freeze(refusal) });
}

export const invalidArgument = (refusal: SwarmRefusal): RpcRefusal =>
  rpcRefusal('InvalidArgument', refusal);

export const rpcInvalid = (problem: string, code: RpcCode = 'InvalidArgument'): RpcRefusal =>
  rpcRefusal(code, { rule: 'invalid-value', problem });

/** Formats the error as gRPC does. */
export function rpcText(error: RpcError): string {
  return `rpc error: code = ${error.code} desc = ${error.desc}`;
}

// Errors of swarmkit's store; they are plain Go errors, so a client sees code Unknown.
export const ERR_EXIST = rpcInvalid('object already exists', 'Unknown');
export const ERR_NOT_EXIST = rpcInvalid('object does not exist', 'Unknown');
export const ERR_NAME_CONFLICT = rpcInvalid('name conflicts with an existing object', 'Unknown');
export const ERR_SEQUENCE_CONFLICT = rpcRefusal('Unknown', { rule: 'out-of-sequence' });
export const ERR_TOO_LARGE = rpcInvalid(
  "raft: raft message is too large and can't be sent",
  'Unknown',
);
export const ERR_LOST_LEADERSHIP = rpcRefusal('Unknown', {
  rule: 'leader-lost',
  reason: 'node lost leader status',
});
export const ERR_STOPPED = rpcRefusal('Unknown', {
  rule: 'leader-lost',
  reason: 'node is stopped',
});
