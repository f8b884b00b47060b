/**
 * Bind mounts of this computer's folders. Whatever a new container or service mounts is copied to its nodes'
 * disks before the engine sees the request. From then on, everything under a folder named by `serve
 * --writable` is synced in both directions; nothing else on this computer is ever written. System paths
 * (/etc, /usr, ...) refer to the simulated node's own files.
 */
import { existsSync, statSync } from 'node:fs';
import { posix, resolve } from 'node:path';
import type { ApiError, ApiRequest, ContainerSummary } from '../../api/index.ts';
import { NO_BYTES, singleQuote } from '../../lib/base/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { InTurn } from './in-turn.ts';
import { LIMIT, resolvePath } from './local-files.ts';
import { isWithin } from '../../backend/user-paths.ts';
import { nodePathOf, readMounts } from './mount-paths.ts';
import { MountedFolder, type Lending } from './mounted-folder.ts';
import { namedPaths } from './named-paths.ts';

/**
 * The pause between scans for local changes lasts at least `PAUSE_MS`, and at least `PAUSES` times as long as
 * the last scan took.
 */
const PAUSE_MS = 250;
const PAUSES = 20;

export class Folders {
  private readonly host: SimulatedHost;
  private readonly nodes: readonly string[];
  private readonly say: (line: string) => void;
  private readonly writable: readonly string[];
  /**
   * If true, containers may mount any local folder. Anyone who can reach the engines can then read everything
   * that the user who started them can read.
   */
  private readonly lendsAll: boolean;
  private folders: MountedFolder[] = [];
  private timer: NodeJS.Timeout | undefined;

  constructor(
    host: SimulatedHost,
    nodes: readonly string[],
    lent: { readonly writable: readonly string[]; readonly lendsAll: boolean },
    say: (line: string) => void,
  ) {
    this.host = host;
    this.nodes = nodes;
    this.say = say;
    this.writable = lent.writable.map(resolvePath);
    this.lendsAll = lent.lendsAll;
  }

  /** Runs before each request. Returns the request for the engine, or an error if it can't be served. */
  async before(node: string, request: ApiRequest): Promise<ApiRequest | ApiError> {
    if (request.method === 'GET' || request.method === 'HEAD') return request;
    const path = request.path.replace(/^\/v[\d.]+/, '').replace(/\?.*/, '');
    const isService = /^\/services\/(create|[^/]+\/update)$/.test(path);
    const isVolume = path === '/volumes/create';
    await this.exchange(true);
    if (!isService && !isVolume && path !== '/containers/create') return request;
    const mounts = readMounts(request.body);
    if ('message' in mounts) return mounts;
    for (const [source, local] of mounts.sources) {
      const place = resolvePath(local);
      // If remote clients may not mount this local path, treat it as a path on the node's own disk.
      if (!this.lendsAll && !this.isWritable(place)) continue;
      const folder = this.folderOf(source, place, this.lendingOf(place));
      folder.isVolume ||= isVolume;
      for (const target of isService ? this.nodes : [node]) folder.mountOn(target);
      if (await folder.exchange(true)) continue;
      return { status: 501, message: `not simulated: ${local} as a bind mount: ${LIMIT}` };
    }
    return { ...request, body: mounts.body };
  }

  /**
   * Runs before a command line that runs on a node, where no request passes through `before`. Gives every node the
   * folder `cwd` and the paths that the line names. Returns the line to run, or an error.
   */
  async beforeCommand(command: string, cwd: string | undefined): Promise<string | ApiError> {
    const paths = namedPaths(command).filter(({ local, isMount }) => {
      const isWritable = this.isWritable(resolvePath(local));
      return existsSync(local) ? this.lendsAll || isWritable : isMount && isWritable;
    });
    const home = cwd === undefined ? undefined : resolve(cwd);
    if (home !== undefined) {
      if (!this.lendsAll && !this.isWritable(resolvePath(home)))
        return { status: 403, message: `with --host, cwd must be in a --writable folder: ${home}` };
      if (!statSync(home, { throwIfNoEntry: false })?.isDirectory())
        return { status: 400, message: `cwd is not a folder: ${home}` };
      paths.unshift({ source: nodePathOf(home), local: home, isMount: false });
    }
    await this.exchange(true);
    for (const { source, local, isMount } of paths) {
      const place = resolvePath(local);
      const folder = this.folderOf(source, place, isMount ? this.lendingOf(place) : 'copy');
      for (const node of this.nodes) folder.mountOn(node);
      if (await folder.exchange(true)) continue;
      // It would otherwise stand in for the smaller folders inside it.
      this.folders = this.folders.filter((each) => each !== folder);
      return { status: 501, message: `can't copy ${local} to the nodes: ${LIMIT}` };
    }
    return home === undefined ? command : `cd ${singleQuote(nodePathOf(home))} || exit; ${command}`;
  }

