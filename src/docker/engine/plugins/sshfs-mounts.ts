/**
 * Volume mounts of the vieux/sshfs plugin: the first container that uses a volume mounts the remote
 * directory, and the last one unmounts it.
 */
import type { ApiError, Labels } from '../../../api/index.ts';
import { errnoText, type Kernel, type Mount } from '../../../linux/kernel/index.ts';
import { pluginMountpoint } from './plugin.ts';
import { SshFileSystem } from './sshfs-files.ts'; // deferred
import { SshfsLink, type Answer, type Asker } from './sshfs-link.ts';

export interface MountWaiter {
  done(error: undefined): void;
}

class Connection implements Asker {
  private readonly kernel: Kernel;
  readonly link: SshfsLink;
  readonly source: string;
  readonly folder: string;
  /**
   * The SSH server's response to the first request, which asks about the mounted directory; undefined until
   * the server responds or ssh exits.
   */
  first: Answer | undefined;
  readonly waiters: MountWaiter[] = [];
  mount: Mount | undefined;
  users = 0;

  constructor(kernel: Kernel, link: SshfsLink, source: string, folder: string) {
    this.kernel = kernel;
    this.link = link;
    this.source = source;
    this.folder = folder;
    link.send({ op: 'lstat', path: `${folder}/.` }, this);
  }

  settle(answer: Answer): void {
    this.first = answer;
    // Defer, so that waiters don't run inside the ssh call that delivered the response.
    this.kernel.runtime.setTimer(0, this, 'answered');
  }

  wake(): void {
    for (const waiter of this.waiters.splice(0)) waiter.done(undefined);
  }
}

export class SshfsMounts {
  private readonly kernel: Kernel;
  private readonly connections = new Map<string, Connection>();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /**
   * Returns whether the volume's SSH server has responded, and starts connecting to it if necessary. If it
   * hasn't responded yet, `waiter` is notified later.
   */
  isAnswered(volume: string, options: Labels, keyFolder: string, waiter: MountWaiter): boolean {
    let connection = this.connections.get(volume);
    if (!connection) {
      const source = options['sshcmd'] ?? '';
      const [host = '', folder] = source.split(/:(.*)/s);
      const link = new SshfsLink(this.kernel, host, options, keyFolder);
      connection = new Connection(this.kernel, link, source, folder || '.');
      this.connections.set(volume, connection);
    }
    if (!connection.first) connection.waiters.push(waiter);
    return connection.first !== undefined;
  }

  /** Mounts the volume for one more container. */
  mount(volume: string, path: string): ApiError | undefined {
    const { kernel } = this;
    const connection = this.connections.get(volume);
    const { stat, errno = 'ENOTCONN' } = connection?.first ?? {};
    if (!connection || !stat) {
      this.drop(volume);
      const said =
        errno === 'ENOTCONN'
          ? 'read: Connection reset by peer'
          : `${connection!.source}: ${errnoText(errno)}`;
      const where = `error while mounting volume '${pluginMountpoint(volume)}'`;
      const reason = `sshfs command execute failed: exit status 1 (${said}\n)`;
      return { status: 500, message: `${where}: VolumeDriver.Mount: ${reason}` };
    }
    const { link, folder, source } = connection;
    connection.users++;
    connection.mount ??= kernel.mount(
      kernel.namespaces.mnt,
      path,
      new SshFileSystem(kernel, link, kernel.nextDevice(), folder, stat),
      { source, options: 'nosuid,nodev,relatime,user_id=0,group_id=0' },
    );
    return undefined;
  }

  unmount(volume: string): void {
    const connection = this.connections.get(volume);
    if (connection?.mount && --connection.users === 0) this.drop(volume);
  }

  drop(volume: string): void {
    const connection = this.connections.get(volume);
    this.connections.delete(volume);
    connection?.link.end();
    if (connection?.mount) this.kernel.namespaces.mnt.unmount(connection.mount);
  }
}
