/**
 * /etc/passwd and /etc/group of each Alpine release, as the package alpine-baselayout ships them.
 *
 * Known differences: releases before 3.8 get the files of 3.8. The releases in which `operator` lost its shell,
 * /var/spool/mail became /var/mail and `readproc` was dropped are estimates.
 */

/**
 * Alpine's /etc/passwd entries. An entry that only some releases have is followed by a condition: `<11` means
 * before 3.11, and `>=14` means 3.14 and later.
 */
const PASSWD = `
root:x:0:0:root:/root:/bin/ash <20
root:x:0:0:root:/root:/bin/sh >=20
bin:x:1:1:bin:/bin:/sbin/nologin
daemon:x:2:2:daemon:/sbin:/sbin/nologin
adm:x:3:4:adm:/var/adm:/sbin/nologin <20
lp:x:4:7:lp:/var/spool/lpd:/sbin/nologin
sync:x:5:0:sync:/sbin:/bin/sync
shutdown:x:6:0:shutdown:/sbin:/sbin/shutdown
halt:x:7:0:halt:/sbin:/sbin/halt
mail:x:8:12:mail:/var/spool/mail:/sbin/nologin <11
mail:x:8:12:mail:/var/mail:/sbin/nologin >=11
news:x:9:13:news:/usr/lib/news:/sbin/nologin
uucp:x:10:14:uucp:/var/spool/uucppublic:/sbin/nologin
operator:x:11:0:operator:/root:/bin/sh <10
operator:x:11:0:operator:/root:/sbin/nologin >=10 <20
man:x:13:15:man:/usr/man:/sbin/nologin <20
postmaster:x:14:12:postmaster:/var/spool/mail:/sbin/nologin <11
postmaster:x:14:12:postmaster:/var/mail:/sbin/nologin >=11 <20
cron:x:16:16:cron:/var/spool/cron:/sbin/nologin
ftp:x:21:21::/var/lib/ftp:/sbin/nologin
sshd:x:22:22:sshd:/dev/null:/sbin/nologin
at:x:25:25:at:/var/spool/cron/atjobs:/sbin/nologin <20
squid:x:31:31:Squid:/var/cache/squid:/sbin/nologin <20
xfs:x:33:33:X Font Server:/etc/X11/fs:/sbin/nologin <20
games:x:35:35:games:/usr/games:/sbin/nologin
postgres:x:70:70::/var/lib/postgresql:/bin/sh <11
cyrus:x:85:12::/usr/cyrus:/sbin/nologin <20
vpopmail:x:89:89::/var/vpopmail:/sbin/nologin <20
ntp:x:123:123:NTP:/var/empty:/sbin/nologin
smmsp:x:209:209:smmsp:/var/spool/mqueue:/sbin/nologin <20
guest:x:405:100:guest:/dev/null:/sbin/nologin
nobody:x:65534:65534:nobody:/:/sbin/nologin`;

const GROUP = `
root:x:0:root
bin:x:1:root,bin,daemon
daemon:x:2:root,bin,daemon
sys:x:3:root,bin,adm <20
sys:x:3:root,bin >=20
adm:x:4:root,adm,daemon <20
adm:x:4:root,daemon >=20
tty:x:5:
disk:x:6:root,adm <20
disk:x:6:root >=20
lp:x:7:lp
mem:x:8: <20
kmem:x:9:
wheel:x:10:root
floppy:x:11:root
mail:x:12:mail
news:x:13:news
uucp:x:14:uucp
man:x:15:man <20
cron:x:16:cron
console:x:17: <20
audio:x:18:
cdrom:x:19:
dialout:x:20:root
ftp:x:21:
sshd:x:22:
input:x:23:
at:x:25:at <20
tape:x:26:root
video:x:27:root
netdev:x:28:
readproc:x:30: <20
squid:x:31:squid <20
xfs:x:33:xfs <20
kvm:x:34:kvm
games:x:35:
shadow:x:42:
postgres:x:70: <11
cdrw:x:80: <20
www-data:x:82: >=14
usb:x:85: <20
vpopmail:x:89: <20
users:x:100:games
ntp:x:123:
nofiles:x:200: <20
smmsp:x:209:smmsp <20
locate:x:245: <20
abuild:x:300:
utmp:x:406:
ping:x:999:
nogroup:x:65533:
nobody:x:65534:`;

/** The minor version of Alpine 3 to assume for the `latest` tag, and for `edge`, whose version is a date. */
const DEFAULT_MINOR = 18;

function entriesOf(table: string, version: string): string[] {
  const minor = Number(/^3\.(\d+)/.exec(version)?.[1] ?? DEFAULT_MINOR);
  return table
    .trim()
    .split('\n')
    .flatMap((row) => {
      const [, entry = '', from = 0, before = Infinity] = /^(.*?)(?: >=(\d+))?(?: <(\d+))?$/.exec(
        row,
      )!;
      return minor >= Number(from) && minor < Number(before) ? [entry] : [];
    });
}

export const alpinePasswd = (version: string) => entriesOf(PASSWD, version);
export const alpineGroup = (version: string) => entriesOf(GROUP, version);
