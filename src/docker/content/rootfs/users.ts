/** /etc/passwd and /etc/group of the base images. */
import { alpineGroup, alpinePasswd } from './alpine-users.ts';

const USERS_DEBIAN = [
  'root:x:0:0:root:/root:/bin/bash',
  'daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin',
  'bin:x:2:2:bin:/bin:/usr/sbin/nologin',
  'sys:x:3:3:sys:/dev:/usr/sbin/nologin',
  'sync:x:4:65534:sync:/bin:/bin/sync',
  'games:x:5:60:games:/usr/games:/usr/sbin/nologin',
  'man:x:6:12:man:/var/cache/man:/usr/sbin/nologin',
  'lp:x:7:7:lp:/var/spool/lpd:/usr/sbin/nologin',
  'mail:x:8:8:mail:/var/mail:/usr/sbin/nologin',
  'news:x:9:9:news:/var/spool/news:/usr/sbin/nologin',
  'uucp:x:10:10:uucp:/var/spool/uucp:/usr/sbin/nologin',
  'proxy:x:13:13:proxy:/bin:/usr/sbin/nologin',
  'www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin',
  'backup:x:34:34:backup:/var/backups:/usr/sbin/nologin',
  'list:x:38:38:Mailing List Manager:/var/list:/usr/sbin/nologin',
  'irc:x:39:39:ircd:/run/ircd:/usr/sbin/nologin',
  '_apt:x:42:65534::/nonexistent:/usr/sbin/nologin',
  'nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin',
];
const GROUPS_DEBIAN =
  'root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 news:9 uucp:10 man:12 proxy:13 ' +
  'kmem:15 dialout:20 fax:21 voice:22 cdrom:24 floppy:25 tape:26 sudo:27 audio:29 dip:30 ' +
  'www-data:33 backup:34 operator:37 list:38 irc:39 src:40 shadow:42 utmp:43 video:44 sasl:45 ' +
  'plugdev:46 staff:50 games:60 users:100 nogroup:65534';

const USERS_REDHAT = [
  'root:x:0:0:root:/root:/bin/bash',
  'bin:x:1:1:bin:/bin:/sbin/nologin',
  'daemon:x:2:2:daemon:/sbin:/sbin/nologin',
  'adm:x:3:4:adm:/var/adm:/sbin/nologin',
  'lp:x:4:7:lp:/var/spool/lpd:/sbin/nologin',
  'sync:x:5:0:sync:/sbin:/bin/sync',
  'shutdown:x:6:0:shutdown:/sbin:/sbin/shutdown',
  'halt:x:7:0:halt:/sbin:/sbin/halt',
  'mail:x:8:12:mail:/var/spool/mail:/sbin/nologin',
  'operator:x:11:0:operator:/root:/sbin/nologin',
  'games:x:12:100:games:/usr/games:/sbin/nologin',
  'ftp:x:14:50:FTP User:/var/ftp:/sbin/nologin',
  'nobody:x:99:99:Nobody:/:/sbin/nologin',
];
const GROUPS_REDHAT =
  'root:0 bin:1 daemon:2 sys:3 adm:4 tty:5 disk:6 lp:7 mem:8 kmem:9 wheel:10 cdrom:11 mail:12 ' +
  'man:15 dialout:18 floppy:19 games:20 tape:33 video:39 ftp:50 lock:54 audio:63 nobody:99 users:100';

export function lines(items: readonly string[]): string {
  return items.map((item) => `${item}\n`).join('');
}

export function groupFile(groups: string): string {
  return lines(groups.split(' ').map((group) => group.replace(':', ':x:') + ':'));
}

/** Users that an image adds to its base. */
export interface ExtraUsers {
  readonly passwd: readonly string[];
  readonly group: readonly string[];
}
export const NO_EXTRA: ExtraUsers = { passwd: [], group: [] };

/**
 * A Linux distribution. Alpine includes its version (`alpine:3.10`), because its default users depend on the
 * version.
 */
export type Distribution = 'debian' | 'redhat' | `alpine:${string}`;

const versionOf = (distribution: Distribution) => distribution.slice('alpine:'.length);

/** Appends an image's extra entries to a passwd or group file, skipping names that the file already has. */
function withExtra(file: string, extra: readonly string[]): string {
  return file + lines(extra.filter((entry) => !`\n${file}`.includes(`\n${entry.split(':')[0]}:`)));
}

export function passwdOf(distribution: Distribution, { passwd }: ExtraUsers = NO_EXTRA): string {
  if (distribution === 'debian') return withExtra(lines(USERS_DEBIAN), passwd);
  if (distribution === 'redhat') return withExtra(lines(USERS_REDHAT), passwd);
  return withExtra(lines(alpinePasswd(versionOf(distribution))), passwd);
}

/** Generates /etc/shadow, in which no user has a password. */
export function shadowFile(passwd: string, distribution: Distribution): string {
  const isAlpine = distribution.startsWith('alpine:');
  const fields = isAlpine ? ':0:::::' : '19635:0:99999:7:::';
  const rows = passwd.split('\n').filter((row) => row !== '');
  const mark = (name: string) => (isAlpine && name !== 'root' ? '!' : '*');
  return lines(
    rows.map((row) => row.split(':')[0]!).map((name) => `${name}:${mark(name)}:${fields}`),
  );
}

export function groupOf(distribution: Distribution, { group }: ExtraUsers = NO_EXTRA): string {
  if (distribution === 'debian') return withExtra(groupFile(GROUPS_DEBIAN), group);
  if (distribution === 'redhat') return withExtra(groupFile(GROUPS_REDHAT), group);
  return withExtra(lines(alpineGroup(versionOf(distribution))), group);
}
