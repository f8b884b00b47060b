/** Guest programs, which run in containers: interpreters, servers and tutorial applications. */
export { guestPrograms } from './servers/index.ts';
export { loadPart, type PartName } from './parts.ts';
export * from './limits.ts';
