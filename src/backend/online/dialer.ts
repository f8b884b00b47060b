/**
 * Outgoing connections. A name is resolved once, its addresses are checked (address-rule.ts), and the connection
 * goes to a checked address, so a name can't change its address in between. Only a name that the operator
 * trusts goes to a proxy as it is, because many proxies allow hosts by name.
 */
import { isIP, type Socket } from 'node:net';
import { english } from '../../lib/base/index.ts';
import { isListed, refusalOf } from './address-rule.ts';
import { endpointOf, isExcepted, tunnel, type Proxy } from './proxy.ts';
import { Recent } from './recent.ts';
import type { Wire } from './wire.ts';
import { within } from './within.ts';

export interface DialerPlan {
  /** The ranges of `--deny`. */
  readonly deny: readonly string[];
  /** The URL of `--public`, or ''. */
  readonly publicOrigin: string;
  readonly proxy: Proxy | undefined;
  /** The names that a proxy gets instead of an address, even if this host can't resolve and check them. */
  readonly trusted: readonly string[];
}

/** A name that the rules don't let through. */
export class Refused extends Error {
  readonly host: string;
  readonly why: string;

  constructor(host: string, why: string) {
    super(`${host} is refused, because ${why}`);
    this.host = host;
    this.why = why;
  }
}

export class NoSuchHost extends Error {}

const TRIES_MAX = 3;
const PUBLIC_MS = 60_000;
/** The wait for the addresses of a trusted name. Behind a proxy, DNS queries often get no answer at all. */
const LOOKUP_MS = 2000;
const UNANSWERED_MS = 5 * 60_000;

export class Dialer {
  readonly wire: Wire;
  private readonly plan: DialerPlan;
  private readonly publicHost: string;
  /** Every address that the public name has had. */
  private readonly publicAddresses = new Set<string>();
  private publicUntil = 0;
  private readonly unanswered = new Recent<true>(UNANSWERED_MS);

  constructor(wire: Wire, plan: DialerPlan) {
    this.wire = wire;
    this.plan = plan;
    this.publicHost = plan.publicOrigin && endpointOf(new URL(plan.publicOrigin))[0];
  }

  /** The allowed addresses of a host, or its name for the proxy. */
  async targetsOf(
    host: string,
    port?: number,
    { mayBePrivate = false } = {},
  ): Promise<readonly string[]> {
    const { deny, trusted } = this.plan;
    if (host === this.publicHost) throw new Refused(host, english`it is this server's name`);
    const hasProxy = this.proxyFor(host, port) !== undefined;
    const goesByName = hasProxy && isListed(host, trusted);
    const lookup = goesByName ? this.addressesInTime(host) : this.addressesOf(host);
    const addresses = await lookup.catch((error: unknown) => {
      if (hasProxy) return [];
      throw error;
    });
    if (addresses.length === 0) {
      if (!hasProxy) throw new NoSuchHost(`no such host: ${host}`);
      if (goesByName) return [host];
      throw new Refused(host, english`this server can't resolve it, and --allow doesn't list it`);
    }
    const rule = { deny, own: await this.ownAddresses(), mayBePrivate };
    const allowed = addresses.filter((address) => refusalOf(address, rule) === undefined);
    const why = refusalOf(addresses[0] ?? '', rule);
    if (why && allowed.length === 0) throw new Refused(host, why);
    // Given the name, the proxy could choose an address that is refused.
    return goesByName && allowed.length === addresses.length ? [host] : allowed;
  }

  async dial(host: string, port: number, { mayBePrivate = false } = {}): Promise<Socket> {
    const targets = await this.targetsOf(host, port, { mayBePrivate });
    // Keep the last address among the tries, because it is the IPv6 one if there is any.
    const tries = new Set([...targets.slice(0, TRIES_MAX - 1), ...targets.slice(-1)]);
    const errors: unknown[] = [];
    for (const target of tries) {
      try {
        return await this.connect(host, target, port);
      } catch (error) {
        errors.push(error);
      }
    }
    throw errors[0];
  }

  /** Connects to the operator's mirror, which may have a private address. */
  dialMirror(host: string, port: number): Promise<Socket> {
    return this.connect(host, host, port);
  }

  private connect(host: string, target: string, port: number): Promise<Socket> {
    const proxy = this.proxyFor(host, port);
    return proxy ? tunnel(this.wire, proxy, target, port) : this.wire.connect(target, port);
  }

  private proxyFor(host: string, port: number | undefined): Proxy | undefined {
    const { proxy } = this.plan;
    return proxy && !isExcepted(host, port, proxy) ? proxy : undefined;
  }

  private addressesOf(host: string): Promise<readonly string[]> {
    return isIP(host) ? Promise.resolve([host]) : this.wire.resolve(host);
  }

  /** None if DNS is silent. That is remembered for each name, so that no name can turn off another's check. */
  private async addressesInTime(host: string): Promise<readonly string[]> {
    if (this.unanswered.get(host)) return [];
    const lookup = this.addressesOf(host);
    const found = await within(LOOKUP_MS, lookup);
    if (found) return found;
    this.unanswered.set(host, true);
    // After a late answer, DNS has the name at hand.
    lookup.then(() => this.unanswered.delete(host)).catch(() => undefined);
    return [];
  }

  /** Rejects while the public name has never been looked up, because any address might be the server's. */
  private async ownAddresses(): Promise<string[]> {
    if (this.publicHost !== '' && Date.now() >= this.publicUntil) {
      const found = await this.addressesOf(this.publicHost).catch((error: unknown) => {
        if (this.publicUntil === 0) throw error;
        return [];
      });
      for (const address of found) this.publicAddresses.add(address);
      this.publicUntil = Date.now() + PUBLIC_MS;
    }
    return [...this.wire.ownAddresses(), ...this.publicAddresses];
  }
}
