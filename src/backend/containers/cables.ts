/**
 * Links from a cluster's LAN to those of its nodes that run on other Swarm nodes. The links run through the
 * cluster's own overlay network, in which each of those Swarm nodes has an endpoint (called an outlet). Each
 * link is a VXLAN tunnel between two outlets. One end of the tunnel is in the LAN and the other is in the
 * cluster's node, so neither sees the overlay network.
 */
import { randomInt } from 'node:crypto';
import { run } from '../cluster/command.ts';
import type { Cable, Lan } from '../cluster/lan.ts';
import type { DockerHost } from './docker-host.ts';
import { hold } from './driver.ts';
import { haveNetwork } from './launchers.ts';

export interface CablesPlan {
  /** The manager that creates Swarm networks. */
  readonly manager: DockerHost;
  readonly image: string;
  /** The overlay network's name, also the prefix of its endpoint containers' names. */
  readonly name: string;
  readonly labels: readonly string[];
  readonly lan: Lan;
  /** The Docker host on which the cluster's LAN runs. */
  readonly host: DockerHost;
}

interface Outlet {
  readonly host: DockerHost;
  readonly address: string;
}

/**
 * A script that pings the other end of a link, with retries. Until the Swarm nodes have learned of each other
 * through gossip, each try fails after a second or two.
 */
const REACH = 'for try in $(seq 40); do busybox ping -c1 -W1 "$0" && exit; sleep 0.2; done; exit 1';

const VXLAN_IDS = 2 ** 24;

export class Cables {
  private readonly plan: CablesPlan;
  private near: Promise<Outlet> | undefined;
  private readonly ways = new Map<string, Promise<Cable>>();

  constructor(plan: CablesPlan) {
    this.plan = plan;
  }

  /**
   * Returns a `Cable`, which creates tunnels from the cluster's LAN to the given Swarm node. The overlay
   * network and its endpoints are created on first use.
   */
  to(node: string, host: DockerHost): Promise<Cable> {
    const way = this.ways.get(node) ?? this.open(node, host);
    this.ways.set(node, way);
    return way;
  }

  private async open(node: string, host: DockerHost): Promise<Cable> {
    this.near ??= this.openNetwork();
    const near = await this.near;
    const far = await this.openOutlet(host);
    await run(this.at(near, ['sh', '-c', REACH, far.address])).catch(() => {
      throw new Error(
        `swarm node ${node} is not reachable over an overlay network. Check that UDP port 4789 is open between the nodes.`,
      );
    });
    return {
      command: (program) => this.at(far, program),
      lay: (port, pid) => this.lay(near, far, port, pid),
    };
  }

  private async openNetwork(): Promise<Outlet> {
    const { manager, name, labels, host } = this.plan;
    await haveNetwork(manager, name, labels);
    return this.openOutlet(host);
  }

  private async openOutlet(host: DockerHost): Promise<Outlet> {
    const { image, name: network, labels } = this.plan;
    await hold(host, { image, container: this.outlet, network, labels });
    const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
    return { host, address: await host.run(['inspect', '--format', format, this.outlet]) };
  }

  private async lay(near: Outlet, far: Outlet, port: string, pid: number): Promise<void> {
    // Use a random VXLAN ID, because links created by a previous backend process may still exist.
    const id = randomInt(1, VXLAN_IDS);
    const end = (from: Outlet, to: Outlet, owner: number, name: string) => {
      // The tunnel carries full 1500-byte frames. The kernel fragments packets that are too large for the
      // underlying network.
      const kind = `vxlan id ${id} local ${from.address} remote ${to.address} dstport 4789`;
      const lines = `link add cable${id} type ${kind}\nlink set cable${id} netns ${owner} name ${name}\n`;
      return run(this.at(from, ['ip', '-batch', '-']), { input: lines });
    };
    await Promise.all([end(near, far, this.plan.lan.pid, port), end(far, near, pid, 'eth0')]);
  }

  private get outlet(): string {
    return `${this.plan.name}-outlet`;
  }

  private at({ host }: Pick<Outlet, 'host'>, program: readonly string[]): string[] {
    return host.inside(this.outlet, program);
  }
}
