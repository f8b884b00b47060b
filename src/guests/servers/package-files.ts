/**
 * What a package puts onto the disk besides its programs, and where its programs lie: the files and folders that
 * Dockerfiles write to, copy from and change with sed.
 *
 * Knowingly different: settings are cut down to the lines that people change; the texts are our own.
 */
import { wordTable } from '../../lib/base/index.ts';
import { initScript, zoneFiles } from '../../docker/content/index.ts';
import { welcomePage } from '../../docker/hub/index.ts';
import { LOADERS } from '../../linux/kernel/index.ts';

export type Manager = 'apk' | 'apt' | 'yum';

/**
 * Texts by their paths. A path that ends in `/` is a folder; `-> TARGET` is a link; `#!` makes a file executable.
 */
export type Files = Readonly<Record<string, string>>;

const SBIN =
  /^(nginx|sshd|cron|crond|apache2|apache2ctl|apachectl|httpd|haproxy|iptables|ipvsadm|conntrack|ipset|nft|ethtool|brctl|setcap|getcap|capsh|locale-gen|update-locale|update-ca-certificates|useradd|userdel|usermod|groupadd|groupdel|groupmod|squid|varnishd|vsftpd)$/;
/** Alpine has /bin and /sbin as folders of their own. */
const ALPINE_ROOT: Readonly<Record<string, string>> = wordTable({
  bash: '/bin',
  zsh: '/bin',
  tini: '/sbin',
  'su-exec': '/sbin',
  ip: '/sbin',
  ss: '/sbin',
  iptables: '/sbin',
});
/** Debian has them in a folder of their own, where root does not look. */
const GAMES = /^(cowsay|cowthink|fortune|sl|cmatrix)$/;

export function pathOfProgram(file: string, manager: Manager): string {
  if (manager === 'apk' && ALPINE_ROOT[file] !== undefined) return `${ALPINE_ROOT[file]}/${file}`;
  if (manager === 'apt' && GAMES.test(file)) return `/usr/games/${file}`;
  const isAdministrative = SBIN.test(file) || (manager === 'apt' && file === 'gosu');
  return `/usr/${isAdministrative ? 'sbin' : 'bin'}/${file}`;
}

const noService = (name: string, image: string): Files => ({
  [`/etc/init.d/${name}`]: `#!/bin/sh\necho "not simulated: database servers installed from packages; ${image}" >&2\nexit 125\n`,
});

const nginxConf = (user: string, includes: readonly string[], site = '') => `user ${user};
worker_processes auto;
pid /run/nginx.pid;

events {
    worker_connections 768;
}

http {
    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    access_log /var/log/nginx/access.log;
    error_log /var/log/nginx/error.log;
${includes.map((path) => `    include /etc/nginx/${path};\n`).join('')}${site}}
`;
const DEBIAN_SITE = `server {
    listen 80 default_server;
    root /var/www/html;
    index index.html index.htm index.nginx-debian.html;
    server_name _;
    location / {
        try_files $uri $uri/ =404;
    }
}
`;
const RED_HAT_SITE =
  '    server {\n        listen 80;\n        server_name _;\n        root /usr/share/nginx/html;\n    }\n';
const MIME_TYPES = `types {
    text/html html htm;
    text/css css;
    text/plain txt;
    application/javascript js;
    application/json json;
    image/png png;
    image/jpeg jpeg jpg;
    image/svg+xml svg;
}
`;

function nginx(manager: Manager): Files {
  const all = {
    '/etc/nginx/mime.types': MIME_TYPES,
    '/etc/nginx/conf.d/': '',
    '/var/log/nginx/': '',
    '/var/lib/nginx/': '',
  };
  if (manager === 'apk')
    return {
      ...all,
      '/etc/nginx/nginx.conf': nginxConf('nginx', ['conf.d/*.conf', 'http.d/*.conf']),
      '/etc/nginx/http.d/default.conf':
        'server {\n    listen 80 default_server;\n    return 404;\n}\n',
      '/run/nginx/': '',
    };
  if (manager === 'yum')
    return {
      ...all,
      '/etc/nginx/nginx.conf': nginxConf('nginx', ['conf.d/*.conf'], RED_HAT_SITE),
      '/usr/share/nginx/html/index.html': welcomePage(false),
    };
  return {
    ...all,
    '/etc/nginx/nginx.conf': nginxConf('www-data', ['conf.d/*.conf', 'sites-enabled/*']),
    '/etc/nginx/sites-available/default': DEBIAN_SITE,
    '/etc/nginx/sites-enabled/default': '-> /etc/nginx/sites-available/default',
    '/etc/nginx/proxy_params':
      'proxy_set_header Host $http_host;\nproxy_set_header X-Real-IP $remote_addr;\n' +
      'proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;\nproxy_set_header X-Forwarded-Proto $scheme;\n',
    '/var/www/html/index.nginx-debian.html': welcomePage(false),
    '/etc/init.d/nginx': initScript('nginx', '/usr/sbin/nginx', '/usr/sbin/nginx -s reload'),
  };
}

const supervisorConf = (log: string, include: string) =>
  `[supervisord]\nlogfile=${log}\n\n[include]\nfiles = ${include}\n`;

