/**
 * `/docker-entrypoint.sh` of the newer nginx images, and what they have in /docker-entrypoint.d: scripts
 * that are run before the server starts. Own ones may lie beside them.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { PACKAGED_SITE } from '../../../docker/hub/index.ts';
import { lastExec } from '../last-exec.ts';
import { reportIgnored, variablesMatching } from '../ignored-settings.ts';

const NAME = '/docker-entrypoint.sh';
const FOLDER = '/docker-entrypoint.d/';
const PART = '#!drydock nginx-entrypoint-part\n';

type Env = ProcessStart['env'];

export function* nginxEntrypoint(start: ProcessStart): Sys<number> {
  const { env } = start;
  // Run as a script, the interpreter line puts the script's path first.
  const args = start.argv.slice(1);
  const command = args[0] ?? '';
  if (command === 'nginx' || command === 'nginx-debug') {
    const code = yield* configure(env);
    if (code !== 0) return code;
  }
  return yield* lastExec({ script: NAME, line: 47, shell: 'sh' }, args, env);
}

function* say(env: Env, text: string): Sys<void> {
  if ((env['NGINX_ENTRYPOINT_QUIET_LOGS'] ?? '') === '') yield* sys.write(1, `${text}\n`);
}

function* configure(env: Env): Sys<number> {
  const ignored = /^NGINX_(ENTRYPOINT_(WORKER|LOCAL)_|ENVSUBST_(STREAM_|FILTER))/;
  yield* reportIgnored('nginx', variablesMatching(env, ignored));
  const files = yield* filesIn(FOLDER);
  if (files.length === 0) {
    yield* say(env, `${NAME}: No files found in ${FOLDER}, skipping configuration`);
    return 0;
  }
  yield* say(env, `${NAME}: ${FOLDER} is not empty, will attempt to perform configuration`);
  yield* say(env, `${NAME}: Looking for shell scripts in ${FOLDER}`);
  for (const file of files) {
    const path = FOLDER + file;
    const isSourced = file.endsWith('.envsh');
    if (!isSourced && !file.endsWith('.sh')) {
      yield* say(env, `${NAME}: Ignoring ${path}`);
      continue;
    }
    if (((yield* sys.stat(path)).mode & 0o111) === 0) {
      yield* say(env, `${NAME}: Ignoring ${path}, not executable`);
      continue;
    }
    yield* say(env, `${NAME}: ${isSourced ? 'Sourcing' : 'Launching'} ${path}`);
    if ((yield* sys.readText(path)) === PART) yield* runPart(path, env);
    else if (isSourced) {
      yield* sys.sayNotSimulated(`not simulated: ${NAME}: scripts that set variables (${path})\n`);
      return 125;
    } else {
      const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
      const child = yield* sys.spawn({ path, argv: [path], env, fds });
      const { exitCode = 1 } = yield* sys.waitpid(child);
      if (exitCode !== 0) return exitCode;
    }
  }
  yield* say(env, `${NAME}: Configuration complete; ready for start up`);
  return 0;
}

function* filesIn(folder: string): Sys<string[]> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  return entries instanceof SysError ? [] : entries.map((entry) => entry.name).sort();
}

/** One of the image's own scripts, also when it is run by hand. */
export function* nginxEntrypointPart({ argv, env }: ProcessStart): Sys<number> {
  yield* runPart(argv[0] ?? '', env);
  return 0;
}

function* runPart(path: string, env: Env): Sys<void> {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (name.startsWith('10-')) yield* listenOnIpv6(`${name}: info:`, env);
  if (name.startsWith('20-')) yield* fillTemplates(name, env);
}

const SITE = '/etc/nginx/conf.d/default.conf';

function* listenOnIpv6(prefix: string, env: Env): Sys<void> {
  const site = yield* sys.attempt(sys.readText(SITE));
  if (site instanceof SysError)
    return yield* say(env, `${prefix} ${SITE} is not a file or does not exist`);
  if (site.includes('listen  [::]:80;'))
    return yield* say(env, `${prefix} IPv6 listen already enabled`);
  if ((yield* sys.attempt(sys.writeFile(SITE, site))) instanceof SysError) {
    return yield* say(env, `${prefix} can not modify ${SITE} (read-only file system?)`);
  }
  yield* say(env, `${prefix} Getting the checksum of ${SITE}`);
  if (site !== PACKAGED_SITE)
    return yield* say(env, `${prefix} ${SITE} differs from the packaged version`);
  const both = 'listen       80;\n    listen  [::]:80;';
  yield* sys.writeFile(SITE, site.replace('listen       80;', both));
  yield* say(env, `${prefix} Enabled listen on IPv6 in ${SITE}`);
}

/** `default.conf.template` becomes default.conf, with the values of variables that are set. */
function* fillTemplates(name: string, env: Env): Sys<void> {
  const from = env['NGINX_ENVSUBST_TEMPLATE_DIR'] ?? '/etc/nginx/templates';
  const to = env['NGINX_ENVSUBST_OUTPUT_DIR'] ?? '/etc/nginx/conf.d';
  const suffix = env['NGINX_ENVSUBST_TEMPLATE_SUFFIX'] ?? '.template';
  for (const file of yield* filesIn(from)) {
    if (!file.endsWith(suffix)) continue;
    if ((yield* sys.attempt(sys.access(to, { write: true }))) instanceof SysError)
      return yield* say(env, `${name}: ERROR: ${from} exists, but ${to} is not writable`);
    const target = `${to}/${file.slice(0, -suffix.length)}`;
    yield* say(env, `${name}: Running envsubst on ${from}/${file} to ${target}`);
    const text = yield* sys.readText(`${from}/${file}`);
    const filled = text.replace(/\$(?:\{(\w+)\}|(\w+))/g, (all, braced?: string, plain?: string) =>
      Object.hasOwn(env, braced ?? plain!) ? env[braced ?? plain!]! : all,
    );
    yield* sys.writeFile(target, filled);
  }
}
