/**
 * What Debian's, Alpine's and Red Hat's packages bring: programs, by the names that they have there. A
 * program that the simulator does not know is there all the same, and says so when it is run.
 */

/** Names that distributions have for it; the programs it brings, its own name if none are said. */
const TABLE = `
curl: curl
wget: wget
bash: bash
iputils iputils-ping inetutils-ping: ping
bind-tools dnsutils bind-utils bind9-dnsutils bind9-host host: dig nslookup host
drill ldnsutils: drill
iproute2 iproute: ip ss
net-tools: ifconfig netstat route arp
procps procps-ng: ps top free pgrep pkill kill uptime vmstat w watch
netcat netcat-openbsd netcat-traditional nmap-ncat nc ncat: nc
traceroute inetutils-traceroute: traceroute=busybox
telnet inetutils-telnet: telnet=busybox
bc: bc=busybox dc=busybox
dos2unix: dos2unix unix2dos
jq: jq
less: less
vim vim-tiny vim-nox neovim: vim vi
nano: nano
git git-core: git
gcc g++ build-base build-essential alpine-sdk gcc-c++: gcc=cc g++ cc c++ make
gfortran: gfortran
perl: perl
make cmake ninja ninja-build autoconf automake libtool m4 bison flex pkgconf re2c nasm yasm:
pkg-config pkgconfig: pkg-config
clang llvm: clang clang++
nginx nginx-light nginx-core nginx-full nginx-extras: nginx
redis redis-server redis-tools: redis-server redis-cli
python3 python python3-minimal python3-full: python3
python-is-python3: python=python3
python2 python2.7 python-minimal: python2
py3-pip python3-pip python-pip py-pip py2-pip: pip3=pip pip
python3-venv python3-virtualenv virtualenv: virtualenv
nodejs: node
npm: npm npx
yarn: yarn
postgresql-client postgresql postgresql15-client: psql pg_isready pg_dump \
pg_dumpall pg_restore createdb dropdb createuser dropuser
mysql-client mariadb-client default-mysql-client mariadb mysql: mysql mysqladmin mysqldump
mysql-server mariadb-server default-mysql-server: mysql mysqladmin
openssl libressl: openssl
cowsay: cowsay=cowsay-cow cowthink=cowsay-cow
tini: tini=docker-init
dumb-init: dumb-init=docker-init
su-exec: su-exec=gosu
gosu: gosu
golang golang-go go: go
rust cargo rustc: cargo rustc
ruby ruby-full ruby-dev: ruby gem irb
ruby-bundler bundler: bundle
php php-cli php5 php7 php81 php82 php83: php
maven: mvn
gradle: gradle
dotnet-sdk-6.0 dotnet-sdk-7.0 dotnet-sdk-8.0 dotnet-runtime-8.0 aspnetcore-runtime-8.0: dotnet
default-jdk default-jre default-jdk-headless default-jre-headless: java javac jar
apache2 httpd: apache2 httpd=apache2 apachectl=apache2ctl apache2ctl
apache2-utils httpd-tools: ab htpasswd
docker docker.io docker-cli docker-ce-cli docker-ce moby: docker
containerd containerd.io: containerd ctr
docker-compose docker-compose-plugin docker-cli-compose: docker-compose
gnupg gnupg2 gpg dirmngr: gpg dirmngr apt-key
gnupg1: gpg1 gpg dirmngr apt-key
software-properties-common: add-apt-repository lsb_release
lsb-release: lsb_release
locales: locale-gen update-locale localedef
ca-certificates: update-ca-certificates
fontconfig: fc-cache fc-list
libcap libcap-utils libcap2-bin: capsh setcap getcap
bridge bridge-utils: brctl
conntrack conntrack-tools: conntrack
imagemagick graphicsmagick: convert identify gm
ffmpeg: ffmpeg ffprobe
bzip2: bzip2 bunzip2 bzcat
xz xz-utils: xz unxz xzcat
unzip zip p7zip-full: unzip zip 7z
openssh-client openssh-clients openssh-client-default openssh-keygen: ssh scp ssh-keygen ssh-keyscan
ssh openssh openssh-server: ssh scp ssh-keygen ssh-keyscan sshd
shadow shadow-utils: useradd userdel usermod groupadd groupdel groupmod
coreutils findutils util-linux diffutils gawk sed grep tar gzip file: file
cron: cron crontab
cronie dcron: crond=cron crontab
chromium chromium-browser firefox firefox-esr:
supervisor: supervisord supervisorctl
gettext gettext-base: envsubst
inotify-tools: inotifywait
binutils: ld objdump strip
fortune fortunes fortune-mod: fortune
sqlite sqlite3: sqlite3
memcached: memcached
haproxy: haproxy
acl: getfacl setfacl
awscli aws-cli: aws
azure-cli: az
mercurial: hg
subversion: svn
nftables: nft
smartmontools: smartctl
psmisc: killall fuser pstree
aria2: aria2c
ghostscript: gs
miniupnpc: upnpc
varnish: varnishd
mongodb mongodb-org: mongod mongo
`;

/** Those that are a program of their own name. */
const PLAIN = new Set(
  (
    'ansible at bats cmatrix consul cpio dialog ebtables ed emacs entr etcd ethtool expect ' +
    'fakeroot figlet fio fish gdb git-lfs gpg-agent groff gzip hping3 htop httping hugo iftop iotop iperf iperf3 ' +
    'iptables ipset ipvsadm jo keepalived kmod locate lsof ltrace lynx mc mtr mtr-tiny ncdu neofetch ngrep nmap ntp ' +
    'ntpdate openresty openvpn pandoc parallel parted patch patchelf picocom pigz postfix privoxy proftpd pv ' +
    'pwgen qemu-img qemu-system-x86_64 rabbitmq-server rclone rename rethinkdb rpm rsync rsyslog runit s3cmd ' +
    's6 screen setpriv sl socat sshfs sshpass squid stow strace stress stress-ng sudo swig tcpdump ' +
    'terraform time tmux tor tree tshark ufw unrar valgrind vault vsftpd w3m watchman whois ' +
    'wkhtmltopdf xauth xmlstarlet xsltproc yamllint zsh zstd'
  ).split(' '),
);

