/** The calls between services, and the ports that they imply, as far as the settings show. */
import { strings } from '../../docker/cli/stack/loader.ts';
import type { Dependency } from './plan.ts';
import { ownPorts } from './ports.ts';
import { traefikRoutes } from './proxies.ts';
import { isPort, publishedPorts, textOf, unique, type Service } from './service.ts';
import type { StackAssumption } from './words.ts';

interface Address {
  readonly host: string;
  readonly port?: number | undefined;
  /** Whether the text can only be a server's address, even if no service has that name. */
  readonly isCertain?: boolean;
}

interface Call extends Address {
  readonly to: Service;
}

const NOT_A_HOST =
  /(USER(NAME)?|PASS(WORD|WD)?|(?<!HOST_?)NAME|_DB|DATABASE|SCHEMA|DRIVER|DIALECT|TYPE|ENGINE|CLIENT|ROLE|MODE|ENV|PREFIX|QUEUE|KEY|SECRET|ID|ACTIVE)$/i;
/** Addresses that browsers use, or that no request waits for. */
const NOT_CALLED =
  /CORS|ORIGIN|ALLOWED|NO_PROXY|REDIRECT|CALLBACK|^(VIRTUAL|LETSENCRYPT|VITE|REACT_APP|N[EU]XT_PUBLIC)_/i;
