/** Warnings about labels that Traefik rejects or never reads. */
import { traefikConfig, type TraefikProblem, type TraefikSetup } from '../../../api/index.ts';
import { traefikFlags } from '../proxies.ts';
import type { KnownService } from '../targets.ts';
import type { Located } from './warning.ts';

const AT = ['deploy', 'labels'];
/** A Traefik outside the file may get these from its own settings, or from other stacks. */
const ELSEWHERE: readonly TraefikProblem['kind'][] = [
  'no-middleware',
  'no-service',
  'ambiguous-network',
];

const hasLabels = (labels: object = {}) =>
  Object.keys(labels).some((key) => /^traefik\.(http|enable)/i.test(key));

/** Undefined if the file doesn't show this Traefik to read the swarm's labels. */
function setupOf(proxy: KnownService): TraefikSetup | undefined {
  const flags = traefikFlags(proxy);
  if (!/--providers\.(swarm|docker\.swarmmode)/.test(flags)) return undefined;
  const all = (pattern: RegExp) => [...flags.matchAll(pattern)].map(([, name]) => name!);
  const entryPoints = all(/--entrypoints\.([\w-]+)\./g);
  const [network] = all(/--providers\.(?:swarm|docker)\.network=(\S+)/g);
  return {
    version: /:v?(\d+(\.\d+)*)/.exec(proxy.image)?.[1] ?? (flags.includes('swarmmode') ? '2' : '3'),
    isSwarm: true,
    exposedByDefault: !flags.includes('exposedbydefault=false'),
    network: proxy.networks.find((name) => name.toLowerCase() === network) ?? network,
    networks: proxy.networks,
    entryPoints: entryPoints.length > 0 ? [...entryPoints, 'traefik'] : undefined,
    otherProviders: all(/--providers\.(\w+)/g).filter(
      (name) => name !== (flags.includes('swarmmode') ? 'docker' : 'swarm'),
    ),
  };
}

function problemsOf(services: readonly KnownService[], setup: TraefikSetup | undefined) {
  const workloads = services.map(({ spec, networks }) => ({
    name: spec.Name!,
    labels: spec.Labels ?? {},
    networks,
  }));
  // A name with the swarm's own provider, such as `auth@swarm`, usually refers to another stack.
  const own = setup?.version.startsWith('2') ? '@docker' : '@swarm';
  const values = workloads.flatMap(({ labels }) => Object.values(labels)).join();
  if (setup)
    return traefikConfig(workloads, setup).problems.filter(
      ({ kind, subject }) => !ELSEWHERE.includes(kind) || !values.includes(subject + own),
    );
  // Of an unknown Traefik, only what both major versions reject is certain.
  const unknown = { isSwarm: true, exposedByDefault: true, networks: [], otherProviders: [] };
  const [old, current] = ['2', '3'].map(
    (version) => traefikConfig(workloads, { ...unknown, version }).problems,
  );
  return current!.filter(
    ({ kind, workload }) =>
      !ELSEWHERE.includes(kind) &&
      old!.some((each) => each.kind === kind && each.workload === workload),
  );
}

/** The Docker provider sees only the containers of its own node. */
function* providerWarnings(proxy: KnownService, all: readonly KnownService[]): Iterable<Located> {
  const flags = traefikFlags(proxy);
  const readsSwarm = /--providers\.(swarm|docker\.swarmmode)(?!=false)/.test(flags);
  if (readsSwarm || !/--providers\.docker\b(?!=false)/.test(flags)) return;
  const { name: service, nodes = [] } = proxy;
  const isEverywhere = ({ spec }: KnownService) => spec.Mode.Global !== undefined;
  const isAlwaysLocal = (other: KnownService) =>
    nodes.every((node) => other.nodes?.includes(node)) &&
    (isEverywhere(other) || other.nodes?.length === 1);
  const routed = all.filter(
    (other) =>
      other !== proxy &&
      [other.container.Labels, other.spec.Labels].some(
        (labels) => hasLabels(labels) && labels!['traefik.enable'] !== 'false',
      ),
  );
  const distant = routed.find((other) => !isAlwaysLocal(other));
  if (distant) yield { kind: 'traefik-one-node', service, other: distant.name, at: ['command'] };
}

/** `guessed` has the values that Drydock made up for unset variables, which prove nothing. */
export function* traefikWarnings(
  services: readonly KnownService[],
  guessed: readonly string[],
): Iterable<Located> {
  const proxies = services.filter(({ repository }) => repository === 'traefik');
  for (const proxy of proxies) yield* providerWarnings(proxy, services);
  const setup = proxies.length === 1 ? setupOf(proxies[0]!) : undefined;
  // An unknown Traefik may be version 1, whose labels are different.
  const labeled = services.filter(({ spec: { Labels = {} } }) =>
    setup ? hasLabels(Labels) : Object.keys(Labels).some((key) => /^traefik\.http\./i.test(key)),
  );
  const isGuess = ({ kind, subject }: TraefikProblem) =>
    kind === 'bad-rule'
      ? guessed.includes(subject)
      : guessed.some((value) => subject.includes(value));
  for (const problem of problemsOf(labeled, setup).filter((each) => !isGuess(each))) {
    const { name: service, spec } = labeled.find(({ spec }) => spec.Name === problem.workload)!;
    const { kind, error, subject } = problem;
    if (guessed.includes(spec.Labels![subject] ?? '')) continue;
    if (kind === 'ambiguous-network') yield { kind: 'traefik-network', service, at: AT };
    else
      yield {
        kind: 'traefik-labels',
        service,
        error: error.includes(subject) ? error : `${subject}: ${error}`,
        at: AT,
      };
  }
  if (!setup || setup.otherProviders.includes('docker')) return;
  for (const { name, container, spec } of services)
    if (
      hasLabels(container.Labels) &&
      !hasLabels(spec.Labels) &&
      container.Labels!['traefik.enable'] !== 'false'
    )
      yield { kind: 'traefik-container-labels', service: name, at: ['labels'] };
}