  /**
   * Creates a queue that holds back input to a container until the shared folders are synced, so that the
   * container sees new local files.
   */
  asking(): InTurn {
    return new InTurn(() => this.exchange(true));
  }

  /**
   * A queue that holds back a container's output until the files that the container wrote earlier have been
   * synced to this computer.
   */
  telling(): InTurn {
    return new InTurn(() => this.settled());
  }

  settled(): Promise<unknown> | undefined {
    return this.exchange(false);
  }

  /** Syncs the shared folders. Returns undefined if there are none, and so nothing to wait for. */
  private exchange(looksHere: boolean): Promise<unknown> | undefined {
    const shared = this.shared();
    if (shared.length === 0) return undefined;
    return Promise.all(shared.map((folder) => folder.exchange(looksHere)));
  }

  private isWritable(place: string): boolean {
    return this.writable.some((folder) => isWithin(folder, place));
  }

  private lendingOf(place: string): Lending {
    return this.isWritable(place) ? 'writable' : 'read-only';
  }

  private shared(): readonly MountedFolder[] {
    return this.folders.filter(({ isWritable }) => isWritable);
  }

  /**
   * Returns the mounted folder that contains `source`, adding one if necessary. A new mounted folder replaces
   * any that are inside it.
   */
  private folderOf(source: string, place: string, lending: Lending): MountedFolder {
    const alike = this.folders.filter((folder) => folder.lending === lending);
    const known = alike.find((folder) => isWithin(folder.source, source, posix));
    if (known) return known;
    const made = new MountedFolder(this.host, source, place, lending, this.say);
    this.folders = this.folders.filter(
      (folder) => !alike.includes(folder) || !isWithin(source, folder.source, posix),
    );
    this.folders.push(made);
    if (made.isWritable && !this.timer) this.rest(PAUSE_MS);
    return made;
  }

  private rest(pauseMs: number): void {
    // Ignore errors: a cluster that has ended no longer responds.
    this.timer = setTimeout(() => void this.watch().catch(() => undefined), pauseMs).unref();
  }

  /** Polls for local changes, since the user may edit the files that a container serves. */
  private async watch(): Promise<void> {
    const startedMs = performance.now();
    for (const folder of this.shared())
      if (await this.isMounted(folder)) await folder.exchange(true);
    if (this.timer) this.rest(Math.max(PAUSE_MS, PAUSES * (performance.now() - startedMs)));
  }

  /**
   * Whether an existing container, running or not, mounts the folder. Unused folders aren't synced, because
   * every synced change is recorded and would enlarge the saved simulation run.
   */
  private async isMounted(folder: MountedFolder): Promise<boolean> {
    if (folder.isVolume) return true;
    const request = { method: 'GET', path: '/containers/json?all=1', headers: {}, body: NO_BYTES };
    for (const node of this.nodes.filter((name) => folder.isOn(name))) {
      const { status, body } = await this.host.look(node, request);
      if (status !== 200) continue;
      const containers = JSON.parse(Buffer.from(body).toString('utf8')) as ContainerSummary[];
      const sources = containers.flatMap(({ Mounts }) => Mounts ?? []).map(({ Source }) => Source);
      if (sources.some((source) => source && isWithin(folder.source, source, posix))) return true;
    }
    return false;
  }

  stop(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}
