/**
 * Convergence of a project's containers with its Compose file (docker/compose: pkg/compose/convergence.go).
 * Creates, replaces and removes containers, but does not start any container that was not already running.
 */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { post } from '../../client.ts';
import { done, working } from '../../progress/index.ts';
import type { BuildOptions } from './build.ts';
import {
  isOneOff,
  lineOf,
  nameOf,
  numberOf,
  projectContainers,
  serviceOf,
  type Container,
} from './containers.ts';
import { checkContainerNames } from '../index.ts';
import { divergence } from './divergence.ts';
import { ensureImages, type ImageIds } from './images.ts';
import { labelsFor } from './service-labels.ts';
import { containerName, imageOf } from './names.ts';
import { ensureNetworks, type NetworkIds } from './networks.ts';
import { inOrder } from './order.ts';
import { reconcile } from './reconcile.ts';
import { createNamed, isOrphan, replaceContainer, replicasOf, warnOfOrphans } from './replicas.ts';
import { withReferences } from './references.ts';
import { provide } from './provider.ts';
import type { Session } from './session.ts';
import { stopAndRemove, stopServices } from './stop.ts';
import { ensureVolumes, type VolumeNames } from './volumes.ts';

/** When to recreate containers: if they have diverged, always, or never. */
export type Recreate = 'diverged' | 'force' | 'never';

export interface ConvergeOptions {
  readonly build?: BuildOptions | undefined;
  readonly services: readonly string[];
  readonly removeOrphans: boolean;
  readonly ignoreOrphans: boolean;
  readonly recreate: Recreate;
  readonly recreateDependencies: Recreate;
  /** The new container inherits the old one's anonymous volumes. */
  readonly inherit: boolean;
  readonly timeout: number | undefined;
  readonly quietPull: boolean;
  readonly assumeYes: boolean;
}

export const CONVERGE: ConvergeOptions = {
  services: [],
  removeOrphans: false,
  ignoreOrphans: false,
  recreate: 'diverged',
  recreateDependencies: 'diverged',
  inherit: true,
  timeout: undefined,
  quietPull: false,
  assumeYes: false,
};

export function* converge(session: Session, project: Project, options: ConvergeOptions): Sys<void> {
  checkContainerNames(project);
  const images = yield* ensureImages(session, project, options.build, options.quietPull);
  if (session.compose.plansFirst) return yield* reconcile(session, project, options, images);
  const networks = yield* ensureNetworks(session, project);
  const volumes = yield* ensureVolumes(session, project, options.assumeYes);
  const containers = yield* projectContainers(project.name, { all: true, oneOff: 'include' });
  yield* settleOrphans(session, project, containers, options);
  const seen = { images, networks, volumes };
  yield* new Convergence(session, project, options, seen, containers).run();
}

function* settleOrphans(
  session: Session,
  project: Project,
  containers: readonly Container[],
  { removeOrphans, ignoreOrphans }: ConvergeOptions,
): Sys<void> {
  const orphans = containers.filter(isOrphan(project));
  if (orphans.length === 0 || ignoreOrphans) return;
  if (removeOrphans) {
    yield* session.together(
      orphans,
      (container) => stopAndRemove(session, container, undefined, undefined, false),
      false,
    );
    return;
  }
  yield* warnOfOrphans(`[${orphans.map(nameOf).join(' ')}]`);
}

interface Seen {
  readonly images: ImageIds;
  readonly networks: NetworkIds;
  readonly volumes: VolumeNames;
}

class Convergence {
  private readonly session: Session;
  private readonly project: Project;
  private readonly options: ConvergeOptions;
  private readonly seen: Seen;
  private readonly observed = new Map<string, readonly Container[]>();
  /** Environment variables set by provider services, keyed by the service that receives them. */
  private readonly provided = new Map<string, Readonly<Record<string, string>>>();

  constructor(
    session: Session,
    project: Project,
    options: ConvergeOptions,
    seen: Seen,
    containers: readonly Container[],
  ) {
    this.session = session;
    this.project = project;
    this.options = options;
    this.seen = seen;
    for (const container of containers.filter((c) => !isOneOff(c))) {
      const service = serviceOf(container);
      this.observed.set(service, [...(this.observed.get(service) ?? []), container]);
    }
  }

