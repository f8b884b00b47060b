/**
 * Traefik's routes: the configuration from the labels (api/traefik), and the address of each server.
 *
 * Known differences: it lists containers at intervals and for each request, instead of following events. Among
 * several networks, it avoids an ingress network that it is attached to. After `chaos placeholder apps`, it picks
 * one that it is attached to, so that the results of a stack test don't depend on luck.
 */
import {
  PORT_OPTION,
  isInRange,
  traefikConfig,
  traefikLabelPrefix,
  type EvidenceOf,
  type TraefikConfig,
  type TraefikSetup,
} from '../../../api/index.ts';
import { english } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { entriesFor, type LogEntry } from './log.ts';
import type { Options } from './options.ts';
import { listWorkloads, type Instance, type Workload } from './workloads.ts';

type Stray = EvidenceOf<'route-ambiguous'>['fact'];

export interface Routes extends TraefikConfig {
  readonly listed: readonly Workload[];
  /** Each service's addresses, with their ports. */
  readonly servers: ReadonlyMap<string, readonly string[]>;
  /** The servers for which it picked a network that it isn't attached to. */
  readonly strays: readonly Stray[];
  readonly errors: readonly LogEntry[];
  /** The error, if the engine listed nothing. */
  readonly failure: string | undefined;
}

/** Labels that are valid, but have no effect here. */
const UNSIMULATED =
  /^traefik\.((tcp|udp)\.|http\.services\..*\.(server\.url|weighted|mirroring|failover))/i;

function* setupOf(options: Options, listed: readonly Workload[]): Sys<TraefikSetup> {
  const { version, provider, isOpen, network, otherProviders, entries, hasApi, pingPort } = options;
  const own = (yield* sys.netinfo()).interfaces.flatMap(({ addresses }) => addresses);
  const networks = listed
    .flatMap(({ instances }) => instances[0]?.addresses ?? [])
    .filter(({ address }) => own.some((range) => isInRange(address, range)))
    .map((each) => each.network);
  const entryPoints = [
    ...entries.map(({ name }) => name),
    ...(hasApi || pingPort ? ['traefik'] : []),
  ];
  const isSwarm = provider === 'swarm';
  return {
    version,
    isSwarm,
    exposedByDefault: isOpen,
    network,
    networks,
    entryPoints,
    otherProviders,
  };
}

/** Go's maps have a random order, which changes at every poll of a swarm. A container keeps its pick. */
function* pickAddress({ id, addresses }: Instance, among: readonly string[], setup: TraefikSetup) {
  const all = addresses.filter(({ network }) => among.includes(network));
  const isShared = ({ network }: (typeof all)[number]) => setup.networks.includes(network);
  const useful = all.filter((each) => each.network !== 'ingress' || !isShared(each));
  if (useful.length < 2) return useful[0] ?? all[0];
  if (useful.every(isShared) || (yield* sys.runsApps())) return useful.find(isShared) ?? useful[0];
  const draw = setup.isSwarm ? (yield* sys.random(1))[0]! : Number.parseInt(id.slice(0, 2), 16);
  return useful[draw % useful.length];
}

function* serversOf({ workloads, services, problems }: TraefikConfig, setup: TraefikSetup) {
  const servers = new Map<string, readonly string[]>();
  const strays: Stray[] = [];
  for (const { workload, networks, services: own } of workloads) {
    const { name, labels, instances } = workload as Workload;
    const shared = networks.filter((each) => setup.networks.includes(each));
    const wanted = shared.find((each) => each !== 'ingress');
    const label = `${traefikLabelPrefix(labels, setup)}.network=${wanted}`;
    const isAmbiguous =
      wanted !== undefined &&
      problems.some((each) => each.kind === 'ambiguous-network' && each.workload === name);
    if (isAmbiguous && Object.keys(labels).some((key) => key.startsWith('traefik.')))
      yield* sys.notice(
        'traefik',
        english`Traefik picks a network of ${name} at random, and can't reach some of them. Add the label ${label}.`,
      );
    yield* reportIgnored(
      'traefik',
      Object.keys(labels).filter((key) => UNSIMULATED.test(key)),
    );
    for (const instance of instances) {
      const picked = yield* pickAddress(instance, networks, setup);
      if (!picked) continue;
      if (isAmbiguous && !shared.includes(picked.network))
        strays.push({ kind: 'route-ambiguous', workload: name, ...picked, label });
      for (const [service, settings] of own)
        if (services.has(service) && settings.has(PORT_OPTION))
          servers.set(service, [
            ...(servers.get(service) ?? []),
            `${picked.address}:${settings.get(PORT_OPTION)}`,
          ]);
    }
  }
  return { servers, strays };
}

export function* findRoutes(options: Options): Sys<Routes> {
  const found = options.provider ? yield* listWorkloads(options) : [];
  const [listed, failed] = 'length' in found ? [found] : [[], found];
  const setup = yield* setupOf(options, listed);
  const config = traefikConfig(
    listed.filter(({ ignored }) => !ignored),
    setup,
  );
  const entries = config.problems.flatMap((problem) => {
    const { instances } = listed.find(({ name }) => name === problem.workload)!;
    return entriesFor(
      problem,
      instances.map(({ id }) => id),
      options,
    );
  });
  const errors = failed
    ? [failed]
    : [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()];
  return {
    ...config,
    ...(yield* serversOf(config, setup)),
    listed,
    errors,
    failure: failed?.error,
  };
}