/** Programs of theirs are there without them, or are nobody's to type. */
const SILENT = new Set(
  (
    'apt-transport-https apt-utils aptitude bash-completion cifs-utils coreutils cracklib debconf dpkg-dev ' +
    'e2fsprogs equivs krb5-user ldap-utils nfs-common nfs-utils nfs-kernel-server openrc samba sysstat ' +
    'systemd sysvinit-utils texinfo tzdata uuid-runtime wireguard-tools xdg-utils xvfb zlib devscripts ' +
    'debhelper musl-utils busybox-extras build-dependencies build-deps build-runtime epel-release yum-utils ' +
    'dnf-plugins-core redhat-lsb-core initscripts glibc-langpack-en passwd init hostname which s6-overlay ' +
    'docker-buildx-plugin docker-cli-buildx python-setuptools python-dev apt-file man-db manpages netbase mime-support ' +
    'media-types dpkg gnupg-agent glibc-locale-source'
  ).split(' '),
);

/** Libraries and the like: nothing of them shows. */
const QUIET =
  /^(lib|fonts?-|ttf-|linux-|musl|ca-cert|apt-|perl-|ruby-|node-|php\d*[.\d]*-|php-|r-cran|texlive|x11|xserver|mesa|gstreamer|qt\d|zlib|icu|ncurses|freetype|imagemagick-|openblas|lapack|postgresql-|mysql-|mariadb-|gcompat|krb5-|openldap|unixodbc|freetds|uwsgi-|apache2?-|nginx-mod|language-pack|locales-|gir1|poppler-utils|tesseract)|-(dev|devel|headers|libs?|dbg|data|common|doc|docs|locales|keyring)$/;
/** With a version in their names. */
const VERSIONED: readonly (readonly [RegExp, string])[] = [
  [/^(openjdk|java)-?[\d.]+(-openjdk)?(-(jdk|jre|headless|devel|runtime))*$/, 'java javac jar'],
  [/^openjdk\d+(-(jdk|jre|jre-base|jre-headless))?$/, 'java javac jar'],
  [/^python3?\.\d+(-(venv|distutils|minimal))?$/, 'python3'],
  [/^php\d?[\d.]*$/, 'php'],
  [/^postgresql(-client)?-?\d+$/, 'psql pg_isready'],
  [/^(gcc|g\+\+|clang|llvm)-\d+$/, 'gcc=cc g++'],
  [/^dotnet\d?-/, 'dotnet'],
];

/** Without a version or an architecture. */
export const bareName = (name: string): string =>
  name.replace(/[=<>~@].*/, '').replace(/:\w+$/, '');

/** What comes along with a package, as far as that shows. */
const NEEDS: readonly (readonly [RegExp, string])[] = [
  [/^(python3-|py3-|py2?-pip$|python-pip$|python-is-python3$|supervisor$)/, 'python3'],
  [/^(ruby-(?!dev|full)|bundler$)/, 'ruby'],
  [/^(npm|yarn)$/, 'nodejs'],
  [/^(curl|wget|git)$/, 'ca-certificates'],
];

export const needsOf = (name: string): string[] =>
  NEEDS.flatMap(([names, needed]) => (names.test(bareName(name)) ? [needed] : []));

/** What a package brings, with what it needs; undefined for one that is not known. */
export function programsOf(name: string): readonly string[] | undefined {
  const own = ownProgramsOf(name);
  return own && [...own, ...needsOf(name).flatMap((needed) => ownProgramsOf(needed)!)];
}

export function ownProgramsOf(name: string): readonly string[] | undefined {
  const bare = bareName(name);
  for (const line of TABLE.trim().split('\n')) {
    const [names = '', programs = ''] = line.split(':');
    if (!names.split(' ').includes(bare)) continue;
    return programs.trim() === '' ? [bare] : programs.trim().split(' ');
  }
  const versioned = VERSIONED.find(([pattern]) => pattern.test(bare));
  if (versioned) return versioned[1].split(' ');
  if (PLAIN.has(bare)) return [bare];
  return SILENT.has(bare) || QUIET.test(bare) || modulesIn([bare]).length > 0 ? [] : undefined;
}

/** Packages of Python's index that a distribution has under names of its own. */
export function modulesIn(names: readonly string[]): string[] {
  return names.flatMap((name) => {
    const [, module] = /^(?:python3?|py3)-([a-z][\w-]*)/.exec(name) ?? [];
    return module === undefined ||
      /^(pip|dev|venv|minimal|full|setuptools|distutils|apt|debian|wheel|cachecontrol|virtualenv)$/.test(
        module,
      )
      ? []
      : [module];
  });
}

/** All programs of packages, as `file=program` or both in one word. */
export const packagedPrograms = (): string[] => [
  ...TABLE.trim()
    .split('\n')
    .flatMap((line) => {
      const [names = '', programs = ''] = line.split(':');
      return (programs.trim() === '' ? names.split(' ')[0]! : programs.trim()).split(' ');
    }),
  ...PLAIN,
];

/** Names of packages that people install. */
export const knownPackages = (): string[] => [
  ...TABLE.trim()
    .split('\n')
    .flatMap((line) => line.slice(0, line.indexOf(':')).split(' ')),
  ...PLAIN,
  ...SILENT,
];
export const isKnownPackage = (name: string): boolean => programsOf(name) !== undefined;