function supervisor(manager: Manager): Files {
  if (manager === 'apt')
    return {
      '/etc/supervisor/supervisord.conf': supervisorConf(
        '/var/log/supervisor/supervisord.log',
        '/etc/supervisor/conf.d/*.conf',
      ),
      '/etc/supervisor/conf.d/': '',
      '/var/log/supervisor/': '',
    };
  const folder = manager === 'apk' ? '/etc/supervisor.d' : '/etc/supervisord.d';
  return { '/etc/supervisord.conf': supervisorConf('/var/log/supervisord.log', `${folder}/*.ini`) };
}

const SSHD_CONFIG = `#Port 22
#PermitRootLogin prohibit-password
#PubkeyAuthentication yes
#PasswordAuthentication yes
UsePAM yes
`;
const LOCALES = 'de_DE en_GB en_US es_ES fr_FR it_IT ja_JP ko_KR pl_PL pt_BR ru_RU zh_CN zh_TW';

const onDebian = (manager: Manager, files: Files): Files => (manager === 'apt' ? files : {});

/** By the names of packages. */
const FILES: readonly (readonly [names: RegExp, files: (manager: Manager) => Files])[] = [
  [/^nginx(-light|-core|-full|-extras)?$/, nginx],
  [/^supervisor$/, supervisor],
  [/^(gcompat|libc6-compat)$/, () => ({ [LOADERS.glibc]: '' })],
  [/^musl(-dev|-tools)?$/, () => ({ [LOADERS.musl]: '' })],
  // Header directories, which builders/native-dependencies.ts looks for.
  [/^(libpq|postgresql.*)-dev/, () => ({ '/usr/include/postgresql/': '' })],
  [/(mysql|mariadb).*-dev/, () => ({ '/usr/include/mariadb/': '' })],
  [/^libzip-dev/, () => ({ '/usr/include/zip.h': '' })],
  [/(png|freetype|gd|magick).*-dev/, () => ({ '/usr/include/libpng/': '' })],
  [/(icu|xml2|xslt|magick|postgresql).*-dev/, () => ({ '/usr/include/unicode/': '' })],
  [/onig.*-dev/, () => ({ '/usr/include/oniguruma.h': '' })],
  [/^tzdata$/, () => Object.fromEntries(zoneFiles())],
  [
    /^apache2$/,
    (manager) =>
      onDebian(manager, {
        '/etc/init.d/apache2': initScript('apache2', '/usr/sbin/apache2ctl start'),
      }),
  ],
  [
    /^sudo$/,
    (manager) => ({
      '/etc/sudoers': `root\tALL=(ALL:ALL) ALL\n${
        { apt: '%sudo', yum: '%wheel', apk: '# %wheel' }[manager]
      }\tALL=(ALL:ALL) ALL\n@includedir /etc/sudoers.d\n`,
      '/etc/sudoers.d/': '',
    }),
  ],
  [
    /^(cron|cronie)$/,
    (manager) => ({
      '/etc/crontab': 'SHELL=/bin/sh\n',
      '/etc/cron.d/': '',
      '/etc/cron.daily/': '',
      '/etc/cron.hourly/': '',
      ...onDebian(manager, {
        '/var/spool/cron/crontabs/': '',
        '/etc/init.d/cron': initScript('cron', '/usr/sbin/cron'),
      }),
    }),
  ],
  [
    /^(ssh|openssh(-server)?)$/,
    (manager) => ({
      '/etc/ssh/sshd_config': SSHD_CONFIG,
      ...onDebian(manager, {
        '/etc/pam.d/sshd': 'session    required     pam_loginuid.so\n',
        '/etc/init.d/ssh': initScript('sshd', '{ mkdir -p /run/sshd && /usr/sbin/sshd; }'),
        // Debian's package makes the server's keys, Alpine's does not.
        '/etc/ssh/ssh_host_ecdsa_key': 'stands for a key: nothing is encrypted here\n',
      }),
    }),
  ],
  [
    /^(ssh|openssh.*)$/,
    () => ({ '/etc/ssh/ssh_config': 'Host *\n#   StrictHostKeyChecking ask\n' }),
  ],
  [
    /^ca-certificates$/,
    () => ({ '/etc/ssl/certs/ca-certificates.crt': '', '/usr/local/share/ca-certificates/': '' }),
  ],
  [
    /^locales$/,
    () => ({
      '/etc/locale.gen': LOCALES.replace(/(\S+) ?/g, '# $1.UTF-8 UTF-8\n'),
      '/etc/default/locale': '',
    }),
  ],
  [
    /^redis(-server)?$/,
    (manager) => ({
      [manager === 'apt' ? '/etc/redis/redis.conf' : '/etc/redis.conf']:
        `bind 127.0.0.1 -::1\nprotected-mode yes\nport 6379\ndaemonize ${manager === 'apt' ? 'yes' : 'no'}\ndir /var/lib/redis\n`,
      '/var/lib/redis/': '',
      ...onDebian(manager, {
        '/etc/init.d/redis-server': initScript(
          'redis-server',
          'redis-server /etc/redis/redis.conf',
        ),
      }),
    }),
  ],
  [
    /^postgresql(-\d+)?$/,
    (manager) => onDebian(manager, noService('postgresql', 'use the postgres image instead')),
  ],
  [
    /^((default-)?mysql|mariadb)-server$/,
    (manager) =>
      onDebian(manager, {
        ...noService('mysql', 'use the mysql image instead'),
        ...noService('mariadb', 'use the mariadb image instead'),
      }),
  ],
];

export function filesOfPackage(name: string, manager: Manager): Files {
  return Object.fromEntries(
    FILES.flatMap(([names, files]) => (names.test(name) ? Object.entries(files(manager)) : [])),
  );
}