const LOCAL = /^(localhost|127\.[\d.]+|0\.0\.0\.0)$/;
const ADDRESS =
  /(:\/\/|\b(?:host|server|data source|\w{1,9}_pass|reverse_proxy)["']?[=: ] {0,20}["']?(?!\w+:\/\/))?(?<![\w.-])(\w[\w.-]*)(?::(\d+))?/gi;

function addressesIn(text: string): Address[] {
  const withoutLogins = text.replace(/:\/\/[^\s/]*@/g, '://');
  return [...withoutLogins.matchAll(ADDRESS)]
    .filter(([, prefix, host, port]) => (prefix ?? port) && !LOCAL.test(host!))
    .map(({ 1: prefix, 2: host, 3: port, index }) => ({
      host: host!,
      port: port ? Number(port) : withoutLogins.endsWith('http', index) ? 80 : undefined,
      isCertain: prefix !== undefined,
    }));
}

function variableAddresses({ env }: Service): Address[][] {
  return Object.entries(env).map(([key, value]) => {
    if (NOT_CALLED.test(key) || LOCAL.test(value)) return [];
    if (!/^[\w.-]+$/.test(value)) return addressesIn(value);
    const port = Number(env[key.replace(/HOST(NAME)?$|SERVER$/, 'PORT')]);
    const isCertain = /(DB|DATABASE|PG|POSTGRES|SQL|REDIS|MONGO|MQ)_?HOST$/.test(key);
    return NOT_A_HOST.test(key) ? [] : [{ host: value, port, isCertain }];
  });
}

/** All addresses in a service's variables, command and files. */
export const addressesOf = (service: Service): Address[] => [
  ...variableAddresses(service).flat(),
  ...addressesIn(`${service.command}\n${textOf(service.attachments)}`),
];

export const protocolOf = ({ product }: Service): 'http' | 'tcp' =>
  product.role === 'store' ? 'tcp' : 'http';

const shareNetwork = (a: Service, b: Service) =>
  a.networks.some((name) => b.networks.includes(name) && name !== 'host' && name !== 'bridge');

export class CallGraph {
  private readonly services: readonly Service[];
  private readonly assumptions: StackAssumption[];
  private readonly calls = new Map<Service, Call[]>();
  /** The services that some setting refers to, even if the call was left out. */
  private readonly named = new Set<Service>();

  constructor(services: readonly Service[], assumptions: StackAssumption[]) {
    this.services = services;
    this.assumptions = assumptions;
    for (const service of services) this.calls.set(service, []);
    // Stated calls and those of public services come first, so that a cycle is cut at its least likely call.
    const rank = (service: Service) =>
      service.facts.needs ? 0 : publishedPorts(service).length > 0 ? 1 : 2;
    for (const service of services.toSorted((a, b) => rank(a) - rank(b)))
      this.addNamedCalls(service);
    this.addUnnamedStores();
  }

  find(host: string): Service | undefined {
    return (
      this.services.find(({ name }) => name === host) ??
      this.services.find(({ hosts }) => hosts.includes(host))
    );
  }

  portsOf(service: Service): number[] {
    if (service.isJob) return [];
    const calls = [...this.calls.values()].flat().filter(({ to }) => to === service);
    const ports = unique([...ownPorts(service), ...calls.map(({ port }) => port).filter(isPort)]);
    if (ports.length > 0) return ports;
    if (service.product.port) return [service.product.port];
    if (calls.length === 0 && traefikRoutes(service).length === 0) return [];
    this.assumptions.push({ kind: 'port', service: service.name, port: 80 });
    return [80];
  }

  needsOf(service: Service): Dependency[] {
    return this.calls.get(service)!.map(({ to, host, port }) => ({
      service: to.name,
      host: host === to.container.Hostname ? to.name : host,
      // The caller's port may come from a guessed variable, so a known server's own port wins.
      port: isPort(port) && !to.product.port ? port : this.portsOf(to)[0]!,
      protocol: protocolOf(to),
    }));
  }

  private resolve(addresses: readonly Address[]): Call[] {
    return addresses.flatMap((address) => {
      const to = this.find(address.host);
      return to && !to.isJob ? { ...address, to } : [];
    });
  }

  private addNamedCalls(from: Service): void {
    const { name: service, facts, product, settings } = from;
    const declared = facts.needs ?? [
      ...strings(settings['depends_on']),
      ...strings(settings['links']),
    ];
    const calls = this.resolve([
      ...addressesOf(from),
      ...declared.map((link) => ({ host: link.split(':')[0]! })),
    ]);
    if (facts.needs) {
      this.add(
        from,
        calls.filter(({ to }) => declared.includes(to.name)),
      );
      return;
    }
    if (product.role === 'store' || product.role === 'monitor' || from.repository === 'traefik')
      return;

    const groups = variableAddresses(from);
    const members = groups
      .map((group) => unique(this.resolve(group).map(({ to }) => to)))
      .filter(
        (group) => group.length > 1 && group.every((to) => to.repository === group[0]!.repository),
      );
    for (const group of members)
      this.assumptions.push({ kind: 'members', service, names: group.map(({ name }) => name) });
    for (const { to } of calls) if (!from.isJob) this.named.add(to);
    const isNeeded = (to: Service) =>
      (to.product.role !== 'monitor' || product.role === 'proxy') &&
      to.repository !== 'traefik' &&
      !members.flat().includes(to);
    const names = this.add(
      from,
      calls.filter(({ to }) => isNeeded(to)),
    );
    if (names.length > 0 && !from.isJob) this.assumptions.push({ kind: 'needs', service, names });

    const upstreams =
      product.role === 'proxy' ? addressesOf(from).filter(({ port = 80 }) => port !== 80) : [];
    const outside = [...groups.flat(), ...upstreams].filter(
      ({ host, isCertain }) => isCertain && !this.find(host) && !host.endsWith('-host.example.com'),
    );
    if (outside.length > 0)
      this.assumptions.push({
        kind: 'outside',
        service,
        names: unique(outside.map(({ host }) => host)),
      });
  }

  /** A database that no setting names is still there for a reason: its name is probably in an app's code. */
  private addUnnamedStores(): void {
    const stores = this.services.filter((to) => to.product.role === 'store' && !this.named.has(to));
    for (const from of this.services) {
      if (
        from.product.role !== 'app' ||
        from.isJob ||
        from.facts.needs ||
        from.repository === 'traefik/whoami'
      )
        continue;
      const near = stores.filter((to) => shareNetwork(from, to));
      const names = this.add(
        from,
        near.map((to) => ({ to, host: to.name })),
      );
      if (names.length > 0)
        this.assumptions.push({ kind: 'guessed-needs', service: from.name, names });
    }
  }

  /** Adds the calls that can work, and returns the names of the called services. */
  private add(from: Service, calls: readonly Call[]): string[] {
    const known = this.calls.get(from)!;
    const count = known.length;
    for (const call of calls) {
      const { to } = call;
      if (to === from || known.some((other) => other.to === to)) continue;
      if (from.facts.needs) this.named.add(to);
      const pair = { service: from.name, name: to.name };
      if (!shareNetwork(from, to)) this.assumptions.push({ kind: 'unreachable', ...pair });
      else if (this.reaches(to, from)) this.assumptions.push({ kind: 'cycle', ...pair });
      else known.push(call);
    }
    return known.slice(count).map(({ to }) => to.name);
  }

  private reaches(from: Service, goal: Service): boolean {
    const seen = new Set([from]);
    for (const service of seen) for (const { to } of this.calls.get(service)!) seen.add(to);
    return seen.has(goal);
  }
}
