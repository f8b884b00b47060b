/**
 * Volumes of the local driver: directories under /var/lib/docker/volumes on the node's own disk (moby
 * `volume/local`, `volume/service`). Volume usage is derived from the containers' mounts.
 */
import {
  recordEvidence,
  rejection,
  filterExact,
  filterLabels,
  filterPattern,
  filterValues,
  hasFilter,
  type ApiError,
  type Filters,
  type Labels,
} from '../../../api/index.ts';
import { compareText, formatTime, parseRamSize } from '../../../lib/go-compat/index.ts';
import { shownSize, type RandomStream } from '../../../lib/base/index.ts';
import {
  attempt,
  errnoText,
  removeTree,
  SysError,
  type Inode,
  type Kernel,
} from '../../../linux/kernel/index.ts';
import type { Events } from '../events.ts';
import { newId } from '../ids.ts';
import { pluginMountpoint, pluginName, type Plugin } from '../plugins/plugin.ts';
import { SshfsMounts } from '../plugins/sshfs-mounts.ts';
import { VolumeMounts } from './volume-mounts.ts';

export interface Volume {
  readonly name: string;
  /** The volume driver: "local", or the name of a plugin. */
  readonly driver: string;
  readonly labels: Labels | null;
  readonly options: Labels | null;
  /** Creation time in Unix microseconds. */
  readonly createdAt: number;
}

const OPTIONS = ['type', 'o', 'device', 'size'];

/** The volumes stored on the node's disk. */
export class VolumeStore {
  readonly volumes = new Map<string, Volume>();
}

export interface VolumeDisk {
  readonly root: string;
  readonly volumes: VolumeStore;
  readonly plugins: ReadonlyMap<string, Plugin>;
}

export function mountpointOf(root: string, name: string): string {
  return `${root}/volumes/${name}/_data`;
}

/** The error for a name that the local driver rejects. */
export function refuseVolumeName(name: string): ApiError | undefined {
  if (name.length === 1) {
    const text = 'volume name is too short, names should be at least two alphanumeric characters';
    return { status: 400, message: `create ${name}: ${text}` };
  }
  if (/^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name)) return undefined;
  const text =
    `"${name}" includes invalid characters for a local volume name, only ` +
    '"[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path';
  return {
    status: 400,
    message: `create ${name}: ${text}`,
    evidence: rejection('bad-volume-name', name),
  };
}

/**
 * Returns the error message for invalid volume options, if any (`validateOpts` and `setOpts`). The node's
 * disk has no quota support.
 */
function optionFlaw(options: Labels): string | undefined {
  const bad = Object.keys(options).find((key) => !OPTIONS.includes(key));
  if (bad !== undefined) return `invalid option: "${bad}"`;
  const missing = (name: string) => `missing required option: "${name}"`;
  const has = (name: string) => Object.hasOwn(options, name);
  if (!has('device') && (has('type') || has('o'))) return missing('device');
  if (!has('type') && has('device')) return missing('type');
  if (!has('size')) return undefined;
  const size = parseRamSize(options['size']!);
  if (size === undefined) return `invalid size: '${options['size']}'`;
  return size > 0 ? 'quota size requested but no quota support' : undefined;
}

export class Volumes {
  private readonly kernel: Kernel;
  private readonly disk: VolumeDisk;
  private readonly events: Events;
  private readonly random: RandomStream;
  /** The labels that mark an anonymous volume. */
  private readonly anonymous: Labels | null;
  private readonly createdAgain: boolean;
  readonly mounts: VolumeMounts;
  readonly overSsh: SshfsMounts;

  constructor(
    kernel: Kernel,
    disk: VolumeDisk,
    events: Events,
    random: RandomStream,
    anonymous: Labels | null,
    createdAgain: boolean,
  ) {
    this.kernel = kernel;
    this.disk = disk;
    this.events = events;
    this.random = random;
    this.anonymous = anonymous;
    this.createdAgain = createdAgain;
    this.mounts = new VolumeMounts(kernel);
    this.overSsh = new SshfsMounts(kernel);
  }

