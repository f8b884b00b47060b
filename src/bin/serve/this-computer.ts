/** The resources of this computer that a served cluster uses: folders to mount, and ports. */
import type { ApiError, ApiRequest } from '../../api/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import type { Surroundings } from './bridge.ts';
import { Folders } from './folders.ts';
import { isBeyond } from './guard.ts';
import { PublishedPorts } from './published.ts';

export interface Lent {
  /** Files are written only under these folders. */
  readonly writable?: readonly string[];
  /**
   * The address that the cluster listens on. If it accepts remote clients, only the `writable` folders may be
   * mounted.
   */
  readonly address?: string;
}

export class ThisComputer implements Surroundings {
  private readonly ports: PublishedPorts;
  private readonly folders: Folders;

  constructor(
    host: SimulatedHost,
    nodes: readonly string[],
    say: (line: string) => void,
    { writable = [], address = '127.0.0.1' }: Lent = {},
  ) {
    this.folders = new Folders(host, nodes, { writable, lendsAll: !isBeyond(address) }, say);
    this.ports = new PublishedPorts(host, this.folders, say, address);
  }

  before(node: string, request: ApiRequest): Promise<ApiRequest | ApiError> {
    return this.folders.before(node, request);
  }

  beforeCommand(command: string, cwd: string | undefined): Promise<string | ApiError> {
    return this.folders.beforeCommand(command, cwd);
  }

  started(node: string): Promise<void> {
    return this.ports.refresh(node);
  }

  settled(): Promise<unknown> | undefined {
    return this.folders.settled();
  }

  stop(): void {
    this.folders.stop();
    this.ports.stop();
  }
}
