/** The engine's only public entry point. */
export { Engine, type EngineScreen } from './engine';
export {
  EngineDisk,
  type Completion,
  type EngineOptions,
  type NamespaceFinder,
  type SwarmFace,
} from './core';
export { hashHere, hashLargeWith } from '../content';
export type { HubName } from '../hub';
export { pullReference } from './images/routes';
export type { PullWatcher } from './images/pulling';
export type { Image } from '../content';
export { hostileLab } from './images/hostile-lab';
export { layersLab } from './images/layers-lab';
export type { TarEntry } from '../content';
export type { LayerNode } from '../content';
export { UnionFs } from './files/union-fs';
export type { UnionInode, UpperNode } from './files/union-inode';
export { createContainer, type CreateOptions } from './containers/create';
export type { CreateRequest, HostConfig } from './containers/host-config';
export type { Container, ContainerFile, ExitWaiter } from './containers/container';
export type { HealthListener } from './containers/health';
export { selectEntries, wantsEntry, type LogEntry, type LogListener } from './containers/log';
export { CONFLICT_HOST } from './network/endpoint-rules';
export { readHostFile } from './registry/host-file';
export { randomContainerName } from './container-names';
export { formatFixedTime, formatTime } from '../../lib/go-compat';
export { endBackground, startBackground } from './background';
export { BACKGROUND_PROGRAM, background } from './background-program';
export * from './network';
export { ENGINE_ROUTES } from './api-routes';
export { stagesAhead, type StageAhead } from './build/stages-ahead';
export type { ImagePrograms } from './build/image-programs';
