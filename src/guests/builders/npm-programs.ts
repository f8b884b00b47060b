/** Programs of npm packages: those that start others, bundlers, and servers of files. */
import { wordTable } from '../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { onDemand } from '../on-demand.ts';
import { which } from '../servers/which.ts';
import { nodemon } from './nodemon.ts';
import { buildPage, PAGE_TOOLS } from './pages.ts';
import { isRerun, rerun } from './rerun.ts';
import { err, errNotSimulated, optionsOf, refuse, runBuilt } from './stand-in.ts';

const FRONT_END = /^(vite|react-scripts|serve|http-server|live-server|local-web-server)$/;
const frontEnd = onDemand('javascript', 'front-end');

export function* npmProgram(start: ProcessStart): Sys<number> {
  const name = start.argv[0]!.replace(/.*\//, '').replace(/^\.npx-/, '');
  const args = start.argv.slice(1);
  if (isRerun(start.resume)) return yield* rerun(start.resume, start);
  if (/^(-v|-V|--version)$/.test(args[0] ?? '')) return yield* refuse(name, 'its version');
  const pages = Object.hasOwn(PAGE_TOOLS, name) ? PAGE_TOOLS[name] : undefined;
  if (pages) {
    const { values, words } = optionsOf(args, /^-[pHc]$|^--(port|host|hostname|mode|config)$/);
    const command = words[0] ?? 'build';
    if (!/^(start|serve|dev|preview|develop|s)$/.test(command)) {
      if (
        !/^(build|export|generate|b)$/.test(command) &&
        !/^(webpack|rollup|esbuild|parcel)$/.test(name)
      )
        return yield* refuse(name, `${name} ${command}`);
      return yield* buildPage(name, pages);
    }
    const port = values.get('--port') ?? values.get('-p') ?? start.env['PORT'] ?? pages.port;
    const standard = /^(ng|astro|gatsby|nuxt)$/.test(name) ? 'localhost' : '';
    const host = values.get('--host') ?? values.get('--hostname') ?? values.get('-H') ?? standard;
    const address = /^(localhost|127\.)/.test(host) ? `127.0.0.1:${port}` : String(port);
    return yield* runBuilt(start, { name: `${name} ${command}`, ports: [address] });
  }
  if (FRONT_END.test(name)) return yield* frontEnd(start);
  if (Object.hasOwn(STARTERS, name)) return yield* STARTERS[name]!(start);
  return yield* refuse(name, 'this program of an npm package');
}

/** Those that start others, TypeScript's compiler, and pkg. */
const STARTERS: Readonly<Record<string, (start: ProcessStart) => Sys<number>>> = wordTable({
  tsc: onDemand('javascript', 'tsc'),
  pkg: onDemand('javascript', 'pkg'),
  'pkg-fetch': onDemand('javascript', 'pkg-fetch'),
  'ts-node': typed,
  'ts-node-esm': typed,
  tsx: typed,
  'ts-node-dev': (start) => retyped(start, start.argv.slice(1)),
  tsnd: (start) => retyped(start, start.argv.slice(1)),
  'cross-env': withSettings,
  rimraf: (start) => runAs(['rm', '-rf', ...start.argv.slice(1)], start),
  mkdirp: (start) => runAs(['mkdir', '-p', ...start.argv.slice(1)], start),
  nodemon: (start) => nodemon('nodemon', start),
  supervisor: (start) => nodemon('supervisor', start),
});

/** What such a program does not do; undefined where it does what it should. */
export function limitOfNpmProgram(name: string): 'compiles nothing' | 'fails' | undefined {
  if (Object.hasOwn(PAGE_TOOLS, name)) return 'compiles nothing';
  return FRONT_END.test(name) || Object.hasOwn(STARTERS, name) ? undefined : 'fails';
}

const TYPED = ['node', '-r', 'ts-node/register'];
/** Flags of those that run TypeScript: what they ask for is so anyway. */
const TYPED_FLAGS = /^-(?:P|O|r)$|^--(?:project|compiler-options|tsconfig|require|ignore|watch)$/;

/** `ts-node FILE`, `tsx FILE`, `tsx watch FILE`. */
function* typed(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  if (args[0] === 'watch') return yield* retyped(start, args.slice(1));
  // The real ts-node checks types unless it is told not to; tsx never does.
  if (
    /ts-node(?:-esm)?$/.test(start.argv[0] ?? '') &&
    !args.some((arg) => /^(?:-T|--transpile-only|--swc)$/.test(arg))
  )
    yield* errNotSimulated('ts-node: not simulated: type checking. Only the syntax is checked');
  while (args[0]?.startsWith('-') === true) if (TYPED_FLAGS.test(args.shift()!)) args.shift();
  return yield* runAs([...TYPED, ...args], start);
}
function* retyped(start: ProcessStart, given: readonly string[]): Sys<number> {
  const args = [...given];
  while (args[0]?.startsWith('-') === true) if (TYPED_FLAGS.test(args.shift()!)) args.shift();
  const plan = {
    name: 'ts-node-dev',
    argv: [...TYPED, ...args],
    folders: ['.'],
    endings: ['ts', 'tsx', 'js', 'json'],
  };
  return yield* rerun({ ...plan, ignored: ['./node_modules'] }, start);
}

function* withSettings(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  const at = args.findIndex((arg) => !/^\w+=/.test(arg));
  const settings = args.slice(0, at < 0 ? args.length : at).map((arg) => arg.split(/=(.*)/s));
  const env = {
    ...start.env,
    ...Object.fromEntries(settings.map(([key, value]) => [key!, value ?? ''])),
  };
  return at < 0 ? 0 : yield* runAs(args.slice(at), { ...start, env });
}

function* runAs(argv: readonly string[], { env }: ProcessStart): Sys<number> {
  const path = yield* which(argv[0]!, env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin');
  if (path === undefined) {
    yield* err(`${argv[0]}: not found`);
    return 127;
  }
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  const pid = yield* sys.spawn({ path, argv, env, fds });
  for (;;) {
    const status = yield* sys.attempt(sys.waitpid(pid), 'EINTR');
    if (!(status instanceof SysError)) return status.exitCode ?? 1;
    for (const signal of yield* sys.sigpending()) yield* sys.kill(pid, signal);
  }
}
