/**
 * The node state that survives a power loss: its files, the engine's images, containers and volumes, and the
 * swarm's identity and Raft log.
 */
import type { MachineConfig } from '../../api/index.ts';
import { EngineDisk } from '../../docker/engine/index.ts';
import type { FileSystem, JournalLine } from '../../linux/kernel/index.ts';
import type { Baseline } from '../../cluster/gossip/index.ts';
import { SwarmDisk } from '../../cluster/swarm/index.ts';
import { RaftDisk } from './consensus/index.ts';
import type { SwarmFolder } from './swarm-folder/folder.ts';

export class Disk {
  readonly config: MachineConfig;
  /** The node's root filesystem. Undefined until the first boot creates it. */
  rootFs: FileSystem | undefined;
  engine = new EngineDisk();
  /** The records of `data-root` directories that the daemon used earlier, by engine ID. */
  readonly otherEngines = new Map<string, EngineDisk>();
  readonly swarm = new SwarmDisk();
  readonly raft = new RaftDisk();
  /** The writer of the swarm's files; undefined until the node has any. */
  swarmFolder: SwarmFolder | undefined;
  /** Network interfaces added after the node was created, with their addresses in CIDR notation. */
  readonly interfaces: { readonly name: string; readonly address: string }[] = [];

  readonly journal: JournalLine[] = [];
  /** The hardware clock's offset from the correct time. */
  skewUs = 0;
  isNtpEnabled = false;
  /** Whether docker.service starts at boot. */
  isDockerEnabled = true;

  /** Version of the installed package; the running daemon may be older. */
  engineVersion: string;
  /** The gossip state that the nodes of a large swarm share; 'pending' while that swarm is being formed. */
  gossipBaseline: Baseline | 'pending' | undefined;

  constructor(config: MachineConfig) {
    this.config = config;
    this.engineVersion = config.engineVersion;
    if (config.awaitsBaseline) this.gossipBaseline = 'pending';
  }
}
