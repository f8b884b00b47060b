/**
 * Root filesystems made of one BusyBox binary and its links: Alpine, busybox itself, and the placeholder
 * images.
 */
import { ALPINE_APPLETS, alpineFolder, APPLETS, DEBIAN_APPLETS } from '../applets.ts';
import { alpineFiles } from './distribution-files.ts';
import { LayerBuilder } from '../layer.ts';
import { groupFile, groupOf, lines, passwdOf, shadowFile } from './users.ts';

const ALPINE_PATHS =
  '/bin /dev /etc/apk /etc/conf.d /etc/init.d /etc/network /etc/periodic /etc/profile.d /home /lib ' +
  '/media/cdrom /media/floppy /media/usb /mnt /opt /proc /run /sbin /srv /sys /usr/bin /usr/lib ' +
  '/usr/local/bin /usr/local/lib /usr/local/share /usr/sbin /usr/share /var/cache/apk /var/empty ' +
  '/var/lib/apk /var/local /var/lock /var/log /var/mail /var/opt /var/spool';

/** Alpine: one BusyBox binary with a link per applet. */
export function alpineRoot(layer: LayerBuilder, version: string): LayerBuilder {
  for (const path of ALPINE_PATHS.split(' ')) layer.dir(path);
  layer.dir('/tmp', 0o1777).dir('/var/tmp', 0o1777).dir('/root', 0o700);
  layer.symlink('/var/run', '/run').program('/bin/busybox');
  for (const applet of [...APPLETS, ...ALPINE_APPLETS])
    layer.symlink(`${alpineFolder(applet)}/${applet}`, '/bin/busybox');
  layer.program('/usr/bin/getent');
  layer.program('/sbin/apk').file('/etc/alpine-release', `${version}\n`);
  const release = version.split('.').slice(0, 2).join('.');
  layer.file(
    '/usr/lib/os-release',
    `NAME="Alpine Linux"\nID=alpine\nVERSION_ID=${version}\nPRETTY_NAME="Alpine Linux v${release}"\n` +
      'HOME_URL="https://alpinelinux.org/"\n' +
      'BUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"\n',
  );
  layer.symlink('/etc/os-release', '../usr/lib/os-release');
  const alpine = `alpine:${version}` as const;
  layer.file('/etc/passwd', passwdOf(alpine)).file('/etc/group', groupOf(alpine));
  layer.file('/etc/shadow', shadowFile(passwdOf(alpine), alpine), 0o640, 0, 42);
  layer.file('/etc/shells', '# valid login shells\n/bin/sh\n/bin/ash\n');
  layer.file('/etc/hostname', 'localhost\n');
  alpineFiles(layer, release);
  layer.file('/etc/issue', `Welcome to Alpine Linux ${release}\nKernel \\r on an \\m (\\l)\n\n`);
  layer.file(
    '/etc/profile',
    'export PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"\n' +
      "export PAGER=less\numask 022\n\n# use nicer PS1\nPS1='\\h:\\w\\$ '\n",
  );
  return layer;
}

/** Adds the busybox image's files to a layer. Every command is a link in /bin. */
export function busyboxRoot(layer: LayerBuilder): LayerBuilder {
  for (const path of ['/dev', '/etc/network', '/home', '/lib', '/usr/sbin', '/var/spool/mail'])
    layer.dir(path);
  layer.dir('/tmp', 0o1777).dir('/root', 0o700).dir('/var/www');
  layer.program('/bin/busybox').symlink('/usr/bin/env', '../../bin/env');
  for (const applet of APPLETS) layer.symlink(`/bin/${applet}`, 'busybox');
  layer.program('/bin/httpd', 'busybox-httpd');
  layer.file(
    '/etc/passwd',
    lines([
      'root:x:0:0:root:/root:/bin/sh',
      'daemon:x:1:1:daemon:/usr/sbin:/bin/false',
      'bin:x:2:2:bin:/bin:/bin/false',
      'sys:x:3:3:sys:/dev:/bin/false',
      'sync:x:4:100:sync:/bin:/bin/sync',
      'mail:x:8:8:mail:/var/spool/mail:/bin/false',
      'www-data:x:33:33:www-data:/var/www:/bin/false',
      'operator:x:37:37:Operator:/var:/bin/false',
      'nobody:x:65534:65534:nobody:/home:/bin/false',
    ]),
  );
  layer.file(
    '/etc/group',
    groupFile(
      'root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 wheel:10 mail:8 www-data:33 nobody:65534',
    ),
  );
  layer.file('/etc/localtime', 'TZif2\n').file('/etc/shadow', 'root:*:::::::\n', 0o600);
  return layer;
}

/** Size of Debian's busybox-static. */
const BUSYBOX_BYTES = 1982256;

/** Builds a minimal root filesystem for a placeholder image, in which BusyBox provides every command. */
export function standInTree(name: string, osRelease: string, alpineRelease?: string): LayerBuilder {
  const mtimeUs = 1_686_700_800_000_000; // 2023-06-14 00:00:00 UTC
  const layer = new LayerBuilder(mtimeUs);
  const paths =
    '/bin /etc /home /usr/bin /usr/sbin /sbin /usr/local/bin /var/log /var/lib /proc /sys /dev /mnt /opt /srv';
  for (const path of paths.split(' ')) layer.dir(path);
  layer.dir('/tmp', 0o1777).dir('/var/tmp', 0o1777).dir('/root', 0o700);
  layer.machineCode('/bin/busybox', 'busybox-debian', BUSYBOX_BYTES);
  for (const applet of DEBIAN_APPLETS) layer.symlink(`/bin/${applet}`, 'busybox');
  layer.program('/bin/httpd', 'busybox-httpd');
  if (name === 'ubuntu') layer.symlink('/bin/bash', 'busybox');
  layer.symlink('/usr/bin/env', '../../bin/busybox');
  layer.file('/etc/passwd', STAND_IN_PASSWD).file('/etc/group', STAND_IN_GROUP);
  layer.file('/etc/os-release', `${osRelease}\n`);
  if (alpineRelease !== undefined) layer.file('/etc/alpine-release', `${alpineRelease}\n`);
  return layer;
}

export const STAND_IN_PASSWD = lines([
  'root:x:0:0:root:/root:/bin/sh',
  'bin:x:1:1:bin:/bin:/sbin/nologin',
  'daemon:x:2:2:daemon:/sbin:/sbin/nologin',
  'www-data:x:33:33:www-data:/var/www:/sbin/nologin',
  'nobody:x:65534:65534:nobody:/:/sbin/nologin',
]);
export const STAND_IN_GROUP = lines([
  'root:x:0:',
  'bin:x:1:',
  'daemon:x:2:',
  'www-data:x:33:',
  'nobody:x:65534:',
]);
