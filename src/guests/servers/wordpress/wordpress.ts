/**
 * The wordpress image, as far as lessons about compositions go: its entry script, the installation, and a
 * first page that comes out of the database, so that a lost database or volume shows.
 *
 * Everything else of WordPress says that it is not simulated.
 */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { fileEnv } from '../file-env.ts';
import {
  PREFORK_HOOKS,
  catchSignals,
  httpDate,
  keepsAlive,
  logTime,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from '../http-server.ts';
import { nameRemark, writeRemark } from '../apache/logs.ts';
import { open, run, socketFor } from '../mysql/connection.ts';
import { which } from '../which.ts';
import { ALREADY, INSTALL, INSTALLED, NO_DATABASE, blogPage } from './pages.ts';

type Env = ProcessStart['env'];

export function* wordpress(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  if (args[0] !== 'apache2-foreground') {
    const path = yield* which(args[0] ?? '', start.env['PATH'] ?? '');
    if (path !== undefined) return yield* sys.exec(path, args, start.env);
    yield* sys.write(2, `/usr/local/bin/docker-entrypoint.sh: exec: ${args[0]}: not found\n`);
    return 127;
  }
  let state = start.resume as ServerState | undefined;
  if (!state) {
    yield* catchSignals(['TERM', 'INT', 'WINCH']);
    yield* prepare(start.env);
    const listener = yield* sys.listen('::', 80);
    const version = `${APACHE} PHP/${start.env['PHP_VERSION']}`;
    yield* notice(`AH00163: ${version} configured -- resuming normal operations`);
    yield* notice("AH00094: Command line: 'apache2 -D FOREGROUND'", 'core');
    state = { listener, connections: [], accepted: 0 };
  }
  const signal = yield* serve(state, start.env, answer, start.resume !== undefined, PREFORK_HOOKS);
  yield* notice(
    signal === 'WINCH'
      ? 'AH00492: caught SIGWINCH, shutting down gracefully'
      : 'AH00169: caught SIGTERM, shutting down',
  );
  return 0;
}

const APACHE = 'Apache/2.4.57 (Debian)';
const notice = (text: string, module = 'mpm_prefork') =>
  writeRemark(2, { module, text, thread: '' });

const FOLDER = '/var/www/html';

/** What the entry script does before Apache starts, and Apache's own complaint. */
function* prepare(env: Env): Sys<void> {
  if (!(yield* sys.exists(`${FOLDER}/wp-settings.php`))) {
    for (const name of ['index.php', 'wp-settings.php', 'wp-config-docker.php'])
      yield* sys.writeFile(`${FOLDER}/${name}`, '<?php\n// Not simulated.\n', 0o644);
    const said = `WordPress not found in ${FOLDER} - copying now...\nComplete! WordPress has been successfully copied to ${FOLDER}\n`;
    yield* sys.write(2, said);
  }
  const given = Object.keys(env).filter((name) => name.startsWith('WORDPRESS_'));
  if (given.length > 0 && !(yield* sys.exists(`${FOLDER}/wp-config.php`))) {
    yield* sys.writeFile(`${FOLDER}/wp-config.php`, '<?php\n// Not simulated.\n', 0o644);
    const why = `No 'wp-config.php' found in ${FOLDER}, but 'WORDPRESS_...' variables supplied`;
    yield* sys.write(2, `${why}; copying 'wp-config-docker.php' (${given.sort().join(' ')})\n`);
  }
  yield* sys.write(2, (yield* nameRemark('apache2')).repeat(2));
}

/** By the variables of the image, or the defaults of its wp-config.php. */
function* database(env: Env): Sys<number | string> {
  const values: string[] = [];
  for (const [name, otherwise] of SETTINGS) {
    const found = yield* fileEnv(env, `WORDPRESS_DB_${name}`, otherwise);
    if ('wrong' in found) return found.wrong;
    values.push(found.value);
  }
  const [where = '', user = '', password = '', name = ''] = values;
  const [host = '', port = '3306'] = where.split(':');
  return yield* open({ host, port: Number(port), socket: socketFor(host), user, password }, name);
}

const SETTINGS = [
  ['HOST', 'mysql'],
  ['USER', 'example username'],
  ['PASSWORD', 'example password'],
  ['NAME', 'wordpress'],
] as const;

interface Page {
  readonly status: string;
  readonly text: string;
  readonly more?: string;
}

function* answer(request: HttpRequest, env: Env): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const { status, text, more } = yield* pageFor(request, env);
  const body = encodeUtf8(text);
  const agent = request.headers['user-agent'] ?? '-';
  const line = `"${request.method} ${request.target} ${request.version}" ${status.slice(0, 3)}`;
  const from = `${request.peer.address} - - [${logTime(unixUs)}]`;
  yield* sys.write(1, `${from} ${line} ${body.length} "-" "${agent}"\n`);
  const close = !keepsAlive(request);
  const head = [
    `HTTP/1.1 ${status}`,
    `Date: ${httpDate(unixUs)}`,
    `Server: ${APACHE}`,
    `X-Powered-By: PHP/${env['PHP_VERSION']}`,
    ...(more === undefined ? [] : [more]),
    `Content-Length: ${body.length}`,
    'Content-Type: text/html; charset=UTF-8',
    ...(close ? ['Connection: close'] : []),
  ].join('\r\n');
  return { head, body, close };
}

