/** Guest programs, which run in containers: interpreters, servers and tutorial applications. */
export { guestPrograms } from './servers';
export { loadPart, type PartName } from './parts';
export * from './limits';
