/**
 * Volumes with `type`, `device` and `o` options. The local driver mounts them while a container uses them, as
 * mount(2) would (moby `volume/local/local_unix.go`). Network filesystems are not simulated.
 */
import { NOTICES, type ApiError, type Labels } from '../../../api/index.ts';
import {
  attempt,
  SysError,
  type Errno,
  type Kernel,
  type Mount,
} from '../../../linux/kernel/index.ts';
import { newTmpfs } from '../containers/tmpfs.ts'; // deferred
import { readHostFile } from '../registry/host-file.ts';
import {
  BIND,
  READ_ONLY,
  mountText,
  parseMountOptions,
  restrictions,
  type MountOptions,
} from './mount-options.ts';

interface Mounted {
  readonly mount: Mount;
  users: number;
}

const REASONS: Readonly<Partial<Record<Errno, string>>> = {
  EINVAL: 'invalid argument',
  ENODEV: 'no such device',
  ENOTBLK: 'block device required',
  ENOTDIR: 'not a directory',
};

/** Filesystems backed by a block device. */
const ON_DISKS = ['ext4', 'ext3', 'ext2'];

export class VolumeMounts {
  private readonly kernel: Kernel;
  private readonly mounted = new Map<string, Mounted>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Mounts the volume's device at `path`, or increments the use count if it is already mounted there. */
  mount(path: string, options: Labels | null): ApiError | undefined {
    const { device, o = '', type = '' } = options ?? {};
    if (device === undefined) return undefined;
    const known = this.mounted.get(path);
    if (known) {
      known.users++;
      return undefined;
    }
    const refuse = (reason: string): ApiError => ({
      status: 500,
      message: `error while mounting volume '${path}': ${reason}`,
    });
    if (device === '') return refuse('missing device in volume options');
    const unknown = type === 'nfs' || type === 'cifs' ? this.unknownHost(o) : undefined;
    if (unknown !== undefined)
      return refuse(`error resolving passed in network volume address: ${unknown}`);
    if (/^(nfs4?|cifs|smb3|ceph)$/.test(type))
      return {
        status: 501,
        message:
          'not simulated: NFS, CIFS and Ceph volumes; to share files between nodes, use the vieux/sshfs plugin',
      };
    const parsed = parseMountOptions(o);
    const dropped = type === 'tmpfs' ? '' : restrictions(parsed.flags);
    if (dropped) this.kernel.runtime.notice(`--opt o=${dropped.slice(0, -1)}`, NOTICES.option);
    const mount = attempt(() => this.mountIt(type, device, path, parsed));
    if (mount instanceof SysError) {
      const reason = REASONS[mount.errno] ?? 'no such file or directory';
      return refuse(`failed to mount local volume: ${mountText(device, path, parsed)}: ${reason}`);
    }
    this.mounted.set(path, { mount, users: 1 });
    return undefined;
  }

  /** Releases one container's use. The last release discards a tmpfs with all its files. */
  unmount(path: string): void {
    const known = this.mounted.get(path);
    if (!known || --known.users > 0) return;
    this.mounted.delete(path);
    this.kernel.namespaces.mnt.unmount(known.mount);
  }

  /**
   * Returns an error if the server named by the `addr=` mount option doesn't resolve. Returns undefined if
   * the option is absent, an IP address or a known name.
   */
  private unknownHost(options: string): string | undefined {
    const name = /(?:^|,)addr=([^,]*)/.exec(options)?.[1] ?? '';
    if (name === '' || /^[\d.]+$|:/.test(name)) return undefined;
    const hosts = readHostFile(this.kernel, '/etc/hosts').split(/\s+/);
    if (hosts.includes(name)) return undefined;
    const resolvConf = readHostFile(this.kernel, '/etc/resolv.conf');
    const server = /^nameserver\s+(\S+)/m.exec(resolvConf)?.[1] ?? '127.0.0.1';
    return `lookup ${name} on ${server}:53: no such host`;
  }

  private mountIt(type: string, device: string, path: string, options: MountOptions): Mount {
    const { kernel } = this;
    const readOnly = (options.flags & READ_ONLY) !== 0;
    if ((options.flags & BIND) !== 0)
      return kernel.bindMount(kernel.namespaces.mnt, kernel.find(device), path, { readOnly });
    if (type === 'tmpfs') return this.tmpfs(path, options, readOnly);
    if (!ON_DISKS.includes(type)) throw new SysError('ENODEV');
    const { inode } = kernel.find(device);
    // Mounting a block device always fails, because the node's only disk is already in use.
    throw new SysError(inode.type === 'block' ? 'EBUSY' : 'ENOTBLK');
  }

  private tmpfs(path: string, { data, flags }: MountOptions, readOnly: boolean): Mount {
    const { kernel } = this;
    const { fs, shown } = newTmpfs(kernel, data);
    const options = {
      source: 'tmpfs',
      options: `${restrictions(flags)}relatime${shown}`,
      readOnly,
    };
    return kernel.mount(kernel.namespaces.mnt, path, fs, options);
  }
}