  private get store(): VolumeStore {
    return this.disk.volumes;
  }

  get root(): string {
    return this.disk.root;
  }

  get(name: string): Volume | undefined {
    return this.store.volumes.get(name);
  }

  /** If the name already exists, returns that volume unchanged and still emits an event. */
  create(
    name: string,
    driver: string,
    options: Labels | null,
    labels: Labels | null,
  ): Volume | ApiError {
    const known = this.store.volumes.get(name);
    const wanted = driver === '' || driver === 'local' ? 'local' : pluginName(driver);
    if (known && (driver === '' || wanted === known.driver)) {
      if (this.createdAgain)
        this.events.publish('volume', 'create', name, { driver: known.driver });
      return known;
    }
    const chosen = name === '' ? newId(this.random) : name;
    const marked = name === '' && this.anonymous ? { ...labels, ...this.anonymous } : labels;
    if (wanted !== 'local') return this.createByPlugin(chosen, driver, options, labels);
    const refusal = refuseVolumeName(chosen);
    if (refusal) return refusal;
    const flaw = optionFlaw(options ?? {});
    if (flaw !== undefined) return { status: 400, message: `create ${chosen}: ${flaw}` };
    const createdAt = this.kernel.wallClock.now();
    const volume: Volume = Object.freeze({
      name: chosen,
      driver: 'local',
      labels: marked,
      options,
      createdAt,
    });
    const full = this.makeFolder(chosen);
    if (full) return full;
    this.store.volumes.set(chosen, volume);
    this.events.publish('volume', 'create', chosen, { driver: 'local' });
    return volume;
  }

  /**
   * Creates a volume with a plugin's driver, which stores the options as given. sshfs requires an option that
   * names the server.
   */
  private createByPlugin(
    name: string,
    driver: string,
    options: Labels | null,
    labels: Labels | null,
  ): Volume | ApiError {
    const plugin = this.disk.plugins.get(pluginName(driver));
    const about = `create ${name}: error looking up volume plugin ${driver}`;
    if (!plugin) return { status: 404, message: `${about}: plugin "${driver}" not found` };
    if (!plugin.enabled)
      return { status: 409, message: `${about}: plugin ${driver} found but disabled` };
    if (!options?.['sshcmd']) {
      const message = `create ${name}: VolumeDriver.Create: 'sshcmd' option required`;
      return { status: 500, message };
    }
    const full = this.makeFolder(name);
    if (full) return full;
    const createdAt = this.kernel.wallClock.now();
    const volume: Volume = Object.freeze({ name, driver: plugin.name, labels, options, createdAt });
    this.store.volumes.set(name, volume);
    this.events.publish('volume', 'create', name, { driver: plugin.name });
    return volume;
  }

  private makeFolder(name: string): ApiError | undefined {
    const root = `${this.root}/volumes/${name}`;
    const made = attempt(() => this.kernel.makeDirectories(mountpointOf(this.root, name)));
    if (!(made instanceof SysError)) return undefined;
    const reason = `mkdir ${root}: ${errnoText(made.errno).toLowerCase()}`;
    const message = `create ${name}: error while creating volume root path '${root}': ${reason}`;
    return { status: 500, message };
  }

  remove(name: string, users: readonly string[], force: boolean): ApiError | undefined {
    const volume = this.store.volumes.get(name);
    if (!volume) {
      if (force) return undefined;
      return { status: 404, message: `get ${name}: no such volume` };
    }
    if (users.length > 0) {
      const message = `remove ${name}: volume is in use - [${users.join(', ')}]`;
      return { status: 409, message };
    }
    this.erase(name);
    this.events.publish('volume', 'destroy', name, { driver: volume.driver });
    return undefined;
  }

  private erase(name: string): void {
    recordEvidence(this.kernel.runtime, { kind: 'volume-removed', name });
    this.overSsh.drop(name);
    this.removeFiles(name);
    this.store.volumes.delete(name);
  }

