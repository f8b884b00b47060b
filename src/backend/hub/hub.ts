/**
 * The Docker Hub on a cluster's otherwise isolated LAN. It holds the labs' images and accepts the cluster's
 * pushes. Engines find it under the real Docker Hub's hostnames (disk/etc/hosts) and trust its certificate,
 * which was created just for them (seed.ts).
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { createServer, type Server as HttpsServer } from 'node:https';
import { join } from 'node:path';
import type { HubPull } from '../../api/index.ts';
import type { ChaosEffect } from '../../sim/loop/index.ts';
import { logged } from '../faults.ts';
import type { PortListener } from '../cluster/lan.ts';
import { Accounts, type Credentials } from './accounts.ts';
import { Answers } from './answers.ts';
import type { Remote } from './remote.ts';
import { Store } from './store.ts';

export interface HubPlan {
  /** The folder that stores the images that the cluster pushes. */
  readonly folder: string;
  /** The folders of preloaded images. The first one that has a tag decides what it points to. */
  readonly libraries: readonly string[];
  /** The folder with the Hub's TLS certificate. */
  readonly identity: string;
  /** The total size that a cluster may push. */
  readonly maxBytes?: number | undefined;
  /** An account that may push to any repository. */
  readonly librarian?: Credentials;
  /** The source of public images, with `--online`. */
  readonly remote?: Remote | undefined;
}

export type HubState = 'up' | 'down' | 'limited';

export const HUB_PORT = 443;
/** A library's file that lists the images of `--images`, one per line. */
export const LOADED = 'loaded.txt';

export function loadedImages(library: string): string[] {
  const path = join(library, LOADED);
  return existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
}
const PUSHED_MAX_BYTES = 4 * 2 ** 30;

export class Hub {
  private readonly listen: (port: number) => Promise<PortListener>;
  private readonly answers: Answers;
  private readonly server: HttpsServer;
  private listener: PortListener | undefined;

  /** Creates a cluster's Docker Hub. `listen` opens a listening port on the cluster's LAN. */
  constructor(
    { folder, libraries, identity, librarian, remote, maxBytes = PUSHED_MAX_BYTES }: HubPlan,
    listen: (port: number) => Promise<PortListener>,
  ) {
    this.listen = listen;
    mkdirSync(folder, { recursive: true });
    const store = new Store(folder, libraries, maxBytes);
    const accounts = new Accounts(join(folder, 'accounts.json'), librarian);
    this.answers = new Answers(store, accounts, remote, libraries.flatMap(loadedImages));
    this.server = createServer((request, response) => {
      this.answers.answer(request, response).catch(logged('hub'));
    });
    this.useIdentity(identity);
  }

  /** The latest pulls that failed, or that got a built-in image. */
  get pulls(): readonly HubPull[] {
    return this.answers.pulls.all;
  }

  /** Presents the certificate in `folder` to new connections. */
  useIdentity(folder: string): void {
    const [cert, key] = ['hub.crt', 'hub.key'].map((name) => readFileSync(join(folder, name)));
    this.server.setSecureContext({ cert, key });
  }

  /**
   * Sets the Hub's state. When down, it refuses connections. When limited, it rejects pulls without a login.
   */
  async become(state: HubState): Promise<void> {
    this.answers.limited = state === 'limited';
    if (state === 'down') this.close();
    else if (!this.listener) {
      this.listener = await this.listen(HUB_PORT);
      this.listener.on('connection', (socket) => this.server.emit('connection', socket));
    }
  }

  close(): void {
    this.listener?.close();
    this.listener = undefined;
    this.server.closeAllConnections();
  }
}

/**
 * The state of the cluster's Docker Hub after these faults, or undefined if none affects it. All nodes share
 * one Hub, so a registry fault applies to all of them.
 */
export function hubAfter(entries: ChaosEffect['entries']): HubState | undefined {
  const faults = entries.flatMap(({ input }) => (input?.kind === 'fault' ? [input.fault] : []));
  const [down, limit] = (['registry-down', 'registry-limit'] as const).map((kind) =>
    faults.find((fault) => fault.kind === kind),
  );
  if (!down && !limit) return undefined;
  if (down && 'on' in down && down.on) return 'down';
  return limit && 'on' in limit && limit.on ? 'limited' : 'up';
}
