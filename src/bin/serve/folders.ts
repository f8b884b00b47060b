/**
 * Folders of this computer as bind mounts: what a new container or service wants to mount is on the disks of its
 * machines before the engine hears of it. What is below a folder that `serve --writable` names stays the same on
 * both sides from then on; nothing else on this computer is ever written. Paths of the system (/etc, /usr, ...) are
 * the simulated machine's own.
 */
import { posix } from 'node:path';
import type { ApiError, ApiRequest, ContainerSummary } from '../../api';
import { NO_BYTES } from '../../lib/base';
import type { SimulatedHost } from '../../host';
import { InTurn } from './in-turn';
import { LIMIT, isWithin, resolvePath } from './local-files';
import { MountedFolder } from './mounted-folder';

const OF_THE_MACHINE =
  /^\/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr|var\/(lib|log|run))(\/|$)/;
/** How often it is looked for changes here, and how much of the time that may take. */
const PAUSE_MS = 250;
const PAUSES = 20;

interface Bind {
  readonly Type?: string;
  readonly Source?: string;
}
/** As far as it is read here: of `/containers/create`, `/services/create` and `/volumes/create`. */
interface Creation {
  readonly HostConfig?: {
    readonly Binds?: readonly string[] | null;
    readonly Mounts?: readonly Bind[] | null;
  };
  readonly TaskTemplate?: { readonly ContainerSpec?: { readonly Mounts?: readonly Bind[] | null } };
  /** `o=bind,device=FOLDER` makes a volume of a folder. */
  readonly DriverOpts?: { readonly o?: string; readonly device?: string } | null;
}

export class Folders {
  private readonly writable: readonly string[];
  /** Whoever may speak to the engines may read all that the person who started them can read. */
  private readonly lendsAll: boolean;
  private folders: MountedFolder[] = [];
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly host: SimulatedHost,
    private readonly nodes: readonly string[],
    lent: { readonly writable: readonly string[]; readonly lendsAll: boolean },
    private readonly say: (line: string) => void,
  ) {
    this.writable = lent.writable.map(resolvePath);
    this.lendsAll = lent.lendsAll;
  }

  /** Before a request that may change something; answers why it cannot be. */
  async before(node: string, request: ApiRequest): Promise<ApiError | undefined> {
    if (request.method === 'GET' || request.method === 'HEAD') return undefined;
    const path = request.path.replace(/^\/v[\d.]+/, '').replace(/\?.*/, '');
    const isService = /^\/services\/(create|[^/]+\/update)$/.test(path);
    const isVolume = path === '/volumes/create';
    await this.exchange(true);
    if (!isService && !isVolume && path !== '/containers/create') return undefined;
    for (const source of sourcesOf(request.body)) {
      // As on any engine of another computer, it is a folder of the machine then.
      if (!this.lendsAll && !this.isWritable(resolvePath(source))) continue;
      const folder = this.folderOf(source);
      folder.isVolume ||= isVolume;
      for (const target of isService ? this.nodes : [node]) folder.mountOn(target);
      if (await folder.exchange(true)) continue;
      return { status: 501, message: `not simulated: ${source} as a bind mount: ${LIMIT}` };
    }
    return undefined;
  }

  /** For what somebody sends to a container: it finds what is new here. */
  asking(): InTurn {
    return new InTurn(() => this.exchange(true));
  }

  /** For what a container tells: what it wrote before is here by then. */
  telling(): InTurn {
    return new InTurn(() => this.settled());
  }

  settled(): Promise<unknown> | undefined {
    return this.exchange(false);
  }

  /** Undefined where nothing is to be waited for. */
  private exchange(looksHere: boolean): Promise<unknown> | undefined {
    const shared = this.shared();
    if (shared.length === 0) return undefined;
    return Promise.all(shared.map((folder) => folder.exchange(looksHere)));
  }

  private isWritable(place: string): boolean {
    return this.writable.some((folder) => isWithin(place, folder));
  }

  private shared(): readonly MountedFolder[] {
    return this.folders.filter(({ isWritable }) => isWritable);
  }

  /** The one that holds it; a new one takes the place of those within. */
  private folderOf(source: string): MountedFolder {
    const place = resolvePath(source);
    const isWritable = this.isWritable(place);
    const alike = this.folders.filter((folder) => folder.isWritable === isWritable);
    const known = alike.find((folder) => isWithin(source, folder.source));
    if (known) return known;
    const made = new MountedFolder(this.host, source, isWritable, this.say);
    this.folders = this.folders.filter(
      (folder) => !alike.includes(folder) || !isWithin(folder.source, source),
    );
    this.folders.push(made);
    if (isWritable && !this.timer) this.rest(PAUSE_MS);
    return made;
  }

  private rest(pauseMs: number): void {
    // A cluster that has ended answers nothing more.
    this.timer = setTimeout(() => void this.watch().catch(() => undefined), pauseMs).unref();
  }

  /** Somebody may edit what a container serves. */
  private async watch(): Promise<void> {
    const startedMs = performance.now();
    for (const folder of this.shared())
      if (await this.isMounted(folder)) await folder.exchange(true);
    if (this.timer) this.rest(Math.max(PAUSE_MS, PAUSES * (performance.now() - startedMs)));
  }

  /** By a container that is there, running or not: changes for nobody would only make the run longer. */
  private async isMounted(folder: MountedFolder): Promise<boolean> {
    if (folder.isVolume) return true;
    const request = { method: 'GET', path: '/containers/json?all=1', headers: {}, body: NO_BYTES };
    for (const node of this.nodes.filter((name) => folder.isOn(name))) {
      const { status, body } = await this.host.look(node, request);
      if (status !== 200) continue;
      const containers = JSON.parse(Buffer.from(body).toString('utf8')) as ContainerSummary[];
      const sources = containers.flatMap(({ Mounts }) => Mounts ?? []).map(({ Source }) => Source);
      if (sources.some((source) => source && isWithin(source, folder.source))) return true;
    }
    return false;
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}

/** Paths that may be this computer's. A body that cannot be read is the engine's to refuse. */
function sourcesOf(body: Uint8Array): readonly string[] {
  let creation: Creation | null;
  try {
    creation = JSON.parse(Buffer.from(body).toString('utf8')) as Creation | null;
    const { HostConfig, TaskTemplate, DriverOpts } = creation ?? {};
    const binds = (HostConfig?.Binds ?? []).map((text) => text.split(':')[0]!);
    const mounts = [...(HostConfig?.Mounts ?? []), ...(TaskTemplate?.ContainerSpec?.Mounts ?? [])];
    const named = mounts.flatMap(({ Type, Source }) => (Type === 'bind' && Source ? [Source] : []));
    const { o = '', device = '' } = DriverOpts ?? {};
    if (/(^|,)r?bind(,|$)/.test(o)) named.push(device);
    const sources = [...binds, ...named].map((source) => posix.normalize(source));
    return [...new Set(sources.map((source) => source.replace(/(?<=.)\/$/, '')))].filter(
      (source) => source.startsWith('/') && source !== '/' && !OF_THE_MACHINE.test(source),
    );
  } catch {
    return [];
  }
}
