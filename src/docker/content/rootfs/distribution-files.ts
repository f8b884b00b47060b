/** Files that identify a distribution and its package sources. */
import { wordTable } from '../../../lib/base/index.ts';
import type { LayerBuilder } from '../layer.ts';

const valueOf = (osRelease: string, name: string) =>
  new RegExp(`^${name}="?([^"\\n]*)`, 'm').exec(osRelease)?.[1] ?? '';

function debianSources(code: string, archive: string): string {
  const stanza = (url: string, suites: string) =>
    `Types: deb\nURIs: ${url}\nSuites: ${suites}\nComponents: main\nSigned-By: /usr/share/keyrings/${archive}.gpg\n`;
  return (
    `${stanza('http://deb.debian.org/debian', `${code} ${code}-updates`)}\n` +
    stanza('http://deb.debian.org/debian-security', `${code}-security`)
  );
}

const debianList = (code: string, version: number) =>
  `deb http://deb.debian.org/debian ${code} main\n` +
  `deb http://deb.debian.org/debian-security ${code}${version >= 11 ? '-security' : '/updates'} main\n` +
  `deb http://deb.debian.org/debian ${code}-updates main\n`;

function ubuntuSources(code: string): string {
  const stanza = (url: string, suites: string) =>
    `Types: deb\nURIs: ${url}\nSuites: ${suites}\nComponents: main universe restricted multiverse\n` +
    'Signed-By: /usr/share/keyrings/ubuntu-archive-keyring.gpg\n';
  return (
    `${stanza('http://archive.ubuntu.com/ubuntu/', `${code} ${code}-updates ${code}-backports`)}\n` +
    stanza('http://security.ubuntu.com/ubuntu/', `${code}-security`)
  );
}

function ubuntuList(code: string): string {
  const line = (host: string, suite: string) =>
    `deb http://${host}/ubuntu/ ${suite} main restricted universe multiverse\n`;
  const archive = ['', '-updates', '-backports'].map((end) =>
    line('archive.ubuntu.com', code + end),
  );
  return archive.join('') + line('security.ubuntu.com', `${code}-security`);
}

const UBUNTU_BASHRC = `# ~/.bashrc: executed by bash(1) for non-login shells.

[ -z "$PS1" ] && return
alias ll='ls -alF'
alias la='ls -A'
alias l='ls -CF'
`;

/**
 * Adds the distribution files of Debian or Ubuntu to a layer. Since Debian 12 and Ubuntu 24.04, the apt sources
 * are in `sources.list.d/*.sources` instead of `sources.list`.
 */
export function debianFiles(layer: LayerBuilder, osRelease: string, version: string): void {
  const isUbuntu = valueOf(osRelease, 'ID') === 'ubuntu';
  const release = valueOf(osRelease, 'VERSION_ID');
  const code = valueOf(osRelease, 'VERSION_CODENAME');
  const name = isUbuntu
    ? valueOf(osRelease, 'PRETTY_NAME')
    : `Debian GNU/Linux ${release || version}`;
  layer.file('/etc/issue', `${name} \\n \\l\n\n`).file('/etc/issue.net', `${name}\n`);
  if (isUbuntu) layer.file('/root/.bashrc', UBUNTU_BASHRC);
  layer.dir('/etc/apt/sources.list.d').dir('/etc/apt/apt.conf.d').dir('/etc/apt/preferences.d');
  const isNew = release === '' || Number(release) >= (isUbuntu ? 24 : 12);
  const place = isNew ? `sources.list.d/${isUbuntu ? 'ubuntu' : 'debian'}.sources` : 'sources.list';
  const texts = isUbuntu
    ? [ubuntuSources(code), ubuntuList(code)]
    : [debianSources(code, 'debian-archive-keyring'), debianList(code, Number(release))];
  layer.file(`/etc/apt/${place}`, texts[isNew ? 0 : 1]!);
  if (!isUbuntu) layer.file('/etc/timezone', 'Etc/UTC\n');
  layer.file('/etc/fstab', '# UNCONFIGURED FSTAB FOR BASE SYSTEM\n');
  layer.file('/etc/environment', '').dir('/etc/default').dir('/etc/profile.d').dir('/etc/init.d');
  if (!isUbuntu) return;
  layer.file(
    '/etc/lsb-release',
    `DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=${release}\nDISTRIB_CODENAME=${code}\nDISTRIB_DESCRIPTION="${name}"\n`,
  );
}

