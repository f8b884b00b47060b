/** The settings of a Vite or Create React App project, from its flags, variables and configuration files. */
import { decodeUtf8, english } from '../../../lib/base/index.ts';
import { joinPath } from '../../../lib/go-compat/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { readIfThere } from '../../builders/stand-in.ts';
import { which } from '../../servers/which.ts';
import { NotSimulated } from '../fault.ts';
import { SOURCES } from '../library/index.ts';
import { findSource, readJson } from './resolve.ts';
import { BuildError, toCommonJs } from './transform.ts';

export type Env = ProcessStart['env'];
type Settings = Readonly<Record<string, unknown>>;
export type Project = ReturnType<typeof readProject> extends Sys<infer T> ? T : never;

/** Configuration is the user's code, so any value can have any type. */
export const settings = (value: unknown) => Object(value) as Settings;
const below = (folder: string, path = '') => joinPath(path.startsWith('/') ? '' : folder, path);
const text = (...values: unknown[]) => values.find((each) => typeof each === 'string');

const IMPLEMENTED =
  /^(root|base|publicDir|define|plugins|test|resolve\.alias|build\.(outDir|emptyOutDir)|(server|preview)\.(host|port|strictPort|proxy)|@vitejs\/plugin-react.*|vite-tsconfig-paths)$/;

/** Runs the configuration file in Node (library/_bundler_config.js). */
export function* evaluate(job: { file: string } & Settings, env: Env): Sys<unknown> {
  const { code } = toCommonJs(yield* sys.readText(job.file), job.file, new Map());
  const path = (yield* which('node', env['PATH'] ?? '')) ?? '/usr/local/bin/node';
  const argv = ['node', '-e', SOURCES['_bundler_config']!, JSON.stringify({ ...job, code })];
  const [from, to] = yield* sys.pipe();
  const pid = yield* sys.spawn({
    path,
    argv,
    env,
    fds: [to, 2].map((fd, i) => [i + 1, fd] as const),
  });
  yield* sys.close(to);
  const output = decodeUtf8(yield* sys.readAll(from));
  yield* sys.close(from);
  if ((yield* sys.waitpid(pid)).exitCode === 125) throw new NotSimulated(`loading ${job.file}`);
  try {
    return JSON.parse(output.trim().split('\n').at(-1)!) as unknown;
  } catch {
    throw new BuildError(`failed to load config from ${job.file}`);
  }
}

