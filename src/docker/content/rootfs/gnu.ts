/** Root filesystems with the GNU tools: Debian, Ubuntu and the Red Hat family. */
import type { LayerBuilder } from '../layer.ts';
import { debianPackages, dpkgEntry } from '../../../api/debian-packages.ts';
import { debianFiles, redhatFiles } from './distribution-files.ts';
import { DEBIAN_SCRIPTS } from './debian-scripts.ts';
import { zoneFiles } from './zones.ts';
import { groupOf, passwdOf, shadowFile } from './users.ts';

const PATHS =
  '/boot /dev /etc /home /media /mnt /opt /proc /run /srv /sys /usr/games /usr/include ' +
  '/usr/local/bin /usr/local/etc /usr/local/games /usr/local/include ' +
  '/usr/local/lib /usr/local/sbin /usr/local/share /usr/sbin /usr/share/doc /usr/share/man /usr/src ' +
  '/var/mail /var/opt /var/spool';
const PATHS_DEBIAN =
  '/usr/lib/x86_64-linux-gnu /var/backups /var/cache/apt /var/lib/apt/lists /var/lib/dpkg /var/log/apt';
const PATHS_REDHAT = '/etc/pki/rpm-gpg /etc/sysconfig /etc/yum.repos.d /var/cache/dnf /var/lib/rpm';

const TOOLS =
  'arch awk base32 base64 basename bash cat chgrp chmod chown cksum clear cmp comm cp csplit cut ' +
  'dash date dd df diff diff3 dir dircolors dirname dmesg du echo egrep env expand expr factor ' +
  'false fgrep find flock fmt fold getconf getent getopt grep gunzip gzexe gzip head hostid ' +
  'hostname id install ionice join last link ln logger login logname ls lsblk md5sum mesg ' +
  'mkdir mkfifo mknod mktemp more mount mountpoint mv nice nl nohup nproc nsenter numfmt od ' +
  'paste pathchk perl pinky pr printenv printf ptx pwd readlink realpath renice ' +
  'rev rm rmdir runcon script sdiff sed seq setsid sha1sum sha224sum sha256sum sha384sum sha512sum ' +
  'shred shuf sleep sort split stat stdbuf stty su sum sync tabs tac tail tar taskset tee ' +
  'test timeout touch tput tr true truncate tsort tty umount uname unexpand uniq unlink unshare ' +
  'users vdir wc whereis which who whoami xargs yes zcat lsns b2sum chrt ' +
  'fallocate findmnt groups iconv ldd locale lscpu mawk pidof reset run-parts setpriv';
/** The package procps. Of the base images, only Ubuntu and CentOS have it. */
const PROCPS = 'free kill pgrep pkill ps slabtop top uptime vmstat w watch';
const TOOLS_DEBIAN = 'dpkg dpkg-divert dpkg-query apt-config chage chsh gpasswd';
const ACCOUNT_TOOLS = 'chpasswd groupadd groupdel groupmod useradd userdel usermod';
const ACCOUNT_TOOLS_DEBIAN = 'addgroup adduser delgroup deluser runuser start-stop-daemon';
const TOOLS_REDHAT = 'curl dnf microdnf rpm yum';

/**
 * Adds the files that the Debian and Red Hat families have in common. /bin, /sbin and /lib are symlinks into
 * /usr.
 */
function gnuRoot(layer: LayerBuilder, paths: string, tools: string): LayerBuilder {
  for (const path of `${PATHS} ${paths}`.split(' ')) layer.dir(path);
  layer.dir('/tmp', 0o1777).dir('/var/tmp', 0o1777).dir('/root', 0o700).dir('/run/lock', 0o1777);
  layer.symlink('/bin', 'usr/bin').symlink('/sbin', 'usr/sbin').symlink('/lib', 'usr/lib');
  layer.symlink('/lib64', 'usr/lib64').dir('/usr/lib64').symlink('/var/run', '/run');
  layer.file('/usr/lib64/ld-linux-x86-64.so.2', '', 0o755);
  layer.symlink('/var/lock', '/run/lock');
  for (const tool of `${TOOLS} ${tools}`.split(' ')) layer.program(`/usr/bin/${tool}`);
  layer.program('/usr/bin/[').program('/usr/sbin/nologin').program('/usr/bin/su', 'su', 0o4755);
  // There are no libraries to link, so ldconfig is a no-op.
  layer.program('/usr/sbin/ldconfig', 'true');
  layer.program('/usr/sbin/chroot').program('/usr/bin/passwd');
  layer.program('/usr/bin/newgrp', 'newgrp', 0o4755).program('/usr/bin/sg', 'sg', 0o4755);
  for (const tool of ACCOUNT_TOOLS.split(' ')) layer.program(`/usr/sbin/${tool}`);
  layer.file('/etc/profile', PROFILE).file('/root/.bashrc', ROOT_BASHRC);
  layer.file('/etc/nsswitch.conf', 'passwd: files\ngroup: files\nhosts: files dns\n');
  return layer.file('/etc/host.conf', 'multi on\n').file('/etc/hostname', 'localhost\n');
}

