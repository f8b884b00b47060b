/**
 * The configuration of the php images' Apache. It reads a few directives, and raises a notice for all others.
 * `servers/apache` has the fuller Apache of the httpd image.
 */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { reportIgnored } from '../servers/ignored-settings.ts';
import { writeRemark } from '../servers/apache/logs.ts';

const NOT_LOADED =
  'perhaps misspelled or defined by a module not included in the server configuration';
const ROOT = '/etc/apache2';

/** A file's directives, without comments. Those in an `<IfModule>` for a module that is off are left out. */
function* directivesOf(path: string, rewrites: boolean): Sys<string[]> {
  const text = yield* sys.attempt(sys.readText(path));
  if (text instanceof SysError) return [];
  const off = rewrites ? '!' : '';
  return text
    .replace(
      new RegExp(`<IfModule\\s+${off}(mod_rewrite\\.c|rewrite_module)>.*?</IfModule>`, 'gis'),
      '',
    )
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((line) => !/^(#|$|<\/|<IfModule !?(mod_rewrite|rewrite_module))/i.test(line));
}

const hasRewriting = () => sys.exists(`${ROOT}/mods-enabled/rewrite.load`, false);
const namesOf = (lines: readonly string[]) =>
  lines.map((line) => line.replace(/^<?(\w+).*/s, '$1'));

/** The rules that send every request for a missing file to one script. */
const FRONT_RULES =
  /^(RewriteEngine on|RewriteBase \/|RewriteCond %\{REQUEST_FILENAME\} !-[fdl]|RewriteRule (\^?\(?\.?[*+]?\)?\$?) \/?[\w./-]+\.php( \[(L|QSA|NC|,)+\])?)$/i;
const DENIAL = /^(Require all denied|Deny from all)$/i;
const GRANT = /^(Require all granted|Allow from all)$/i;

/** Reads the `.htaccess` files on the way to a path. Returns the status of a request that they refuse. */
export function* checkOverrides(root: string, path: string): Sys<403 | 500 | undefined> {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  const rewrites = yield* hasRewriting();
  let isDenied = false;
  for (let count = 0; count <= parts.length && parts[count - 1] !== '..'; count++) {
    const file = [root, ...parts.slice(0, count), '.htaccess'].join('/');
    const lines = yield* directivesOf(file, rewrites);
    // With a section, such as <Files>, a directive may apply to only some requests.
    const plain = lines.some((line) => line.startsWith('<')) ? [] : lines;
    const [unknown] = rewrites ? [] : namesOf(plain.filter((line) => /^Rewrite/i.test(line)));
    if (unknown) {
      yield* writeRemark(2, {
        module: 'core',
        level: 'alert',
        text: `${file}: Invalid command '${unknown}', ${NOT_LOADED}`,
      });
      return 500;
    }
    const access = plain.filter((line) => /^(Require|Allow|Deny) /i.test(line));
    if (access.length > 0) isDenied = access.every((line) => DENIAL.test(line));
    const isUsed = (line: string) =>
      (count === 0 && FRONT_RULES.test(line)) ||
      (access.length === 1 && (DENIAL.test(line) || GRANT.test(line) || /^Order /i.test(line)));
    yield* reportIgnored(file, namesOf(lines.filter((line) => !isUsed(line))));
  }
  return isDenied || parts.at(-1)?.startsWith('.ht') ? 403 : undefined;
}

/** Directives that are read, or that say what the image does anyway. */
const USED =
  /^(DocumentRoot|Listen|ServerName|ServerAdmin|Max(RequestWorkers|Clients|KeepAliveRequests)|KeepAlive(Timeout)?|<VirtualHost|<Directory|(Error|Custom)Log \$\{APACHE_LOG_DIR\}\S+|IncludeOptional sites-enabled\S+|AllowOverride All|Require all granted)( |$)/i;

/** Raises a notice for the directives, modules, sites and configuration files that have no effect. */
export function* reportUnread(): Sys<void> {
  const names: string[] = [];
  for (const kind of ['mods', 'sites', 'conf']) {
    const entries = yield* sys.attempt(sys.readdir(`${ROOT}/${kind}-enabled`));
    if (!(entries instanceof SysError)) names.push(...entries.map(({ name }) => name));
  }
  for (const file of ['apache2.conf', 'ports.conf', 'sites-available/000-default.conf']) {
    const lines = yield* directivesOf(`${ROOT}/${file}`, yield* hasRewriting());
    names.push(...namesOf(lines.filter((line) => !USED.test(line))));
  }
  const isRead = (name: string) =>
    /^(rewrite\.load|000-default\.conf|mpm_prefork\.conf)$/.test(name);
  yield* reportIgnored(
    'apache2',
    names.filter((name) => !isRead(name)),
  );
}