const PERIODIC = `# do daily/weekly/monthly maintenance
# min	hour	day	month	weekday	command
*/15	*	*	*	*	run-parts /etc/periodic/15min
0	*	*	*	*	run-parts /etc/periodic/hourly
0	2	*	*	*	run-parts /etc/periodic/daily
0	3	*	*	6	run-parts /etc/periodic/weekly
0	5	1	*	*	run-parts /etc/periodic/monthly

`;
const MOTD = `Welcome to Alpine!

The Alpine Wiki contains a large amount of how-to guides and general
information about administrating Alpine systems.
See <https://wiki.alpinelinux.org/>.

You can setup the system with the command: setup-alpine

You may change this message by editing /etc/motd.

`;

export function alpineFiles(layer: LayerBuilder, release: string): void {
  const site = 'https://dl-cdn.alpinelinux.org/alpine';
  const part = /^\d+\.\d+$/.test(release) ? `v${release}` : 'edge';
  layer.file('/etc/apk/repositories', `${site}/${part}/main\n${site}/${part}/community\n`);
  layer.file('/etc/apk/arch', 'x86_64\n').file('/etc/motd', MOTD);
  layer.file('/etc/apk/world', 'alpine-baselayout\nalpine-keys\napk-tools\nbusybox\nlibc-utils\n');
  layer.file('/etc/crontabs/root', PERIODIC, 0o600);
  layer.symlink('/var/spool/cron/crontabs', '../../../etc/crontabs');
  for (const each of ['15min', 'hourly', 'daily', 'weekly', 'monthly'])
    layer.dir(`/etc/periodic/${each}`);
  layer.file('/lib/ld-musl-x86_64.so.1', '', 0o755);
  layer.symlink('/lib/libc.musl-x86_64.so.1', 'ld-musl-x86_64.so.1');
  layer.file('/etc/fstab', '/dev/cdrom\t/media/cdrom\tiso9660\tnoauto,ro 0 0\n');
  layer.file('/etc/nsswitch.conf', 'hosts: files dns\n');
}

interface RedHat {
  readonly full: (version: string) => string;
  readonly like: string;
  readonly site: string;
  readonly file: string;
}

const RED_HAT: Readonly<Record<string, RedHat>> = wordTable({
  centos: {
    full: (version) => `${version}${version.startsWith('7') ? ' (Core)' : ''}`,
    like: 'rhel fedora',
    site: 'https://www.centos.org/',
    file: 'centos-release',
  },
  fedora: {
    full: (version) => `${version} (Container Image)`,
    like: '',
    site: 'https://fedoraproject.org/',
    file: 'fedora-release',
  },
  rocky: {
    full: (version) => version,
    like: 'rhel centos fedora',
    site: 'https://rockylinux.org/',
    file: 'rocky-release',
  },
});

/** Known difference: the addresses are placeholders. */
const CENTOS_REPO = `[base]
name=CentOS-$releasever - Base
mirrorlist=http://mirrorlist.example/?release=$releasever&arch=$basearch&repo=os
#baseurl=http://mirror.example/centos/$releasever/os/$basearch/
gpgcheck=1
`;

/**
 * Adds the distribution files of CentOS, Fedora and similar systems to a layer. `id` is the ID from
 * /etc/os-release.
 */
export function redhatFiles(layer: LayerBuilder, id: string, name: string, version: string): void {
  const own = RED_HAT[id];
  const full = own?.full(version) ?? version;
  const like = own?.like ? `ID_LIKE="${own.like}"\n` : '';
  const site = own ? `HOME_URL="${own.site}"\n` : '';
  layer.file(
    '/usr/lib/os-release',
    `NAME="${name}"\nVERSION="${full}"\nID="${id}"\n${like}VERSION_ID="${version}"\n` +
      `PRETTY_NAME="${name} ${full}"\n${site}`,
  );
  layer.symlink('/etc/os-release', '../usr/lib/os-release');
  const text = `${name} release ${full}\n`;
  const file = own?.file ?? 'redhat-release';
  layer.file(`/etc/${file}`, text).symlink('/etc/system-release', file);
  if (file !== 'redhat-release') layer.symlink('/etc/redhat-release', file);
  if (id === 'centos')
    layer.file(
      `/etc/yum.repos.d/CentOS-${version === '8' ? 'Linux-BaseOS' : 'Base'}.repo`,
      CENTOS_REPO,
    );
  layer.file('/etc/issue', '\\S\nKernel \\r on an \\m\n\n');
}
