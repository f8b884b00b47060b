/** One cluster's way out under `--online`: public images for its Hub, DNS and the forwarder. */
import { createHash } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { english } from '../../lib/base/index.ts';
import { BRIDGE_ADDRESS, type Lan } from '../cluster/lan.ts';
import { logged } from '../faults.ts';
import { HUB_NAMES } from '../hub/answers.ts';
import type { Remote } from '../hub/remote.ts';
import { isHostName, isListed } from './address-rule.ts';
import type { Budget } from './budget.ts';
import { NoSuchHost, Refused, type Dialer } from './dialer.ts';
import { WEB_PORTS, forward, type Route } from './forwarder.ts';
import { Recent } from './recent.ts';

/**
 * The addresses of public names, as nodes see them. They are outside the LAN's subnet, because engines treat the
 * registries there as insecure, and wouldn't verify their certificates.
 */
const FORWARDER_RANGE = '198.18.0.0/15';
/** The names through which a login or a push could reach the real Docker Hub. */
const DOCKER_NAMES = [
  'docker.io',
  '*.docker.io',
  'hub.docker.com',
  '*.hub.docker.com',
  'login.docker.com',
];
/** Names that are never public, and which the server's resolver needn't hear of. */
const LOCAL_NAMES = ['*.arpa', '*.internal', '*.local', '*.localhost', '*.localdomain'];
const ANSWER_MS = 10_000;

/**
 * A name's own address in that range, because wget and browsers reuse a connection for another name with the
 * same address. A hash needs no table, and outlasts a restart.
 */
function addressFor(name: string): string {
  const hash = createHash('sha256').update(name).digest();
  return [198, 18 + (hash[0]! & 1), hash[1]!, 1 + (hash[2]! % 254)].join('.');
}

export interface UplinkPlan {
  readonly images: Remote;
  readonly dialer: Dialer;
  readonly budget: Budget;
  /** Whether the server runs with `--online web`. */
  readonly hasWeb: boolean;
  /** The names of `--allow`; none allows all. */
  readonly allow: readonly string[];
  /** Whether the cluster belongs to a teacher or a personal link. That can change while it runs. */
  isKnown(): boolean;
  /** Called before each connection. It may throw to refuse it. */
  connecting(host: string, port: number): void;
  failed(host: string, error: unknown): void;
}

export class Uplink {
  private readonly plan: UplinkPlan;
  readonly images: Remote;
  /** The certificate authorities that nodes need for public hosts; '' if they can't reach any. */
  readonly roots: string;
  private readonly answers = new Recent<Promise<string | undefined>>(ANSWER_MS, 200);
  private readonly opened = new Set<{ close(): void }>();

  constructor(plan: UplinkPlan) {
    this.plan = plan;
    this.images = plan.images;
    this.roots = plan.hasWeb ? plan.dialer.wire.roots : '';
  }

  async open(lan: Pick<Lan, 'listenInRange'>): Promise<void> {
    if (!this.plan.hasWeb) return;
    const route: Route = {
      ...this.plan,
      dial: (host, port) => {
        this.admit(host);
        this.plan.connecting(host, port);
        return this.plan.dialer.dial(host, port);
      },
    };
    for (const port of WEB_PORTS) {
      const listener = await lan.listenInRange(FORWARDER_RANGE, port);
      this.opened.add(listener);
      listener.on('connection', (client: Duplex) => {
        const line = { close: () => void client.destroy() };
        this.opened.add(line);
        forward(client, port, route)
          .finally(() => this.opened.delete(line))
          .catch(logged('forwarder'));
      });
    }
  }

  close(): void {
    for (const each of this.opened) each.close();
    this.opened.clear();
  }

  /** The answer to a node's DNS query; undefined if there is no such name. Rejects if that is unknown. */
  async addressOf(name: string): Promise<string | undefined> {
    // An engine looks up docker.io before each pull, only to see if it is insecure. That is no refusal to report.
    if (!isHostName(name) || isListed(name, ['docker.io', ...LOCAL_NAMES])) return undefined;
    // Containers lack the nodes' /etc/hosts.
    if (isListed(name, HUB_NAMES)) return BRIDGE_ADDRESS;
    const answer = this.answers.get(name);
    if (answer) return answer;
    const asked = this.lookUp(name);
    this.answers.set(name, asked);
    return asked;
  }

  private async lookUp(name: string): Promise<string | undefined> {
    const { budget, dialer } = this.plan;
    try {
      this.admit(name);
      await budget.during(() => dialer.targetsOf(name));
      return addressFor(name);
    } catch (error) {
      this.plan.failed(name, error);
      if (error instanceof Refused || error instanceof NoSuchHost) return undefined;
      throw error;
    }
  }

  private admit(host: string): void {
    const { hasWeb, allow } = this.plan;
    if (!hasWeb) throw new Refused(host, english`the server runs without --online web`);
    if (!this.plan.isKnown()) throw new Refused(host, english`the class link gets only images`);
    if (isListed(host, DOCKER_NAMES))
      throw new Refused(host, english`logins and pushes to Docker Hub stay on this server`);
    if (isListed(host, LOCAL_NAMES)) throw new Refused(host, english`its address isn't public`);
    if (allow.length > 0 && !isListed(host, allow))
      throw new Refused(host, english`--allow doesn't list it`);
  }
}
