/** `go get` and `go mod tidy`: which modules `go.mod` asks for (`cmd/go/internal/modget`, `modload`). */
import { encodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import { sha256Hex } from '../../../docker/content/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { err, errNotSimulated } from '../../builders/stand-in.ts';
import { isOfModule } from '../library-texts.ts';
import {
  importsOf,
  isRequired,
  join,
  moduleOf,
  readFolder,
  readIfThere,
  type Module,
} from './project.ts';
import { noModule } from './release.ts';

/** The modules that have packages here, in the versions that these are like. */
export const VERSIONS: ReadonlyMap<string, string> = new Map([
  ['github.com/gin-contrib/cors', 'v1.7.5'],
  ['github.com/gin-gonic/gin', 'v1.10.1'],
  ['github.com/go-chi/chi/v5', 'v5.2.1'],
  ['github.com/go-redis/redis/v8', 'v8.11.5'],
  ['github.com/go-sql-driver/mysql', 'v1.9.2'],
  ['github.com/google/uuid', 'v1.6.0'],
  ['github.com/gorilla/handlers', 'v1.5.2'],
  ['github.com/gorilla/mux', 'v1.8.1'],
  ['github.com/jackc/pgx/v5', 'v5.7.4'],
  ['github.com/joho/godotenv', 'v1.5.1'],
  ['github.com/labstack/echo/v4', 'v4.13.3'],
  ['github.com/labstack/gommon', 'v0.4.2'],
  ['github.com/lib/pq', 'v1.10.9'],
  ['github.com/pkg/errors', 'v0.9.1'],
  ['github.com/prometheus/client_golang', 'v1.22.0'],
  ['github.com/redis/go-redis/v9', 'v9.7.3'],
  ['github.com/rs/cors', 'v1.11.1'],
  ['github.com/sirupsen/logrus', 'v1.9.3'],
  ['github.com/stretchr/testify', 'v1.10.0'],
]);
/** Of the others nothing is known but the name. */
const UNKNOWN = 'v0.0.0';

/** The module that a package is likely to be of. */
function moduleNameOf(path: string): string {
  const known = [...VERSIONS.keys()].find((each) => path === each || path.startsWith(`${each}/`));
  if (known !== undefined) return known;
  const [host = '', ...parts] = path.split('/');
  const count = /^(?:github\.com|gitlab\.com|bitbucket\.org|golang\.org)$/.test(host) ? 2 : 1;
  const isMajor = /^v\d+$/.test(parts[count] ?? '');
  return [host, ...parts.slice(0, isMajor ? count + 1 : count)].join('/');
}

interface Wanted {
  readonly name: string;
  readonly version: string;
}

/** Writes them into `go.mod`, the ones that were there too, and says so. */
function* require(module: Module, wanted: readonly Wanted[]): Sys<void> {
  const path = join(module.root, 'go.mod');
  const text = (yield* readIfThere(path)) ?? '';
  const line = /^(?:require)?\s*([^\s()/][^\s()]*)\s+(v\S+)(.*)$/;
  const all = new Map<string, string>();
  let isWithin = false;
  const rest = text.split('\n').filter((each) => {
    if (/^require\s*\(/.test(each)) return !(isWithin = true);
    if (isWithin && each.startsWith(')')) return (isWithin = false);
    const [, name, version, more] =
      isWithin || each.startsWith('require ') ? (line.exec(each) ?? []) : [];
    if (name !== undefined) all.set(name, `${version}${more}`);
    return name === undefined && !isWithin;
  });
  for (const { name, version } of wanted) {
    const before = all.get(name)?.split(' ')[0];
    if (before === version) continue;
    if (!VERSIONS.has(name))
      yield* errNotSimulated(`go: not simulated: the module ${name} is a placeholder`);
    yield* err(
      `go: ${before ? 'upgraded' : 'added'} ${name} ${before ? `${before} => ` : ''}${version}`,
    );
    all.set(name, version);
  }
  const lines = [...all]
    .sort(([a], [b]) => compareText(a, b))
    .map(([name, more]) => `\t${name} ${more}`);
  const head = rest.join('\n').trimEnd();
  const block =
    lines.length === 0
      ? ''
      : lines.length === 1
        ? `\nrequire ${lines[0]!.trim()}\n`
        : `\nrequire (\n${lines.join('\n')}\n)\n`;
  yield* sys.writeFile(path, `${head}\n${block}`);
  yield* sums(module, [...all]);
}

/** `go.sum` has a line for each; those that a project brings stay. */
function* sums(
  module: Module,
  all: readonly (readonly [name: string, version: string])[],
): Sys<void> {
  const path = join(module.root, 'go.sum');
  const lines = new Set(
    ((yield* readIfThere(path)) ?? '').split('\n').filter((each) => each !== ''),
  );
  for (const [name, more] of all) {
    const key = `${name} ${more.split(' ')[0]}`;
    if ([...lines].some((each) => each.startsWith(`${key} `))) continue;
    const bytes = sha256Hex(encodeUtf8(key))
      .match(/../g)!
      .map((hex) => parseInt(hex, 16));
    lines.add(`${key} h1:${toBase64(Uint8Array.from(bytes))}`);
  }
  if (lines.size > 0) yield* sys.writeFile(path, `${[...lines].sort().join('\n')}\n`);
}

/** `go get PATH@VERSION`: without a version the newest that is known. */
export function* get(args: readonly string[]): Sys<number> {
  const module = yield* moduleOf('.');
  if (module === undefined) return yield* noModule();
  const wanted: Wanted[] = [];
  for (const arg of args.filter(
    (each) => !each.startsWith('-') && !/^\.{1,2}(?:\/|$)/.test(each),
  )) {
    const [path = '', asked = 'latest'] = arg.split('@');
    if (!isOfModule(path)) {
      yield* err(`go: malformed module path "${path}": missing dot in first path element`);
      return 1;
    }
    const name = moduleNameOf(path);
    wanted.push({ name, version: /^v\d/.test(asked) ? asked : (VERSIONS.get(name) ?? UNKNOWN) });
  }
  if (wanted.length === 0) return yield* tidy(module);
  yield* require(module, wanted);
  return 0;
}

/** `go mod tidy`: what the module's own packages import. */
export function* tidy(module: Module): Sys<number> {
  const wanted = new Map<string, Wanted>();
  const pending = [module.root];
  for (let folder = pending.pop(); folder !== undefined; folder = pending.pop()) {
    const found = yield* readFolder(folder);
    for (const { text } of [...(found?.files ?? []), ...(found?.tests ?? [])])
      for (const { path } of importsOf(text)) {
        const isOwn = path === module.path || path.startsWith(`${module.path}/`);
        if (isOwn || !isOfModule(path) || isRequired(path, module)) continue;
        const name = moduleNameOf(path);
        if (!wanted.has(name)) yield* err(`go: finding module for package ${path}`);
        wanted.set(name, { name, version: VERSIONS.get(name) ?? UNKNOWN });
      }
    const entries = yield* sys.attempt(sys.readdir(folder));
    if (entries instanceof SysError) continue;
    for (const { name, type } of entries)
      if (type === 'dir' && !/^[._]|^(?:vendor|testdata|node_modules)$/.test(name))
        pending.push(join(folder, name));
  }
  if (wanted.size > 0) yield* require(module, [...wanted.values()]);
  return 0;
}
