/** The server's side of `--online`: the shared image cache, each user's budget, and the audit entries. */
import { join } from 'node:path';
import type { ClassOnline, OnlineLevel, RefusedName } from '../../host/index.ts';
import { HUB_NAMES } from '../hub/answers.ts';
import type { Remote } from '../hub/remote.ts';
import type { Options } from '../options.ts';
import { Budget, OverBudget, PERIOD_MS } from './budget.ts';
import { Dialer, Refused } from './dialer.ts';
import { Preloads } from './preloads.ts';
import type { Proxy } from './proxy.ts';
import { PullThrough } from './pull-through.ts';
import { Recent } from './recent.ts';
import { Uplink } from './uplink.ts';
import { TEST_IMAGE, Upstream } from './upstream.ts';
import type { Wire } from './wire.ts';

const REFUSED_MAX = 50;
/** The most refusals that one user adds to the audit log in a period, so that nobody can flood it. */
const LOGGED_MAX = 1000;
/** The hosts to which Docker Hub has redirected layers (docker/docs, allow-list.md). */
const LAYER_HOSTS = [
  'production.cloudfront.docker.com',
  'production.cloudflare.docker.com',
  'docker-images-prod.6aa30f8b08e16409b46e0173d6de2f56.r2.cloudflarestorage.com',
];
const PULLS_MS = 5 * 60_000;

export const cacheFolder = (state: string): string => join(state, 'cache');

export function dialerFor(options: Options, wire: Wire, proxy: Proxy | undefined): Dialer {
  const trusted = [...options.allow, ...HUB_NAMES, ...LAYER_HOSTS];
  return new Dialer(wire, { deny: options.deny, publicOrigin: options.public, proxy, trusted });
}

/** What is remembered about a user. It outlives their cluster, so a new cluster brings no new budget. */
interface Account {
  readonly budget: Budget;
  /** The lines that the audit log got in this period. */
  readonly reached: Recent<true>;
  readonly refused: Recent<true>;
}

export class Gateway {
  private readonly options: Options;
  private readonly dialer: Dialer;
  private readonly note: (member: string, what: string, about: string) => void;
  private readonly upstream;
  readonly images: PullThrough;
  readonly preloads: Preloads;
  refusals = 0;
  private pullsUntil = 0;
  private readonly accounts = new Recent<Account>(4 * PERIOD_MS, 10_000);
  private readonly refused = new Recent<RefusedName>(PERIOD_MS, REFUSED_MAX);

  constructor(
    options: Options,
    dialer: Dialer,
    note: (member: string, what: string, about: string) => void,
    upstream = new Upstream(dialer, options.hub),
  ) {
    this.options = options;
    this.dialer = dialer;
    this.note = note;
    this.upstream = upstream;
    this.images = new PullThrough(cacheFolder(options.state), options.cache, upstream);
    this.preloads = new Preloads(this.images, options.pull);
  }

  /** `isKnown` is true for a teacher, and for a student with a personal link. */
  levelFor(isKnown: boolean): OnlineLevel {
    return isKnown && this.options.online === 'web' ? 'web' : 'images';
  }

  get status(): ClassOnline {
    const { cache, problem } = this.images;
    return {
      level: this.levelFor(true),
      cacheBytes: cache.bytes,
      cacheLimitBytes: cache.limitBytes,
      problem,
      pulls: this.upstream.pulls,
      preloads: this.preloads.list,
      refused: [...this.refused.values()],
    };
  }

  /** The status for Class. Others at the school spend the same pulls, so it also asks for them, which is free. */
  watch(): ClassOnline {
    if (Date.now() >= this.pullsUntil) {
      this.pullsUntil = Date.now() + PULLS_MS;
      this.upstream
        .ask('HEAD', TEST_IMAGE, 'manifests/latest')
        .then((response) => response.destroy())
        .catch(() => undefined);
    }
    return this.status;
  }

  uplink(member: string, isKnown: () => boolean): Uplink {
    const account = this.accounts.get(member) ?? {
      budget: new Budget(this.options),
      reached: new Recent<true>(PERIOD_MS),
      refused: new Recent<true>(PERIOD_MS, LOGGED_MAX + 1),
    };
    this.accounts.set(member, account);
    const { budget, reached } = account;
    return new Uplink({
      images: this.remoteFor(member, account, () => this.levelFor(isKnown()) === 'web'),
      dialer: this.dialer,
      budget,
      hasWeb: this.options.online === 'web',
      allow: this.options.allow,
      isKnown,
      connecting: (host, port) => {
        const about = `${host}:${port}`;
        if (reached.get(about)) return;
        budget.hosts.take();
        reached.set(about, true);
        this.note(member, 'connect', about);
      },
      failed: (host, error) => this.noteFailure(member, account, host, error),
    });
  }

  private remoteFor(member: string, account: Account, hasWeb: () => boolean): Remote {
    const { images } = this;
    const { budget, reached } = account;
    const failed = (repository: string) => (error: unknown) => {
      const { cause } = error as Error;
      // A refused redirect or token server is listed by its own name, which the operator may want to allow.
      if (cause instanceof Refused) this.noteFailure(member, account, cause.host, cause);
      else this.noteFailure(member, account, `docker.io/${repository}`, error);
      throw error;
    };
    return {
      manifest: async (repository, what) => {
        const found = await images.manifest(repository, what, budget).catch(failed(repository));
        const about = `docker.io/${repository}`;
        if (!reached.get(about)) this.note(member, 'pull', about);
        reached.set(about, true);
        return found;
      },
      blob: (repository, digest) =>
        images.blob(repository, digest, budget).catch(failed(repository)),
      tags: (repository) => images.tagsOf(repository, budget),
      hasWeb,
      lend: (digest) => images.cache.lend(digest),
    };
  }

  /** Records a failure if it was this server's decision. */
  private noteFailure(member: string, account: Account, name: string, error: unknown): void {
    if (!(error instanceof Refused || error instanceof OverBudget)) return;
    const why = error instanceof Refused ? error.why : error.message;
    this.refusals++;
    this.refused.set(name, { name, why, count: (this.refused.get(name)?.count ?? 0) + 1 });
    const about = `${name}: ${why}`;
    if (account.refused.get(about) || [...account.refused.keys()].length >= LOGGED_MAX) return;
    account.refused.set(about, true);
    this.note(member, 'refuse', about);
  }
}
