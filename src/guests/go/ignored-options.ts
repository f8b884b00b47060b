/**
 * Options that a program sets and Drydock's packages ignore. They are found without a list: a field or parameter
 * whose name the package never reads can't have an effect.
 */
import { nameSet } from '../interpreter/heap.ts';
import type { Package } from './package.ts';
import type { Call, Expr, Stmt } from './tree.ts';
import { Named, Pointer, type Type } from './type.ts';

export type Ignored = readonly [subject: string, what: string];

/** Structs that configure something. Other structs hold data for the program itself to read. */
const SETTINGS =
  /(Options|Opts|Config|Server|Client|Transport|Dialer|Proxy|Engine|Echo|Router|Formatter|Logger)$/;
/** Fields, parameters and functions that only tune performance, or that ask for what happens anyway. */
const HARMLESS = nameSet(`
  _ MaxIdleConns TLSHandshakeTimeout ExpectContinueTimeout
  ForceAttemptHTTP2 DualStack ReadBufferSize WriteBufferSize PoolSize MinIdleConns
  MinConns MaxMultipartMemory AllowNativePasswords DisableColors FullTimestamp LogLatency
  LogRemoteIP LogHost LogMethod LogURI LogURIPath LogStatus LogError LogUserAgent LogRequestID
  Grow Buffer SetGCPercent GOMAXPROCS NotFound MaxBytesReader NewWrapResponseWriter Enabled Close`);
/** Defaults other than the zero value. */
const DEFAULTS: Readonly<Record<string, unknown>> = {
  Network: 'tcp',
  Protocol: 2n,
  MaxHeaderBytes: 1n << 20n,
  UnescapePathValues: true,
};

/** Visits the syntax tree, without what the checker has attached to it. */
function walk(node: unknown, visit: (x: Expr | Stmt) => void): void {
  if (typeof node !== 'object' || node === null) return;
  if (!Array.isArray(node) && node.constructor !== Object) return;
  if ('k' in node) visit(node as Expr);
  for (const [key, child] of Object.entries(node)) if (key !== 'found') walk(child, visit);
}

function reads(code: unknown, kind: 'name' | 'selector', name: string): boolean {
  const written = new Set<Expr>();
  let isRead = false;
  walk(code, (x) => {
    if (x.k === 'assign' && x.op === '=') for (const left of x.left) written.add(left);
    else if (x.k === kind && !written.has(x))
      isRead ||= (x.k === 'name' ? x : x.name).name === name;
  });
  return isRead;
}

const named = (type: Type | undefined): Named | undefined =>
  type instanceof Pointer ? named(type.of) : type instanceof Named ? type : undefined;
const treesOf = ({ files }: Package) => files.map(({ file }) => file.declarations);

function isDefault(name: string, { mode, value }: Expr): boolean {
  if (Object.hasOwn(DEFAULTS, name)) return value === DEFAULTS[name];
  return mode === 'nil' || value === false || value === 0n || value === '';
}

/** `packages` are the program's own, after type checking. */
export function ignoredOptions(packages: readonly Package[]): Ignored[] {
  const found = new Map<string, Ignored>();
  const add = ({ path }: Package, what: string) => found.set(path + what, [path, what]);
  const trees = packages.map(treesOf);
  const hasDeadline = ['WithTimeout', 'WithDeadline'].some((f) => reads(trees, 'selector', f));

  function field(type: Type | undefined, name: string, value: Expr): void {
    const owner = named(type);
    if (!owner?.package_?.isLibrary || !SETTINGS.test(owner.name)) return;
    if (HARMLESS.has(name) || isDefault(name, value)) return;
    if (!reads(treesOf(owner.package_), 'selector', name))
      add(owner.package_, `the option ${owner.name}.${name}`);
  }

  function call({ fn, args }: Call): void {
    const entity = fn.k === 'selector' ? (fn.found?.method ?? fn.name.entity) : undefined;
    if (!entity?.package_?.isLibrary || entity.decl?.k !== 'func' || !entity.decl.body) return;
    const { body, signature } = entity.decl;
    // A function that is refused as a whole has its own message.
    if (HARMLESS.has(entity.name) || /TLS|Multipart|FormFile|Uploaded/.test(entity.name)) return;
    for (const [i, { name: param }] of signature.params.entries()) {
      const name = param?.name ?? '_';
      const arg = args[i];
      if (!arg || HARMLESS.has(name) || isDefault(entity.name, arg)) continue;
      if (SETTINGS.test(named(arg.type)?.name ?? '') || reads(body, 'name', name)) continue;
      if (name !== 'ctx') add(entity.package_, `argument ${i + 1} of ${entity.name}()`);
      else if (hasDeadline && arg.k === 'name') add(entity.package_, "a context's deadline");
    }
  }

  walk(trees, (x) => {
    if (x.k === 'call') call(x);
    else if (x.k === 'composite') {
      for (const item of x.items)
        if (item.k === 'pair' && item.key.k === 'name') field(x.type, item.key.name, item.item);
    } else if (x.k === 'assign')
      for (const [i, left] of x.left.entries())
        if (left.k === 'selector') field(left.found?.owner, left.name.name, x.right[i] ?? left);
  });
  return [...found.values()];
}
