/**
 * Convergence in Compose 5, which compares the whole project with the engine, plans the changes, and then makes
 * them (docker/compose: pkg/compose/reconcile.go). Unlike 5.5, it reports a new network or volume only once.
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import {
  networkHash,
  volumeHash,
  type Mapping,
  type NetworkConfig,
  type Project,
  type ServiceConfig,
  type VolumeConfig,
} from '../index.ts';
import { post, remove } from '../../client.ts';
import { warn } from '../../invocation.ts';
import { CliError } from '../../errors.ts';
import { done } from '../../progress/index.ts';
import {
  isOneOff,
  lineOf,
  nameOf,
  numberOf,
  projectContainers,
  projectFilter,
  serviceOf,
  type Container,
} from './containers.ts';
import type { ConvergeOptions } from './create.ts';
import { divergence } from './divergence.ts';
import type { ImageIds } from './images.ts';
import { LABEL } from './labels.ts';
import { containerName, imageOf } from './names.ts';
import {
  createNetwork,
  externalNetwork,
  inspectNetwork,
  listNetworks,
  warnOfForeignNetwork,
} from './networks.ts';
import { edgesOf } from './order.ts';
import { Plan, type Step } from './plan.ts';
import { provide } from './provider.ts';
import { donors, volumeDonors, withReferences } from './references.ts';
import {
  createContainer,
  isOrphan,
  replaceContainer,
  replicasOf,
  warnOfOrphans,
} from './replicas.ts';
import { labelsFor } from './service-labels.ts';
import type { Session } from './session.ts';
import {
  askToRecreate,
  checkExternalVolume,
  createVolume,
  inspectVolume,
  warnOfForeignVolume,
} from './volumes.ts';

export function* reconcile(
  session: Session,
  project: Project,
  options: ConvergeOptions,
  images: ImageIds,
): Sys<void> {
  yield* new Reconciler(session, project, options, images).run();
}

class Reconciler {
  private readonly session: Session;
  private readonly project: Project;
  private readonly options: ConvergeOptions;
  private readonly images: ImageIds;
  private readonly plan: Plan;
  /** Each service's containers, without those that the plan removes. New ones are added when they exist. */
  private readonly containers = new Map<string, readonly Container[]>();
  private readonly networks: Record<string, string> = {};
  private readonly volumes: Record<string, string> = {};
  /** The steps after which a resource is ready, by a name such as `network:default`. */
  private readonly ready = new Map<string, readonly Step[]>();
  private readonly recreated = new Set<string>();
  private readonly provided = new Map<string, Mapping>();

  constructor(session: Session, project: Project, options: ConvergeOptions, images: ImageIds) {
    this.session = session;
    this.project = project;
    this.options = options;
    this.images = images;
    this.plan = new Plan(session, options.timeout);
  }

  *run(): Sys<void> {
    const { session, project, options, plan } = this;
    const all = yield* projectContainers(project.name, { all: true, oneOff: 'include' });
    for (const container of all)
      if (!isOneOff(container)) this.keep(serviceOf(container), container);
    for (const [key, network] of Object.entries(project.networks))
      yield* this.network(key, network);
    for (const [key, volume] of Object.entries(project.volumes)) yield* this.volume(key, volume);
    const orphans = all.filter(isOrphan(project));
    if (options.removeOrphans) for (const orphan of orphans) plan.remove(orphan);
    else if (orphans.length > 0 && !options.ignoreOrphans)
      yield* warnOfOrphans(orphans.map(nameOf).join(', '));
    const pending = edgesOf(project);
    while (pending.size > 0)
      for (const [name, needs] of pending) {
        if (needs.some((other) => pending.has(other))) continue;
        this.ready.set(`service:${name}`, this.service(project.services[name]!));
        pending.delete(name);
      }
    for (const container of this.containersOf(() => true))
      if (container.State === 'running' && !plan.stops.has(container.Id))
        yield* session.event(done(lineOf(container), 'Running'));
    yield* plan.run();
  }

  private keep(service: string, container: Container): void {
    this.containers.set(service, [...(this.containers.get(service) ?? []), container]);
  }

  private containersOf(isMeant: (service: ServiceConfig) => boolean): Container[] {
    return Object.values(this.project.services)
      .filter(isMeant)
      .flatMap(({ name }) => this.containers.get(name) ?? []);
  }

  /** Whether a network or volume belongs to this project and was created with other settings. */
  private isOutdated(labels: Mapping | null, hash: string): boolean {
    return (
      labels?.[LABEL.project] === this.project.name && (labels[LABEL.configHash] || hash) !== hash
    );
  }

  private *network(key: string, network: NetworkConfig): Sys<void> {
    const { session, project, plan } = this;
    const name = network.name ?? key;
    if (network.external) {
      this.networks[key] = yield* externalNetwork(name);
      return;
    }
    const subject = `network:${key}`;
    const hash = networkHash(network);
    const labeled = [projectFilter(project.name), ['label', `${LABEL.network}=${key}`]] as const;
    const found = (yield* inspectNetwork(name)) ?? (yield* listNetworks(labeled))[0];
    const members = found
      ? this.containersOf(({ networks = {} }) => Object.hasOwn(networks, key))
      : [];
    let removal: Step | undefined;
    if (found) {
      this.networks[key] = found.Id;
      yield* warnOfForeignNetwork(project, found);
      if (!this.isOutdated(found.Labels, hash)) return;
      const left = members.map((member) => {
        const body = { Container: member.Id, Force: true };
        return plan.add(
          post(`/networks/${found.Name}/disconnect`, { body }),
          [plan.stop(member)],
          lineOf(member),
        );
      });
      const work = removeOutdated(found.Name, found.Name !== name);
      removal = plan.add(
        plan.reported(`Network ${found.Name}`, 'Removing', 'Removed', work),
        left,
        subject,
      );
    }
    const creation = createNetwork(session, project, key, network, hash, members);
    this.ready.set(subject, [plan.add(creation, [removal], subject)]);
  }

  private *volume(key: string, volume: VolumeConfig): Sys<void> {
    const { session, project, plan } = this;
    const name = volume.name ?? key;
    this.volumes[key] = name;
    if (volume.external) return yield* checkExternalVolume(name);
    const subject = `volume:${key}`;
    const found = yield* inspectVolume(name);
    let removal: Step | undefined;
    if (found) {
      yield* warnOfForeignVolume(project, found);
      if (!this.isOutdated(found.Labels, volumeHash(volume))) return;
      if (!this.options.assumeYes && !(yield* askToRecreate(name))) return;
      const gone = volumeUsers(project, key).flatMap((service) => this.removeAll(service));
      const work = remove(`/volumes/${name}`, { query: { force: 1 } });
      removal = plan.add(
        plan.reported(`Volume ${name}`, 'Removing', 'Removed', work),
        gone,
        subject,
      );
    }
    this.ready.set(subject, [
      plan.add(createVolume(session, project, key, volume), [removal], subject),
    ]);
  }

  /** Plans the removal of a service's containers once, even if several of its volumes have changed. */
  private removeAll(service: string): readonly Step[] {
    const subject = `removed:${service}`;
    const steps =
      this.ready.get(subject) ??
      (this.containers.get(service) ?? []).map((c) => this.plan.remove(c));
    this.ready.set(subject, steps);
    this.containers.delete(service);
    this.recreated.add(service);
    return steps;
  }

  private service(service: ServiceConfig): Step[] {
    const { session, project, plan } = this;
    const { name, networks = {}, volumes = [], depends_on = {} } = service;
    const after = [
      ...Object.keys(networks).map((key) => `network:${key}`),
      ...volumes.map(({ source = '' }) => `volume:${source}`),
      ...Object.keys(depends_on).map((other) => `service:${other}`),
    ].flatMap((subject) => this.ready.get(subject) ?? []);
    if (service.provider)
      return [
        plan.add(provide(session, project, service, this.provided), after, `provider:${name}`),
      ];
    const expected = replicasOf(service);
    const found = this.containers.get(name) ?? [];
    const outdated = new Set(found.filter((container) => this.mustRecreate(service, container)));
    const ranked = found.toSorted(
      (a, b) => Number(outdated.has(a)) - Number(outdated.has(b)) || numberOf(a) - numberOf(b),
    );
    const steps: Step[] = [];
    this.containers.delete(name);
    for (const [at, container] of ranked.entries()) {
      if (at >= expected) steps.push(plan.remove(container));
      else if (outdated.has(container)) {
        const dependents = this.containersOf((other) => other.depends_on?.[name]?.restart ?? false);
        const stops = [
          ...dependents.map((other) => plan.stop(other)),
          plan.stops.get(container.Id),
        ];
        steps.push(plan.add(this.replace(service, container), [...after, ...stops]));
        this.recreated.add(name);
      } else {
        this.keep(name, container);
        if (['running', 'created', 'restarting', 'exited'].includes(container.State)) continue;
        const line = lineOf(container);
        const start = post(`/containers/${container.Id}/start`);
        steps.push(plan.add(plan.reported(line, 'Starting', 'Started', start), after, line));
      }
    }
    const next = Math.max(0, ...found.map(numberOf)) + 1;
    for (let number = next; number < next + expected - found.length; number++)
      steps.push(plan.add(this.create(service, number), after, `service:${name}:${number}`));
    return steps;
  }

  private mustRecreate(service: ServiceConfig, container: Container): boolean {
    const { networks, volumes, containers, options } = this;
    const isMeant = options.services.length === 0 || options.services.includes(service.name);
    const policy = isMeant ? options.recreate : options.recreateDependencies;
    if (policy !== 'diverged') return policy === 'force';
    if (donors(service).some((name) => this.recreated.has(name) || !containers.has(name)))
      return true;
    const image = this.images[imageOf(service, this.project, this.session)];
    return (
      divergence(withReferences(service, containers), container, { image, networks, volumes }) !==
      undefined
    );
  }

  /** Fills in what is known only after earlier steps: other services' containers, and providers' variables. */
  private resolved(service: ServiceConfig): ServiceConfig {
    const given = this.provided.get(service.name);
    const more = given && { environment: { ...service.environment, ...given } };
    return { ...withReferences(service, this.containers), ...more };
  }

  private *create(service: ServiceConfig, number: number): Sys<void> {
    const { session, project, plan } = this;
    const name = containerName(session, project, service, number);
    const options = { useAliases: true, labels: labelsFor(session, project, service, this.images) };
    const work = createContainer(session, project, this.resolved(service), name, number, options);
    this.keep(service.name, yield* plan.reported(`Container ${name}`, 'Creating', 'Created', work));
  }

  private *replace(service: ServiceConfig, old: Container): Sys<void> {
    const { session, project, options } = this;
    const labels = labelsFor(session, project, service, this.images);
    this.keep(
      service.name,
      yield* replaceContainer(session, project, this.resolved(service), old, labels, options),
    );
  }
}

/** A renamed network isn't in the way of the new one, so it may stay if something else uses it. */
function* removeOutdated(network: string, isRenamed: boolean): Sys<void> {
  try {
    yield* remove(`/networks/${network}`);
  } catch (error) {
    if (!isRenamed || !(error instanceof CliError) || error.status !== 409) throw error;
    yield* warn(
      `network ${network} is still in use and was left in place; remove it manually once no container is attached`,
    );
  }
}

/** The services that mount a volume, directly or with `volumes_from`. */
function volumeUsers(project: Project, key: string): string[] {
  const services = Object.values(project.services);
  const users = new Set(
    services.filter(({ volumes = [] }) => volumes.some(({ source }) => source === key)),
  );
  for (const { name } of users)
    for (const other of services) if (volumeDonors(other).includes(name)) users.add(other);
  return [...users].map(({ name }) => name);
}
