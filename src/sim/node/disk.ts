/**
 * What of a machine survives a loss of power: its files, the engine's images, containers and volumes, the
 * swarm's identity and its raft log.
 */
import type { MachineConfig } from '../../api';
import { EngineDisk } from '../../docker/engine';
import type { FileSystem } from '../../linux/kernel';
import { SwarmDisk } from '../../cluster/swarm';
import { RaftDisk } from './consensus';

export class Disk {
  /** Undefined before the first boot, which formats it. */
  rootFs: FileSystem | undefined;
  readonly engine = new EngineDisk();
  readonly swarm = new SwarmDisk();
  readonly raft = new RaftDisk();
  /** What the engine wrote of its swarm when it stopped in order; undefined while it runs, and after a crash. */
  leftSwarm: Uint8Array | undefined;
  /** Network cards that were put in later, with their addresses in CIDR notation. */
  readonly interfaces: { readonly name: string; readonly address: string }[] = [];

  /** Of the installed package; the daemon that runs may be an older one. */
  engineVersion: string;

  constructor(readonly config: MachineConfig) {
    this.engineVersion = config.engineVersion;
  }
}
