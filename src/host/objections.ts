/** The simulator's validation of containers and services, which needs no cluster. */
export { containerObjection, serviceObjection, type KnownDaemon } from '../sim/node/objections.ts';
