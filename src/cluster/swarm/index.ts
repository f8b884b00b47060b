export * from './cluster';
export type { ControlRequest } from './control';
export * from './leader';
export { toApiError, type Failure, type FailureCause, type RpcReply } from './rpc';
export * from './seams';
export * from './store';
export * from './template';
export { SWARM_ROUTES } from './api-routes';