/** Adds the root filesystem of a Debian or Ubuntu image to the layer. */
export function debianRoot(layer: LayerBuilder, osRelease: string, version: string): LayerBuilder {
  const tools = osRelease.includes('ID=ubuntu') ? `${TOOLS_DEBIAN} ${PROCPS}` : TOOLS_DEBIAN;
  gnuRoot(layer, PATHS_DEBIAN, tools).symlink('/usr/bin/sh', 'dash');
  layer.file('/usr/lib/x86_64-linux-gnu/libc.so.6', '', 0o755);
  for (const name of ['apt', 'apt-get', 'apt-cache'])
    layer.program(`/usr/bin/${name}`, 'apt-in-image');
  if (/^12(\.|$)/.test(version) && osRelease.includes('ID=debian')) {
    const base = debianPackages().filter(({ isBase }) => isBase);
    layer.file('/var/lib/dpkg/status', base.map(dpkgEntry).join('\n'));
  }
  layer.file('/usr/lib/os-release', osRelease).symlink('/etc/os-release', '../usr/lib/os-release');
  layer.file('/etc/debian_version', `${version}\n`);
  for (const tool of ACCOUNT_TOOLS_DEBIAN.split(' ')) layer.program(`/usr/sbin/${tool}`);
  layer.file('/etc/passwd', passwdOf('debian')).file('/etc/group', groupOf('debian'));
  layer.file('/etc/shadow', shadowFile(passwdOf('debian'), 'debian'), 0o640, 0, 42);
  layer.file('/etc/skel/.bashrc', SKEL_BASHRC).file('/etc/skel/.profile', SKEL_PROFILE);
  layer.file('/etc/shells', '# /etc/shells: valid login shells\n/bin/sh\n/bin/bash\n/bin/dash\n');
  layer.file('/etc/bash.bashrc', BASHRC).file('/root/.profile', ROOT_PROFILE);
  debianFiles(layer, osRelease, version);
  aptSettings(layer);
  for (const [path, text] of Object.entries(DEBIAN_SCRIPTS)) layer.file(path, text, 0o755);
  // Ubuntu's images come without tzdata.
  if (osRelease.includes('ID=debian')) zones(layer);
  return layer;
}

/** Adds the `ubuntu` user, with UID and GID 1000, to Ubuntu's root filesystem. */
export function addUbuntuUser(layer: LayerBuilder): void {
  const user = {
    passwd: ['ubuntu:x:1000:1000:Ubuntu:/home/ubuntu:/bin/bash'],
    group: ['ubuntu:x:1000:'],
  };
  const passwd = passwdOf('debian', user);
  const memberOf = /^(adm|dialout|cdrom|floppy|sudo|audio|dip|video|plugdev):.*/gm;
  layer.file('/etc/passwd', passwd).file('/etc/shadow', shadowFile(passwd, 'debian'), 0o640, 0, 42);
  layer.file('/etc/group', groupOf('debian', user).replace(memberOf, '$&ubuntu'));
  layer.dir('/home/ubuntu', 0o750, 1000, 1000);
  layer.file('/home/ubuntu/.bashrc', SKEL_BASHRC, 0o644, 1000, 1000);
  layer.file('/home/ubuntu/.profile', SKEL_PROFILE, 0o644, 1000, 1000);
}

function zones(layer: LayerBuilder): void {
  for (const [path, text] of zoneFiles()) layer.file(path, text);
  layer.symlink('/etc/localtime', '/usr/share/zoneinfo/Etc/UTC');
}

/** Extra apt settings that Docker's images add. */
function aptSettings(layer: LayerBuilder): void {
  for (const folder of ['keyrings', 'preferences.d', 'trusted.gpg.d', 'auth.conf.d'])
    layer.dir(`/etc/apt/${folder}`);
  layer.file(
    '/etc/apt/apt.conf.d/docker-clean',
    'DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb /var/cache/apt/*.bin || true"; };\n',
  );
  layer.file('/etc/apt/apt.conf.d/docker-no-languages', 'Acquire::Languages "none";\n');
}

/** Adds the root filesystem of CentOS, Fedora or a similar image. `id` is the ID from /etc/os-release. */
export function redhatRoot(
  layer: LayerBuilder,
  id: string,
  name: string,
  version: string,
): LayerBuilder {
  // Here kill is part of util-linux.
  const tools = `${TOOLS_REDHAT} ${id === 'centos' ? PROCPS : 'kill'}`;
  gnuRoot(layer, PATHS_REDHAT, tools).symlink('/usr/bin/sh', 'bash');
  redhatFiles(layer, id, name, version);
  zones(layer);
  layer.file('/etc/passwd', passwdOf('redhat')).file('/etc/group', groupOf('redhat'));
  return layer.file('/etc/shells', '/bin/sh\n/bin/bash\n/usr/bin/sh\n/usr/bin/bash\n');
}

const PROFILE = `# /etc/profile: system-wide .profile file for the Bourne shell (sh(1))
# and Bourne compatible shells (bash(1), ksh(1), ash(1), ...).

if [ "$(id -u)" -eq 0 ]; then
  PATH="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
else
  PATH="/usr/local/bin:/usr/bin:/bin:/usr/local/games:/usr/games"
fi
export PATH
`;
const BASHRC = `# System-wide .bashrc file for interactive bash(1) shells.

[ -z "$PS1" ] && return
PS1='\\u@\\h:\\w\\$ '
`;
const ROOT_BASHRC = `# ~/.bashrc: executed by bash(1) for non-login shells.

# PS1='\${debian_chroot:+($debian_chroot)}\\h:\\w\\$ '
# umask 022
`;
const SKEL_BASHRC = `# ~/.bashrc: executed by bash(1) for non-login shells.

[ -z "$PS1" ] && return
HISTCONTROL=ignoreboth
alias ls='ls --color=auto'
`;
const SKEL_PROFILE = `# ~/.profile: executed by the command interpreter for login shells.

if [ -n "$BASH_VERSION" ] && [ -f "$HOME/.bashrc" ]; then
  . "$HOME/.bashrc"
fi
`;
const ROOT_PROFILE = `# ~/.profile: executed by Bourne-compatible login shells.

if [ "$BASH" ]; then
  if [ -f ~/.bashrc ]; then
    . ~/.bashrc
  fi
fi

mesg n 2> /dev/null || true
`;
