/** `go mod`, `go env` and `go get`. */
import { errnoText, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { err, out, refuse, writeText } from '../../builders/stand-in.ts';
import { unwritable } from '../../interpreter/cache-folder.ts';
import { moduleOf, readIfThere } from './project.ts';
import { isTooNew, noModule, releaseOf } from './release.ts';
import { tidy } from './requirements.ts';
import { isCgoEnabled, settingsFile } from './linkage.ts';

const cacheFolder = (env: ProcessStart['env']) =>
  env['GOCACHE'] ||
  `${env['XDG_CACHE_HOME'] || `${(env['HOME'] ?? '/root').replace(/\/$/, '')}/.cache`}/go-build`;

/** The error for a build cache that can't be written. */
export function* cacheFlaw(env: ProcessStart['env']): Sys<string | undefined> {
  const folder = cacheFolder(env);
  const failed = yield* unwritable(folder);
  if (!failed) return undefined;
  const why = errnoText(failed.errno).toLowerCase();
  return `failed to initialize build cache at ${folder}: mkdir ${failed.path}: ${why}`;
}

export function* environment({ env }: ProcessStart, names: readonly string[]): Sys<number> {
  const gopath = env['GOPATH'] ?? `${env['HOME'] ?? '/root'}/go`;
  const known: Readonly<Record<string, string>> = {
    CGO_ENABLED: (yield* isCgoEnabled(env)) ? '1' : '0',
    GOARCH: 'amd64',
    GOOS: 'linux',
    GOPATH: gopath,
    GOROOT: '/usr/local/go',
    GOMODCACHE: `${gopath}/pkg/mod`,
    GOCACHE: cacheFolder(env),
    GOPROXY: 'off',
    GOVERSION: `go${releaseOf(env)}`,
  };
  const wanted = names.filter((name) => !name.startsWith('-') && !name.includes('='));
  const cgo = names.find((name) => name.startsWith('CGO_ENABLED='));
  if (cgo !== undefined && names.includes('-w')) yield* writeText(settingsFile(env), `${cgo}\n`);
  if (names.includes('-w')) return 0;
  if (wanted.length > 0) for (const name of wanted) yield* out(env[name] ?? known[name] ?? '');
  else
    for (const [name, value] of Object.entries(known))
      yield* out(`${name}='${env[name] ?? value}'`);
  return 0;
}

export function* modules(
  [what = '', ...args]: readonly string[],
  env: ProcessStart['env'],
): Sys<number> {
  if (what === 'init') {
    const folder = (yield* sys.getcwd()).replace(/.*\//, '');
    const path = args.find((arg) => !arg.startsWith('-')) ?? folder;
    if ((yield* readIfThere('go.mod')) !== undefined) {
      yield* err(`go: ${yield* sys.getcwd()}/go.mod already exists`);
      return 1;
    }
    // Since 1.21 with the last number too.
    const parts = releaseOf(env).split('.');
    const series = parts.slice(0, Number(parts[1]) >= 21 ? 3 : 2).join('.');
    yield* writeText('go.mod', `module ${path}\n\ngo ${series}\n`);
    yield* err(`go: creating new go.mod: module ${path}`);
    return 0;
  }
  const module = yield* moduleOf('.');
  if (what === 'download' && module === undefined) {
    yield* err("go: no modules specified (see 'go help mod download')");
    return 1;
  }
  if (module === undefined) return yield* noModule();
  if (yield* isTooNew(module, env)) return 1;
  if (what === 'tidy') return yield* tidy(module);
  if (what === 'vendor') yield* sys.makeDirectories(`${module.root}/vendor`);
  return /^(download|vendor|verify|edit|graph|why)$/.test(what)
    ? 0
    : yield* refuse('go', `go mod ${what}`);
}