  *run(): Sys<void> {
    const { services, recreate, recreateDependencies } = this.options;
    yield* inOrder(this.session, this.project, (name) => {
      const isMeant = services.length === 0 || services.includes(name);
      const declared = this.project.services[name]!;
      if (declared.provider) return provide(this.session, this.project, declared, this.provided);
      const given = this.provided.get(name);
      const service = given
        ? { ...declared, environment: { ...declared.environment, ...given } }
        : declared;
      return this.service(service, isMeant ? recreate : recreateDependencies);
    });
  }

  private *service(declared: ServiceConfig, recreate: Recreate): Sys<void> {
    const expected = replicasOf(declared);
    const service = withReferences(declared, this.observed);
    const containers = this.ranked(service, recreate);
    const updated: Container[] = [];
    const group = this.session.group();
    for (const [at, container] of containers.entries()) {
      if (at >= expected) {
        group.go(stopAndRemove(this.session, container, service, this.options.timeout, false));
        continue;
      }
      if (this.mustRecreate(service, container, recreate)) {
        yield* this.stopDependents(service);
        const { session, project, options } = this;
        const work = replaceContainer(
          session,
          project,
          service,
          container,
          this.labels(service),
          options,
        );
        group.go(this.into(updated, at, work));
        continue;
      }
      updated[at] = container;
      if (container.State === 'running')
        yield* this.session.event(done(lineOf(container), 'Running'));
      else if (!['created', 'restarting', 'exited'].includes(container.State))
        group.go(this.restart(container));
    }
    const next = Math.max(0, ...containers.map(numberOf)) + 1;
    for (let i = 0; i < expected - containers.length; i++)
      group.go(this.into(updated, containers.length + i, this.create(service, next + i)));
    yield* group.wait();
    this.observed.set(service.name, updated);
  }

  private *into(list: Container[], at: number, work: Sys<Container>): Sys<void> {
    list[at] = yield* work;
  }

  /**
   * Sorts a service's containers so that the ones to keep (up to date, with low numbers) come first. Real
   * Compose's comparator doesn't order outdated containers consistently, so this reproduces its insertion sort
   * to get the same order.
   */
  private ranked(service: ServiceConfig, recreate: Recreate): Container[] {
    const ranked: Container[] = [];
    const isOld = (c: Container) => this.mustRecreate(service, c, recreate);
    for (const container of this.observed.get(service.name) ?? []) {
      const isBefore = (other: Container) =>
        isOld(container) || (!isOld(other) && numberOf(container) > numberOf(other));
      let at = ranked.length;
      while (at > 0 && isBefore(ranked[at - 1]!)) at--;
      ranked.splice(at, 0, container);
    }
    return ranked.toReversed();
  }

  private mustRecreate(service: ServiceConfig, actual: Container, recreate: Recreate): boolean {
    if (recreate !== 'diverged') return recreate === 'force';
    const image = this.seen.images[imageOf(service, this.project, this.session)];
    return divergence(service, actual, { ...this.seen, image }) !== undefined;
  }

  /**
   * Stops the dependent services that are set to restart with this service. They are started again after this
   * service.
   */
  private *stopDependents({ name }: ServiceConfig): Sys<void> {
    const dependents = Object.values(this.project.services)
      .filter(({ depends_on = {} }) => depends_on[name]?.restart)
      .map((service) => service.name);
    if (dependents.length === 0) return;
    yield* stopServices(this.session, this.project, { services: dependents });
    for (const dependent of dependents) {
      const stopped = (this.observed.get(dependent) ?? []).map((container): Container => ({
        ...container,
        State: 'exited',
      }));
      this.observed.set(dependent, stopped);
    }
  }

  private *restart(container: Container): Sys<void> {
    yield* this.session.event(working(lineOf(container), 'Restart'));
    yield* post(`/containers/${container.Id}/start`);
    yield* this.session.event(done(lineOf(container), 'Restarted'));
  }

  private labels(service: ServiceConfig) {
    return labelsFor(this.session, this.project, service, this.seen.images);
  }

  private *create(service: ServiceConfig, number: number): Sys<Container> {
    const name = containerName(this.session, this.project, service, number);
    const options = { useAliases: true, labels: this.labels(service) };
    return yield* createNamed(this.session, this.project, service, name, number, options);
  }
}
