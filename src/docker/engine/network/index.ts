export type * from './contract';
export { NetworkController } from './controller';
export { NetworkDisk } from './network-disk';
