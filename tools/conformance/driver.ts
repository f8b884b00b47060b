/**
 * The driver that the conformance runners use for a simulated cluster: one thread, with virtual time advanced
 * manually. Nothing here waits for the wall clock.
 */
import type { ApiHead, ApiRequest } from '../../src/api/index.ts';
import { releaseOf } from '../../src/api/versions/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';

export interface ExecResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}
export interface ExecOptions {
  readonly stdin?: string;
  readonly tty?: boolean;
  readonly timeoutSeconds?: number;
}

/** An Engine API exchange as it was received, chunk by chunk. */
export interface OpenExchange {
  head: ApiHead | undefined;
  readonly pieces: Uint8Array[];
  ended: boolean;
  send(data: Uint8Array): void;
  closeInput(): void;
  hangUp(): void;
}

/** A command that is still running after this many virtual seconds is killed. */
const COMMAND_SECONDS = 120;

/** The memory of the hosts that the recordings were made on. */
const RECORDED_MEMORY = { '20.10': 25_276_063_744, '28': 25_276_125_184, '29': 25_273_536_512 };

export class Driver {
  private readonly cluster: InlineCluster;
  readonly nodes: readonly string[];

  /** `recorded` is the Docker version that the recordings were made with. Before 29, it was Debian's build. */
  constructor(nodes: number, seed = 1, recorded = '20.10.24') {
    this.cluster = new InlineCluster({
      seed,
      nodes,
      hub: 'stand-in',
      // All of these recordings were made on cgroup v1.
      cgroupVersion: 1,
      // Start the clock at the recordings' date (2026-11-23 21:40 UTC), after the images were created.
      epochUs: 1_795_470_000 * SECOND_US,
      engineVersion: recorded.startsWith('29.')
        ? recorded
        : `${recorded.replace(/\+.*/, '')}+dfsg1`,
      memoryBytes: RECORDED_MEMORY[releaseOf(recorded)],
    });
    this.nodes = Array.from({ length: nodes }, (_, i) => `node${i + 1}`);
    this.cluster.runFor(SECOND_US);
  }

  get nowSeconds(): number {
    return this.cluster.now / SECOND_US;
  }

  exec(node: string, command: string, options: ExecOptions = {}): ExecResult {
    const result = this.cluster.exec(node, command, {
      stdin: options.stdin ?? '',
      timeoutUs: (options.timeoutSeconds ?? COMMAND_SECONDS) * SECOND_US,
      ...(options.tty ? { tty: { cols: 120, rows: 40 } } : {}),
    });
    return { stdout: result.stdout, stderr: result.stderr, exit: result.exitCode };
  }

  /** Switches all nodes to the containerd image store. */
  useSnapshotter(): void {
    const settings = '{"features": {"containerd-snapshotter": true}}\n';
    for (const node of this.nodes) {
      this.writeFile(node, '/etc/docker/daemon.json', settings, 0o644);
      this.exec(node, 'systemctl restart docker');
    }
  }

  writeFile(node: string, path: string, content: string, mode: number): void {
    const absolute = path.startsWith('/') ? path : `/root/${path}`;
    this.cluster.writeFile(node, absolute, content, mode);
  }

  power(node: string, what: 'off' | 'on' | 'stop' | 'start'): void {
    // The recorder's "off" kills the node's processes, and leaves its network namespace up.
    this.cluster.power(node, what === 'off' ? 'kill' : what);
  }

  addInterface(node: string, name: string, address: string): void {
    this.cluster.addInterface(node, name, address);
  }

  runSeconds(seconds: number): void {
    this.cluster.runFor(Math.round(seconds * SECOND_US));
  }

  /** Runs until `done` returns true; returns false if `seconds` pass first. */
  runUntil(done: () => boolean, seconds: number): boolean {
    return this.cluster.runUntil(done, Math.round(seconds * SECOND_US));
  }

  openApi(node: string, request: ApiRequest): OpenExchange {
    const open: OpenExchange = {
      head: undefined,
      pieces: [],
      ended: false,
      send: (data) => exchange.send(data),
      closeInput: () => exchange.closeInput(),
      hangUp: () => exchange.hangUp(),
    };
    const exchange = this.cluster.openApi(node, request, {
      head: (head) => {
        open.head = head;
      },
      data: (bytes) => open.pieces.push(bytes),
      end: () => {
        open.ended = true;
      },
    });
    return open;
  }

  chaos(line: string): { readonly text: string; readonly exitCode: number } {
    return this.cluster.chaos(line);
  }
}