  private removeFiles(name: string): void {
    attempt(() => {
      removeTree(this.kernel.find(`${this.root}/volumes`).inode, name);
    });
  }

  list(filters: Filters, inUse: ReadonlySet<string>): Volume[] | ApiError {
    const dangling = readDangling(filters);
    if (typeof dangling === 'object') return dangling;
    return [...this.store.volumes.values()].filter(
      (volume) =>
        filterPattern(filters, 'name', volume.name) &&
        filterExact(filters, 'driver', volume.driver) &&
        (!hasFilter(filters, 'label') || filterLabels(filters, 'label', volume.labels)) &&
        (dangling === undefined || inUse.has(volume.name) !== dangling),
    );
  }

  /** Removes unused volumes, except those that have options. Emits a single event for all of them. */
  prune(
    filters: Filters,
    inUse: ReadonlySet<string>,
    keepsNamed: boolean,
  ): { names: string[]; bytes: number } {
    const names: string[] = [];
    let bytes = 0;
    for (const volume of Array.from(this.store.volumes.values())) {
      if (inUse.has(volume.name) || optionCount(volume) > 0) continue;
      if (keepsNamed && !this.isAnonymous(volume)) continue;
      if (hasFilter(filters, 'label') && !filterLabels(filters, 'label', volume.labels)) continue;
      if (hasFilter(filters, 'label!') && filterLabels(filters, 'label!', volume.labels)) continue;
      bytes += this.bytes(volume.name);
      this.erase(volume.name);
      names.push(volume.name);
    }
    this.events.publish('volume', 'prune', '', { reclaimed: String(bytes) });
    return { names, bytes };
  }

  private isAnonymous({ labels }: Volume): boolean {
    return Object.keys(this.anonymous ?? {}).some((key) => key in (labels ?? {}));
  }

  /** Total size of the files under the volume's mount point. */
  bytes(name: string): number {
    const bytes = attempt(() => bytesBelow(this.kernel.find(mountpointOf(this.root, name)).inode));
    return bytes instanceof SysError ? 0 : bytes;
  }
}

function bytesBelow(top: Inode): number {
  let bytes = 0;
  const pending = [top];
  for (let inode = pending.pop(); inode; inode = pending.pop()) {
    const { fs, type } = inode;
    if (type === 'file') bytes += shownSize(fs.stat(inode));
    for (const { name } of type === 'dir' ? fs.entries(inode) : []) {
      const child = fs.lookup(inode, name);
      if (child) pending.push(child);
    }
  }
  return bytes;
}

/**
 * Parses the `dangling` filter. If it has several values, true wins; a value that is not a boolean is
 * rejected.
 */
function readDangling(filters: Filters): boolean | undefined | ApiError {
  const values = filterValues(filters, 'dangling');
  if (values.length === 0) return undefined;
  if (values.some((value) => value === '1' || value === 'true')) return true;
  if (values.every((value) => value === '0' || value === 'false')) return false;
  return { status: 400, message: `Invalid filter 'dangling=[${values.join(' ')}]'` };
}

/** The API representation of a volume, with timestamps in whole seconds. */
export function describeVolume(root: string, volume: Volume): Record<string, unknown> {
  const { driver, name } = volume;
  const isLocal = driver === 'local';
  return {
    CreatedAt: formatTime(Math.floor(volume.createdAt / 1_000_000) * 1_000_000),
    Driver: driver,
    Labels: volume.labels,
    Mountpoint: isLocal ? mountpointOf(root, name) : pluginMountpoint(name),
    Name: name,
    Options: volume.options && sorted(volume.options),
    Scope: 'local',
  };
}

/** Go encodes maps in key order. */
function sorted(labels: Labels): Labels {
  return Object.fromEntries(Object.entries(labels).sort(([a], [b]) => compareText(a, b)));
}

function optionCount(volume: Volume): number {
  return Object.keys(volume.options ?? {}).length;
}
