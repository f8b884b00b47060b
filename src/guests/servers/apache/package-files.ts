/** What the packages of Apache httpd put onto a disk, in three distributions. The pages are our own. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';

/** Debian's `envvars`. */
export const ENVVARS: Readonly<Record<string, string>> = {
  APACHE_RUN_USER: 'www-data',
  APACHE_RUN_GROUP: 'www-data',
  APACHE_PID_FILE: '/var/run/apache2/apache2.pid',
  APACHE_RUN_DIR: '/var/run/apache2',
  APACHE_LOCK_DIR: '/var/lock/apache2',
  APACHE_LOG_DIR: '/var/log/apache2',
};

const MODULES =
  'access_compat alias auth_basic authn_core authn_file authz_core authz_host authz_user autoindex deflate dir env ' +
  'filter mime mpm_event negotiation reqtimeout setenvif status';
const MORE_MODULES =
  'rewrite headers expires proxy proxy_http proxy_balancer proxy_wstunnel lbmethod_byrequests slotmem_shm ssl ' +
  'socache_shmcb remoteip log_config unixd version';

const LOGS = `LogFormat "%h %l %u %t \\"%r\\" %>s %O \\"%{Referer}i\\" \\"%{User-Agent}i\\"" combined
LogFormat "%h %l %u %t \\"%r\\" %>s %O" common
`;
const closed = (root: string) => `<Directory />
    AllowOverride None
    Require all denied
</Directory>
<Directory ${root}>
    Options Indexes FollowSymLinks
    AllowOverride None
    Require all granted
</Directory>
`;

const DEBIAN_CONF = `DefaultRuntimeDir \${APACHE_RUN_DIR}
PidFile \${APACHE_PID_FILE}
Timeout 300
KeepAlive On
User \${APACHE_RUN_USER}
Group \${APACHE_RUN_GROUP}
HostnameLookups Off
ErrorLog \${APACHE_LOG_DIR}/error.log
LogLevel warn
IncludeOptional mods-enabled/*.load
IncludeOptional mods-enabled/*.conf
Include ports.conf
${closed('/var/www/')}AccessFileName .htaccess
${LOGS}IncludeOptional conf-enabled/*.conf
IncludeOptional sites-enabled/*.conf
`;
const DEBIAN_SITE = `<VirtualHost *:80>
    ServerAdmin webmaster@localhost
    DocumentRoot /var/www/html
    ErrorLog \${APACHE_LOG_DIR}/error.log
    CustomLog \${APACHE_LOG_DIR}/access.log combined
</VirtualHost>
`;
const load = (folder: string) => (name: string) =>
  `LoadModule ${name}_module ${folder}/mod_${name}.so\n`;

const oneFile = (root: string, pages: string, logs: string, user: string) => `ServerRoot "${root}"
Listen 80
${`${MODULES} log_config unixd version rewrite`.split(' ').map(load('modules')).join('')}User ${user}
Group ${user}
ServerAdmin root@localhost
DocumentRoot "${pages}"
${closed(`"${pages}"`)}<IfModule dir_module>
    DirectoryIndex index.html
</IfModule>
ErrorLog "${logs}/error${user === 'apache' && root === '/etc/httpd' ? '_log' : '.log'}"
${LOGS}CustomLog "${logs}/access${root === '/etc/httpd' ? '_log' : '.log'}" combined
IncludeOptional conf.d/*.conf
`;

const PAGE = (title: string) =>
  `<!DOCTYPE html>\n<html>\n<head><title>${title}</title></head>\n<body>\n<h1>It works!</h1>\n</body>\n</html>\n`;

/** The files of the package `apache2`, or `httpd`. */
export function* placeApache(manager: 'apk' | 'apt' | 'yum'): Sys<void> {
  const files: Record<string, string> = {};
  const folders: string[] = [];
  if (manager === 'apt') {
    const root = '/etc/apache2';
    files[`${root}/apache2.conf`] = DEBIAN_CONF;
    files[`${root}/ports.conf`] = 'Listen 80\n';
    files[`${root}/envvars`] = Object.entries(ENVVARS)
      .map(([name, value]) => `export ${name}=${value}\n`)
      .join('');
    files[`${root}/sites-available/000-default.conf`] = DEBIAN_SITE;
    for (const name of `${MODULES} ${MORE_MODULES}`.split(' '))
      files[`${root}/mods-available/${name}.load`] = load('/usr/lib/apache2/modules')(name);
    files['/var/www/html/index.html'] = PAGE('Apache2 Debian Default Page: It works');
    folders.push('/var/log/apache2', '/var/run/apache2', '/var/lock/apache2');
    for (const kind of ['mods', 'sites', 'conf']) folders.push(`${root}/${kind}-enabled`);
  } else if (manager === 'yum') {
    files['/etc/httpd/conf/httpd.conf'] = oneFile('/etc/httpd', '/var/www/html', 'logs', 'apache');
    folders.push('/var/www/html', '/etc/httpd/conf.d', '/var/log/httpd', '/run/httpd');
  } else {
    const pages = '/var/www/localhost/htdocs';
    files['/etc/apache2/httpd.conf'] = oneFile('/var/www', pages, '/var/log/apache2', 'apache');
    files[`${pages}/index.html`] = '<html><body><h1>It works!</h1></body></html>\n';
    folders.push('/etc/apache2/conf.d', '/var/log/apache2', '/run/apache2');
  }
  const modules = {
    apt: '/usr/lib/apache2/modules',
    yum: '/etc/httpd/modules',
    apk: '/var/www/modules',
  };
  for (const name of `${MODULES} ${MORE_MODULES}`.split(' '))
    files[`${modules[manager]}/mod_${name}.so`] = '';
  for (const folder of folders) yield* sys.makeDirectories(folder, 0o755);
  for (const [path, text] of Object.entries(files)) {
    yield* sys.makeDirectories(path.slice(0, path.lastIndexOf('/')), 0o755);
    yield* sys.writeFile(path, text, 0o644);
  }
  if (manager === 'apt')
    for (const name of ['enmod', 'dismod', 'ensite', 'dissite', 'enconf', 'disconf'])
      yield* sys.writeFile(`/usr/sbin/a2${name}`, `#!drydock a2${name}\n`, 0o755);
  const links: (readonly [string, string])[] = [];
  if (manager === 'yum') links.push(['/var/log/httpd', '/etc/httpd/logs']);
  if (manager === 'apt') {
    links.push([
      '../sites-available/000-default.conf',
      '/etc/apache2/sites-enabled/000-default.conf',
    ]);
    for (const name of `${MODULES} log_config unixd version`.split(' '))
      links.push([`../mods-available/${name}.load`, `/etc/apache2/mods-enabled/${name}.load`]);
  }
  for (const [target, path] of links) {
    const made = yield* sys.attempt(sys.symlink(target, path));
    if (made instanceof SysError && made.errno !== 'EEXIST') throw made;
  }
}