/** Variables of the environment take precedence over those in .env files. */
function* readEnv(folder: string, files: readonly string[], given: Env): Sys<Env> {
  const env = new Map(Object.entries(given));
  for (const file of files) {
    const lines = (yield* readIfThere(`${folder}/.env${file}`)) ?? '';
    for (const [, name = '', , quoted, bare] of lines.matchAll(
      /^\s*(?:export )?(\w+) *= *(?:(["'])(.*?)\2|([^#\n]*))/gm,
    ))
      if (!Object.hasOwn(given, name))
        env.set(
          name,
          (quoted ?? bare!.trim()).replace(
            /\$\{?(\w+)\}?/g,
            (_all, other: string) => env.get(other) ?? '',
          ),
        );
  }
  return Object.fromEntries(env);
}

function* readAliases(root: string, alias: unknown) {
  const aliases = Object.entries(settings(alias)).map(
    ([key, to]) =>
      [text(settings(to)['find']) ?? key, text(to, settings(to)['replacement']) ?? ''] as const,
  );
  let baseUrl = '';
  for (const file of ['jsconfig', 'tsconfig', 'tsconfig.app']) {
    const options = settings((yield* readJson(`${root}/${file}.json`))['compilerOptions']);
    if (text(options['baseUrl'])) baseUrl = joinPath(root, String(options['baseUrl']));
    for (const [key, to] of Object.entries(settings(options['paths'])))
      aliases.push([
        key.replace('/*', ''),
        joinPath(baseUrl || root, String(to).replace(/\*.*/, '')),
      ]);
  }
  return { aliases, baseUrl };
}

function* reportIgnored(tool: string, config: Settings): Sys<void> {
  const ignored = Object.entries(config)
    .flatMap(([key, value]) =>
      /^(server|preview|build|resolve)$/.test(key)
        ? Object.keys(settings(value)).map((each) => `${key}.${each}`)
        : key,
    )
    .concat([config['plugins']].flat(3).flatMap((each) => text(settings(each)['name']) ?? []))
    .filter((key) => !IMPLEMENTED.test(key));
  if (ignored.length > 0)
    yield* sys.notice(
      tool,
      english`These settings and plugins have no effect: ${ignored.join(', ')}.`,
    );
}

/** The expressions that the bundler replaces, each with its replacement. */
function definesOf(
  isVite: boolean,
  nodeEnv: string,
  variables: object,
  own: ReturnType<typeof settings>,
) {
  const prefix = isVite ? 'import.meta.env' : 'process.env';
  const defines = new Map([['import.meta', '{ url: document.baseURI }']]);
  defines.set('process.env', '{}').set('process.env.NODE_ENV', `"${nodeEnv}"`);
  defines.set('global', 'globalThis');
  defines.set(prefix, JSON.stringify(variables));
  for (const [name, value] of Object.entries(variables))
    defines.set(`${prefix}.${name}`, JSON.stringify(value));
  for (const [name, value] of Object.entries(own))
    defines.set(name, text(value) ?? JSON.stringify(value));
  return defines;
}

export function* readProject(
  tool: string,
  command: string,
  flags: ReadonlyMap<string, string>,
  given: Env,
) {
  const isVite = tool === 'vite';
  const cwd = yield* sys.getcwd();
  const nodeEnv = command === 'serve' ? 'development' : 'production';
  const mode = flags.get('--mode') ?? flags.get('-m') ?? nodeEnv;
  const middle = isVite ? ['.local', `.${mode}`] : [`.${mode}`, '.local'];
  const env = yield* readEnv(cwd, ['', ...middle, `.${mode}.local`], given);
  const named = flags.get('--config') ?? flags.get('-c');
  const file = yield* findSource(
    below(cwd, isVite ? (named ?? 'vite.config') : 'src/setupProxy.js'),
  );
  if (named && !file) throw new BuildError(`failed to load config from ${below(cwd, named)}`);
  const job = { file: file ?? '', command: command === 'build' ? command : 'serve', mode, env };
  const config = settings(file ? yield* evaluate(job, isVite ? given : env) : {});
  yield* reportIgnored(tool, config);

  const root = below(cwd, text(config['root']));
  const { homepage, proxy } = isVite ? settings({}) : yield* readJson('package.json');
  const url = isVite
    ? text(flags.get('--base'), config['base'])
    : (env['PUBLIC_URL'] ?? text(homepage)?.replace(/^\w+:\/\/[^/]*/, ''));
  const base = (url ?? '').replace(/\/?$/, '/');
  const variables: Record<string, string | boolean> = {
    ...Object.fromEntries(
      Object.entries(env).filter(([name]) => name.startsWith(isVite ? 'VITE_' : 'REACT_APP_')),
    ),
    ...(isVite
      ? {
          BASE_URL: base,
          MODE: mode,
          DEV: command === 'serve',
          PROD: command !== 'serve',
          SSR: false,
        }
      : { NODE_ENV: nodeEnv, PUBLIC_URL: base.slice(0, -1) }),
  };

  const { outDir, emptyOutDir } = settings(config['build']);
  const folder = isVite ? text(flags.get('--outDir'), outDir, 'dist') : env['BUILD_PATH'];
  const output = below(root, folder ?? 'build');
  const server = settings({
    ...(isVite
      ? { host: false, port: 5173 }
      : { host: env['HOST'] || true, port: env['PORT'] || 3000 }),
    ...settings(config['server']),
    ...(command === 'preview' && { port: 4173, ...settings(config['preview']) }),
  });
  return {
    tool,
    isVite,
    root,
    base,
    mode,
    variables,
    defines: definesOf(isVite, nodeEnv, variables, settings(config['define'])),
    job,
    output,
    server,
    ...(yield* readAliases(root, settings(config['resolve'])['alias'])),
    emptiesOutput: Boolean(emptyOutDir ?? output.startsWith(root.replace(/\/?$/, '/'))),
    publicDir:
      config['publicDir'] === false ? '' : below(root, text(config['publicDir'], 'public')),
    fallbackProxy: text(proxy),
  };
}
