/**
 * Traefik's HTTP configuration from the labels of all workloads, without what it drops (`pkg/provider`,
 * `pkg/server/router`). The simulated Traefik and the stack report both use it.
 *
 * Known differences: the messages are those of 2.11 and 3.7, and entry points match in any case.
 */
import { memoized } from '../../lib/base/index.ts';
import type { Settings } from './labels.ts';
import { parseTraefikRule } from './rule.ts';
import {
  PORT_OPTION,
  traefikMajor,
  traefikProvider,
  workloadConfig,
  type TraefikProblem,
  type TraefikSetup,
  type TraefikWorkload,
  type WorkloadConfig,
} from './workload.ts';

export interface TraefikRouter {
  readonly name: string;
  readonly rule: string;
  readonly syntax: 2 | 3;
  readonly entries: readonly string[] | undefined;
  /** Names from the router's own provider have no `@`. */
  readonly service: string;
  readonly middlewares: readonly string[];
  readonly priority: number;
  readonly isTls: boolean;
}

export interface TraefikConfig {
  /** In the order in which they are tried. */
  readonly routers: readonly TraefikRouter[];
  readonly services: ReadonlyMap<string, Settings>;
  readonly middlewares: ReadonlyMap<string, Settings>;
  /** The workloads that Traefik doesn't skip. */
  readonly workloads: readonly WorkloadConfig[];
  readonly problems: readonly TraefikProblem[];
}

/** The test of a rule in each syntax, or its error. */
export const TRAEFIK_RULES = {
  2: memoized(256, (rule: string) => parseTraefikRule(rule, 2)),
  3: memoized(256, (rule: string) => parseTraefikRule(rule, 3)),
};

const MULTI_TYPE =
  'cannot create middleware: multi-types middleware not supported, consider declaring two different pieces of middleware instead';

const listOf = (text = '') =>
  text
    .split(',')
    .map((item) => item.trim())
    .filter(Boolean);

/** Servers are merged, so only the other options must agree. */
const fingerprint = (settings: Settings) =>
  [...settings]
    .filter(([key]) => !key.startsWith('loadbalancer.server.'))
    .map((pair) => JSON.stringify(pair))
    .sort()
    .join();

/** Drops each name that workloads define in different ways. */
function merged(
  workloads: readonly WorkloadConfig[],
  kind: 'router' | 'service' | 'middleware',
  { version }: TraefikSetup,
  problems: TraefikProblem[],
): Map<string, Settings> {
  const all = new Map<string, Settings>();
  const conflicts = new Set<string>();
  for (const [name, settings] of workloads.flatMap((each) => [...each[`${kind}s`]])) {
    if (fingerprint(all.get(name) ?? settings) !== fingerprint(settings)) conflicts.add(name);
    all.set(name, settings);
  }
  const noun =
    traefikMajor(version) === 3 ? `HTTP ${kind}` : kind[0]!.toUpperCase() + kind.slice(1);
  const error = `${noun} defined multiple times with different configurations`;
  for (const subject of conflicts) {
    all.delete(subject);
    const router = kind === 'router' && { router: subject };
    for (const each of workloads)
      if (each[`${kind}s`].has(subject))
        problems.push({
          kind: 'conflict',
          workload: each.workload.name,
          subject,
          error,
          ...router,
        });
  }
  return all;
}

function routerOf(name: string, settings: Settings, setup: TraefikSetup): TraefikRouter {
  const local = (text: string) => text.replace(new RegExp(`@${traefikProvider(setup)}$`), '');
  const rule = settings.get('rule')!;
  const entries = listOf(settings.get('entrypoints')?.toLowerCase());
  return {
    name,
    rule,
    syntax: settings.get('rulesyntax') === 'v2' ? 2 : traefikMajor(setup.version),
    entries: entries.length > 0 ? entries : undefined,
    service: local(settings.get('service')!),
    middlewares: listOf(settings.get('middlewares')).map(local),
    priority: Number(settings.get('priority') ?? 0) || rule.length,
    isTls: [...settings].some(([key, value]) => key.startsWith('tls') && value !== 'false'),
  };
}

/** The reason why Traefik disables a router. */
function routerProblem(
  { entries, service, middlewares: used, rule, syntax }: TraefikRouter,
  { services, middlewares }: Pick<TraefikConfig, 'services' | 'middlewares'>,
  setup: TraefikSetup,
): Pick<TraefikProblem, 'kind' | 'subject' | 'error'> | undefined {
  const { entryPoints, otherProviders, version } = setup;
  const provider = traefikProvider(setup);
  const full = (name: string) => (name.includes('@') ? name : `${name}@${provider}`);
  const isForeign = (name: string) =>
    ['internal', ...otherProviders].includes(name.split('@')[1] ?? '');
  if (entries && entryPoints && !entries.some((name) => entryPoints.includes(name))) {
    const subject = entries[0]!;
    const error =
      traefikMajor(version) === 3
        ? "EntryPoint doesn't exist"
        : `entryPoint "${subject}" doesn't exist`;
    return { kind: 'no-entry-point', subject, error };
  }
  if (!services.has(service) && !isForeign(service))
    return {
      kind: 'no-service',
      subject: service,
      error: `the service "${full(service)}" does not exist`,
    };
  const port = services.get(service)?.get(PORT_OPTION) ?? '';
  if (/\D/.test(port))
    return {
      kind: 'bad-port',
      subject: port,
      error: `error parsing server URL: invalid port ":${port}" after host`,
    };
  // A chain adds its members to the set while the loop runs.
  const names = new Set(used);
  for (const subject of names) {
    if (isForeign(subject)) continue;
    const settings = middlewares.get(subject.replace(`@${provider}`, ''));
    if (!settings)
      return {
        kind: 'no-middleware',
        subject,
        error: `middleware "${full(subject)}" does not exist`,
      };
    const types = new Set([...settings.keys()].map((key) => key.split('.')[0]));
    if (types.size > 1) return { kind: 'bad-middleware', subject, error: MULTI_TYPE };
    for (const member of listOf(settings.get('chain.middlewares'))) names.add(member);
  }
  const error = TRAEFIK_RULES[syntax](rule);
  return typeof error === 'string' ? { kind: 'bad-rule', subject: rule, error } : undefined;
}

export function traefikConfig(all: readonly TraefikWorkload[], setup: TraefikSetup): TraefikConfig {
  const problems: TraefikProblem[] = [];
  const workloads = all.flatMap((workload) => workloadConfig(workload, setup, problems) ?? []);
  const services = merged(workloads, 'service', setup, problems);
  const middlewares = merged(workloads, 'middleware', setup, problems);
  const routers: TraefikRouter[] = [];
  for (const [name, settings] of merged(workloads, 'router', setup, problems)) {
    const router = routerOf(name, settings, setup);
    const problem = routerProblem(router, { services, middlewares }, setup);
    const { workload } = workloads.find((each) => each.routers.has(name))!;
    if (problem) problems.push({ ...problem, workload: workload.name, router: name });
    else routers.push(router);
  }
  routers.sort((a, b) => b.priority - a.priority);
  return { routers, services, middlewares, workloads, problems };
}
