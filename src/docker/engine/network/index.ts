export type * from './contract.ts';
export { NetworkController } from './controller.ts';
export { NetworkDisk } from './network-disk.ts';
