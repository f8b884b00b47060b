export * from './cluster';
export * from './leader';
export { toApiError, type Failure, type RpcReply } from './rpc';
export * from './seams';
export * from './store';
export * from './template';
export { SWARM_ROUTES } from './api-routes';
export { refusedConnection, rejection, splitHostPort } from './rpc/rpc';
export { NO_CALLBACK, NO_LIVE_RESTORE } from './cluster/texts';
