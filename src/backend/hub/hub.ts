/**
 * The Docker Hub of one cluster's LAN, where nothing else is: it holds the labs' images, and takes what the
 * cluster pushes. Engines find it under the real one's names (disk/etc/hosts) and trust its certificate, which
 * was made for them alone (seed.ts).
 */
import { mkdirSync, readFileSync } from 'node:fs';
import { createServer, type Server as HttpsServer } from 'node:https';
import { join } from 'node:path';
import { logged } from '../faults';
import type { PortListener } from '../cluster/lan';
import { Accounts, type Credentials } from './accounts';
import { Answers } from './answers';
import { Store } from './store';

export interface HubPlan {
  /** Keeps what the cluster pushes. */
  readonly folder: string;
  /** Images that are there from the start; '' for none. */
  readonly library: string;
  /** Folder of its certificate. */
  readonly identity: string;
  /** All that a cluster may push. */
  readonly maxBytes?: number | undefined;
  /** May push everywhere. */
  readonly librarian?: Credentials;
}

export type HubState = 'up' | 'down' | 'limited';

export const HUB_PORT = 443;
const PUSHED_MAX_BYTES = 4 * 2 ** 30;

export class Hub {
  private readonly answers: Answers;
  private readonly server: HttpsServer;
  private listener: PortListener | undefined;

  /** `listen` opens a port on the LAN. */
  constructor(
    { folder, library, identity, librarian, maxBytes = PUSHED_MAX_BYTES }: HubPlan,
    private readonly listen: (port: number) => Promise<PortListener>,
  ) {
    mkdirSync(folder, { recursive: true });
    const store = new Store(folder, library === '' ? undefined : library, maxBytes);
    this.answers = new Answers(store, new Accounts(join(folder, 'accounts.json'), librarian));
    const [cert, key] = ['hub.crt', 'hub.key'].map((name) => readFileSync(join(identity, name)));
    this.server = createServer({ cert, key }, (request, response) => {
      this.answers.answer(request, response).catch(logged('hub'));
    });
  }

  /** Down, it refuses connections; limited, it refuses pulls without a login. */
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
