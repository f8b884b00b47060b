/**
 * Cables from a cluster's LAN to its machines on other nodes of a Swarm. They run through an overlay network of the
 * cluster's own, in which each of these nodes has an outlet. Between two outlets a cable is a VXLAN; its ends lie in
 * the LAN and in the machine, which see nothing of the network between.
 */
import { randomInt } from 'node:crypto';
import { run } from '../cluster/command';
import type { Cable, Lan } from '../cluster/lan';
import type { DockerHost } from './docker-host';
import { hold } from './driver';
import { haveNetwork } from './launchers';

export interface CablesPlan {
  /** Makes networks of the Swarm. */
  readonly manager: DockerHost;
  readonly image: string;
  /** Of the network; its outlets' begin with it. */
  readonly name: string;
  readonly labels: readonly string[];
  readonly lan: Lan;
  /** The LAN's. */
  readonly host: DockerHost;
}

interface Outlet {
  readonly host: DockerHost;
  readonly address: string;
}

/** Tells in a second or two that it does not reach the other outlet yet: nodes hear of each other by gossip. */
const REACH = 'for try in $(seq 40); do busybox ping -c1 -W1 "$0" && exit; sleep 0.2; done; exit 1';

const VXLAN_IDS = 2 ** 24;

export class Cables {
  private near: Promise<Outlet> | undefined;
  private readonly ways = new Map<string, Promise<Cable>>();

  constructor(private readonly plan: CablesPlan) {}

  /** Those to one node; nothing is made before the first is needed. */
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
        `the Swarm's node ${node} does not answer on an overlay network: is UDP port 4789 open between the nodes?`,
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
    // By chance, for those of an earlier backend may still lie there.
    const id = randomInt(1, VXLAN_IDS);
    const end = (from: Outlet, to: Outlet, owner: number, name: string) => {
      // Carries whole frames of 1500 bytes: what is too long for the network between, the kernel cuts up.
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
