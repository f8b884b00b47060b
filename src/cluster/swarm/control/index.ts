export * from './answers.ts';
export type { ControlRequest } from './context.ts';
export * from './frontend.ts';
export { isShownNetwork } from './networks.ts';
export { SECRET_ROUTES } from './secret-routes.ts';
export { ControlServer } from './server.ts';
export { SERVICE_ROUTES } from './service-routes.ts';
export { INIT_REQUEST, JOIN_REQUEST, UNLOCK_REQUEST } from './shapes.ts';
export { SWARM_ROUTES } from './swarm-routes.ts';
