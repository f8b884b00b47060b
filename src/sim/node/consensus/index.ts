export * from './disk.ts';
export * from './factory.ts';
export type { ConsensusPorts, RaftWire } from './ports.ts';