function* pageFor(request: HttpRequest, env: Env): Sys<Page> {
  const fd = yield* database(env);
  if (typeof fd === 'string') return { status: '500 Internal Server Error', text: NO_DATABASE };
  const page = yield* pageFrom(fd, request, env['WORDPRESS_TABLE_PREFIX'] ?? 'wp_');
  yield* sys.close(fd);
  return page;
}

function* pageFrom(fd: number, request: HttpRequest, prefix: string): Sys<Page> {
  const path = request.target.replace(/\?.*/s, '');
  const select = `SELECT option_value FROM ${prefix}options WHERE option_name = 'blogname'`;
  const found = yield* run(fd, select);
  const name = found.kind === 'rows' ? found.rows[0]?.[0] : undefined;
  if (path === '/wp-admin/install.php') {
    if (typeof name === 'string') return { status: '200 OK', text: ALREADY };
    if (request.method !== 'POST') return { status: '200 OK', text: INSTALL };
    const isDone = yield* install(fd, decodeUtf8(request.body), prefix);
    return isDone
      ? { status: '200 OK', text: INSTALLED }
      : { status: '500 Internal Server Error', text: NO_DATABASE };
  }
  if (typeof name !== 'string') {
    const place = `http://${request.headers['host'] ?? 'localhost'}/wp-admin/install.php`;
    return { status: '302 Found', text: '', more: `Location: ${place}` };
  }
  if (path !== '/' && path !== '/index.php') {
    const message = `${path}: not simulated\n`;
    yield* sys.recordNotSimulated(message);
    return { status: '501 Not Implemented', text: message };
  }
  const posts = yield* run(
    fd,
    `SELECT post_title, post_content FROM ${prefix}posts ORDER BY ID DESC`,
  );
  const rows = posts.kind === 'rows' ? posts.rows : [];
  const shown = rows.map(([title, text]) => ({ title: title ?? '', text: text ?? '' }));
  return { status: '200 OK', text: blogPage(name, shown) };
}

function* install(fd: number, form: string, prefix: string): Sys<boolean> {
  const field = (name: string) => {
    const value = new RegExp(`(?:^|&)${name}=([^&]*)`).exec(form)?.[1] ?? '';
    return `'${unescaped(value).replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
  };
  const key = 'INT NOT NULL AUTO_INCREMENT PRIMARY KEY';
  const statements = [
    `CREATE TABLE ${prefix}options (option_id ${key}, option_name VARCHAR(191) NOT NULL, option_value TEXT NOT NULL)`,
    `CREATE TABLE ${prefix}users (ID ${key}, user_login VARCHAR(60) NOT NULL, user_email VARCHAR(100) NOT NULL)`,
    `CREATE TABLE ${prefix}posts (ID ${key}, post_title TEXT NOT NULL, post_content TEXT NOT NULL)`,
    `INSERT INTO ${prefix}users (user_login, user_email) VALUES (${field('user_name')}, ${field('admin_email')})`,
    `INSERT INTO ${prefix}posts (post_title, post_content) VALUES ('Hello world!', 'Welcome to WordPress. This is your first post. Edit or delete it, then start writing!')`,
    `INSERT INTO ${prefix}options (option_name, option_value) VALUES ('blogname', ${field('weblog_title')})`,
  ];
  for (const statement of statements) {
    const reply = yield* run(fd, statement);
    if (reply.kind !== 'error') continue;
    yield* sys.write(2, `WordPress database error ${reply.text} for query ${statement}\n`);
    return false;
  }
  return true;
}

function unescaped(value: string): string {
  try {
    return decodeURIComponent(value.replaceAll('+', ' '));
  } catch (error) {
    if (error instanceof URIError) return value;
    throw error;
  }
}
