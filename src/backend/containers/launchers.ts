/**
 * Access to the engines on a Swarm's nodes, through the one manager named by `DOCKER_HOST`. Swarm services
 * can't have the privileges that our nodes need, but they can mount their Swarm node's engine socket. So a
 * container on every Swarm node (the launcher) exposes that engine on a network that only this backend's
 * containers join.
 */
import { mkdirSync, rmSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { openProxy } from '../engine/engine-proxy.ts';
import { attempt } from '../cluster/command.ts';
import { DockerHost, labelFilters } from './docker-host.ts';
import { labelFlags, type ContainerTarget } from './driver.ts';
import { Caller } from './lines.ts';

export interface LaunchersPlan extends ContainerTarget {
  /** The name prefix of this backend's services and networks. */
  readonly name: string;
  /** The folder for the engines' sockets. */
  readonly folder: string;
}

export const PORT = '2375';
const TRIES = 120;
const TRY_MS = 500;
/** The number of attempts to reach a Swarm node's engine. Swarm nodes learn of a new address within seconds. */
const ENGINE_TRIES = 40;
const ANSWER_MS = 5000;

export class Launchers {
  private readonly plan: LaunchersPlan;
  private readonly listeners = new Map<string, Promise<Server>>();
  /** The address of the launcher (the container that exposes a Swarm node's engine) on each Swarm node. */
  private readonly addresses = new Map<string, string>();
  private readonly caller: Caller;

  constructor(plan: LaunchersPlan) {
    this.plan = plan;
    this.caller = new Caller(plan.host, this.gate);
  }

  /**
   * The name of the gateway container, through which the backend reaches the launchers (the containers that
   * expose each Swarm node's engine).
   */
  get gate(): string {
    return `${this.plan.name}-gate`;
  }

  private get manager(): DockerHost {
    return this.plan.host;
  }

  /**
   * Docker labels for the resources that belong to no particular cluster: the gateway, the launcher
   * containers and their network.
   */
  get labels(): string[] {
    return [...this.plan.labels, 'drydock.launchers=yes'];
  }

  get service(): string {
    return `${this.plan.name}-launcher`;
  }

  /** Starts a launcher on every Swarm node. Rejects if a node can't run one. */
  async start(): Promise<void> {
    const { manager, service } = this;
    const { image, name, folder } = this.plan;
    const marks = labelFlags(this.labels);
    // Remove an earlier backend's launchers: they may use another image, and no cluster depends on them.
    await this.clear();
    mkdirSync(folder, { recursive: true });
    await haveNetwork(manager, name, this.labels);
    await manager.run([
      'service',
      'create',
      '--quiet',
      '--detach',
      '--name',
      service,
      ...marks,
      '--mode',
      'global',
      '--endpoint-mode',
      'dnsrr',
      '--network',
      name,
      '--no-resolve-image',
      '--mount',
      'type=bind,src=/var/run/docker.sock,dst=/run/engine.sock',
      '--stop-grace-period',
      '0s',
      await manager.idOf(image),
      '/boot/node',
      '/boot/lines.mjs',
      'lead',
      PORT,
      '/run/engine.sock',
    ]);
    await this.settle();
    const gate = ['run', '--detach', '--name', this.gate, '--network', name, ...marks];
    await manager.run([...gate, image, 'sleep', 'infinity']);
  }

  /** Waits until a launcher container is running on every Swarm node that is ready. */
  private async settle(): Promise<void> {
    const { manager, service } = this;
    const format = '{{.Node}}/{{.CurrentState}}/{{.Error}}';
    let output = '';
    for (let tries = 0; tries < TRIES; tries++) {
      const ready = await this.readyNodes();
      const tasks = linesOf(
        await manager.run(['service', 'ps', '--no-trunc', '--format', format, service]),
      );
      const lacking = tasks.filter((task) => /No such image/i.test(task));
      if (lacking.length > 0) throw new Error(missingImage(this.plan.image, lacking));
      const running = new Set(
        tasks
          .filter((task) => task.split('/')[1]!.startsWith('Running'))
          .map((task) => task.split('/')[0]),
      );
      if (ready.every(({ name }) => running.has(name))) return;
      output = tasks.map((task) => task.split('/').slice(2).join('/')).find(Boolean) ?? output;
      await setTimeout(TRY_MS);
    }
    throw new Error(`Could not start a launcher on every swarm node: ${output}`);
  }

  private async readyNodes() {
    const format = '{{.ID}}/{{.Hostname}}/{{.Status}}/{{.Availability}}';
    const nodes = linesOf(await this.manager.run(['node', 'ls', '--format', format]));
    return nodes
      .filter((line) => line.endsWith('/Ready/Active'))
      .map((line) => ({ id: line.split('/')[0]!, name: line.split('/')[1]! }));
  }

  /** Returns the engines of all working Swarm nodes, by node name. */
  async engines(): Promise<ReadonlyMap<string, DockerHost>> {
    const nodes = await this.readyNodes();
    const engines = nodes.map(async ({ id, name }) => [name, await this.engineOf(id)] as const);
    return new Map(await Promise.all(engines));
  }

  /** Looks up the engine of a Swarm node, by node ID. */
  async engineOf(node: string): Promise<DockerHost> {
    const socket = join(this.plan.folder, `${node}.sock`);
    const dial = () => this.caller.dial(this.addresses.get(node)!, PORT);
    const listener = this.listeners.get(node) ?? openProxy(socket, dial);
    this.listeners.set(node, listener);
    await listener;
    const host = new DockerHost({ DOCKER_HOST: `unix://${socket}` });
    for (let tries = 0; tries < ENGINE_TRIES; tries++) {
      // Look up the address on every attempt: the node's launcher container may still be starting, or may
      // have been replaced.
      this.addresses.set(node, await this.addressOf(node));
      const { code } = await attempt(host.command('version'), { timeoutMs: ANSWER_MS });
      if (code === 0) return host;
      await setTimeout(TRY_MS);
    }
    throw new Error(`the engine on swarm node ${node} is not responding`);
  }

  private async addressOf(node: string): Promise<string> {
    const filters = ['--filter', `node=${node}`, '--filter', 'desired-state=running'];
    const tasks = await this.manager.run(['service', 'ps', '--quiet', ...filters, this.service]);
    const format = '{{range .NetworksAttachments}}{{range .Addresses}}{{println .}}{{end}}{{end}}';
    const [task] = linesOf(tasks);
    const output = task && (await this.manager.run(['inspect', '--format', format, task]));
    const address = linesOf(output ?? '')[0]?.split('/')[0];
    if (address === undefined) throw new Error(`no launcher is running on swarm node ${node}`);
    return address;
  }

  async stop(): Promise<void> {
    for (const listener of await Promise.all(this.listeners.values())) listener.close();
    this.caller.close();
    rmSync(this.plan.folder, { recursive: true, force: true });
    await this.clear();
  }

  private async clear(): Promise<void> {
    await this.manager.removeAll(this.labels);
    await endServices(this.manager, this.labels);
  }
}

export async function endServices(manager: DockerHost, labels: readonly string[]): Promise<void> {
  const services = linesOf(
    await manager.run(['service', 'ls', '--quiet', ...labelFilters(labels)]),
  );
  if (services.length > 0) await manager.run(['service', 'rm', ...services]);
}

/**
 * Removes the services with these labels and waits until their networks are gone, because engines are slow to
 * release them.
 */
export async function clearSwarm(manager: DockerHost, labels: readonly string[]): Promise<void> {
  await endServices(manager, labels);
  for (let tries = 0; tries < TRIES; tries++) {
    const networks = await networksOf(manager, labels);
    if (networks.length === 0) return;
    await attempt(manager.command('network', 'rm', ...networks));
    await setTimeout(TRY_MS);
  }
}

/** Creates an internal overlay network, unless one with these labels exists. */
export async function haveNetwork(manager: DockerHost, name: string, labels: readonly string[]) {
  if ((await networksOf(manager, labels)).length > 0) return;
  const kind = ['--driver', 'overlay', '--attachable', '--internal'];
  await manager.run(['network', 'create', ...kind, ...labelFlags(labels), name]);
}

async function networksOf(manager: DockerHost, labels: readonly string[]): Promise<string[]> {
  return linesOf(await manager.run(['network', 'ls', '--quiet', ...labelFilters(labels)]));
}

function linesOf(text: string): string[] {
  return text.split('\n').filter(Boolean);
}

/** The error for launchers that couldn't start without their image. Each task is `NODE/...`. */
export function missingImage(image: string, tasks: readonly string[]): string {
  const names = [...new Set(tasks.map((task) => task.split('/')[0]))];
  return (
    `The image ${image} is missing on these swarm nodes: ${names.join(', ')}. To copy it, run:\n` +
    names.map((name) => `  docker save ${image} | ssh ${name} docker load`).join('\n')
  );
}
