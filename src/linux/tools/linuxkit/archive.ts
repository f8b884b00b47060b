/** The files of a LinuxKit system in the order they were added, each with the YAML entry it came from. */
import { encodeUtf8, NO_BYTES } from '../../../lib/base/index.ts';
import type { TarEntry } from '../../../lib/go-compat/index.ts';

/** Files that Docker adds to a container and that are not part of the image. */
const LEFT_OUT = /^(\.dockerenv|Dockerfile|etc\/hostname|dev\/console)$/;
/** Mount points added to every root filesystem, identical in each build. */
const MOUNT_POINTS = ['dev', 'dev/pts', 'dev/shm', 'etc', 'proc', 'sys'];
const GIVEN = new Set([...MOUNT_POINTS, 'etc/hosts', 'etc/mtab', 'etc/resolv.conf']);
const HOSTS =
  '127.0.0.1       localhost\n::1     localhost ip6-localhost ip6-loopback\nfe00::0 ip6-localnet\n' +
  'ff00::0 ip6-mcastprefix\nff02::1 ip6-allnodes\nff02::2 ip6-allrouters\n';

export class SystemArchive {
  readonly entries: TarEntry[] = [];
  private records: ReadonlyMap<string, string> = new Map();

  /**
   * Starts a section of the archive. `location` is its place in the YAML file, such as `services[1]`, and is
   * recorded with every entry that follows.
   */
  begin(location: string, source: string): void {
    this.records = new Map([
      ['LINUXKIT.location', location],
      ['LINUXKIT.source', source],
    ]);
  }

  add(entry: Pick<TarEntry, 'name' | 'type'> & Partial<TarEntry>): void {
    this.entries.push({
      mode: 0o755,
      uid: 0,
      gid: 0,
      mtimeSeconds: 0,
      ...entry,
      records: this.records,
    });
  }

  file(name: string, data: string | Uint8Array = NO_BYTES, mode = 0o644): void {
    this.add({
      name,
      type: 'file',
      mode,
      data: typeof data === 'string' ? encodeUtf8(data) : data,
    });
  }

  /** Adds a directory and its parents. */
  folders(path: string, mode = 0o755): void {
    const names = path.split('/').filter((name) => name !== '' && name !== '.');
    for (const i of names.keys())
      this.add({ name: names.slice(0, i + 1).join('/'), type: 'dir', mode });
  }

  /** Adds an image's files under a directory; '' means the system's own root. */
  root(folder: string, entries: readonly TarEntry[]): void {
    const at = (name: string) => (folder === '' ? name : `${folder}/${name}`);
    this.folders(folder);
    for (const name of MOUNT_POINTS) this.add({ name: at(name), type: 'dir' });
    for (const entry of entries) {
      if (LEFT_OUT.test(entry.name) || GIVEN.has(entry.name.replace(/\/$/, ''))) continue;
      const link = entry.type === 'link' ? { linkname: at(entry.linkname ?? '') } : {};
      this.add({ ...entry, name: at(entry.name), ...link });
    }
    this.file(at('etc/hosts'), HOSTS);
    this.add({ name: at('etc/mtab'), type: 'symlink', linkname: '/proc/mounts' });
    // The system's root filesystem is read-only, so resolv.conf links to /run, where the DHCP client can
    // write it.
    if (folder === '')
      this.add({
        name: 'etc/resolv.conf',
        type: 'symlink',
        linkname: '/run/resolvconf/resolv.conf',
      });
    else this.file(at('etc/resolv.conf'), '\n# no resolv.conf configured\n');
  }
}
