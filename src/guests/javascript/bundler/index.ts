/** The commands `vite` and `react-scripts`, and static file servers such as `serve`. */
import { english } from '../../../lib/base/index.ts';
import { baseOf, dirOf } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import {
  copyFolder,
  err,
  errNotSimulated,
  optionsOf,
  out,
  refuse,
} from '../../builders/stand-in.ts';
import { NotSimulated } from '../fault.ts';
import { readProject, type Env, type Project } from './project.ts';
import { compile, listen } from './server.ts';
import { BuildError } from './transform.ts';

export function* frontEnd({ argv, env }: ProcessStart): Sys<number> {
  const tool = baseOf(argv[0]!).replace('.npx-', '');
  // The value of --host is optional.
  const args = argv.map((arg, i) =>
    arg === '--host' && (argv[i + 1] ?? '-').startsWith('-') ? '--host=0.0.0.0' : arg,
  );
  const options = optionsOf(
    args.slice(1),
    /^-[lpacm]$|^--(listen|port|host|mode|config|base|outDir)$/,
  );
  const ignored = options.flags.filter(
    (flag) => !/^-[sn]$|^--(single|strictPort|no-clipboard)$/.test(flag),
  );
  if (ignored.length > 0)
    yield* sys.notice(tool, english`These flags have no effect: ${ignored.join(', ')}.`);
  try {
    const run = /^(vite|react-scripts)$/.test(tool) ? bundler : fileServer;
    const code = yield* sys.attempt(run(tool, options, env));
    if (code instanceof SysError) throw new BuildError(code.message);
    return code;
  } catch (error) {
    if (error instanceof NotSimulated) return yield* refuse(tool, error.message);
    if (!(error instanceof BuildError)) throw error;
    yield* err(error.message);
    return 1;
  }
}

type Options = ReturnType<typeof optionsOf>;

function* fileServer(tool: string, { values, words, flags }: Options, env: Env): Sys<number> {
  const given = ['-l', '-p', '--listen', '--port'].map((flag) => values.get(flag)).find(Boolean);
  const standard = tool === 'serve' ? '3000' : tool === 'local-web-server' ? '8000' : '8080';
  const [port, host] = (given ?? env['PORT'] ?? standard).split(/:\/*/).reverse();
  const isSinglePage = tool === 'serve' && flags.some((flag) => /^(-s|--single)$/.test(flag));
  const site = { folder: words[0] ?? '.', isSinglePage };
  const address = host ?? values.get('-a') ?? values.get('--host') ?? '0.0.0.0';
  return yield* listen(site, address, Number(port), `Serving ${site.folder} at port ${port}`);
}

function* bundler(tool: string, { values, words, flags }: Options, env: Env): Sys<number> {
  const command = (words[0] ?? 'serve').replace(/^(dev|start)$/, 'serve');
  const isOnce = env['CI'] || flags.some((flag) => /^--(watchAll=false|coverage)$/.test(flag));
  if (command === 'test' && !isOnce) throw new NotSimulated('running tests in watch mode');
  if (!/^(serve|build|preview)$/.test(command)) throw new NotSimulated(`${tool} ${command}`);
  if (tool === 'vite' && words[1]) yield* sys.chdir(words[1]);
  const project = yield* readProject(tool, command, values, env);
  if (!project.isVite && (yield* sys.exists('tsconfig.json')))
    yield* errNotSimulated(
      english`${tool}: not simulated: type checking. Only the syntax is checked`,
    );
  if (command === 'build') return yield* build(project);
  const { server, output, publicDir, base } = project;
  const isDev = command === 'serve';
  if (!isDev && !(yield* sys.exists(output)))
    throw new BuildError(
      `The directory "${baseOf(output)}" does not exist. Did you build your project?`,
    );
  if (isDev)
    yield* sys.notice(
      tool,
      english`Hot reloading and the allowed-hosts check are not simulated. Reload the page to see a change.`,
    );
  const given = values.get('--host') ?? server['host'];
  const host = typeof given === 'string' ? given : given ? '0.0.0.0' : 'localhost';
  const port = Number(values.get('--port') ?? server['port']);
  const banner = `  ➜  Local:   http://localhost:${port}${base}${given ? '' : '\n  ➜  Network: use --host to expose'}`;
  return yield* listen(
    { folder: isDev ? publicDir : output, isSinglePage: true, project, isDev },
    host,
    port,
    banner,
  );
}

function* build(project: Project): Sys<number> {
  const { isVite, mode, root, output, publicDir, emptiesOutput } = project;
  yield* out(isVite ? `vite building for ${mode}...` : 'Creating an optimized production build...');
  const files = yield* compile(project);
  yield* sys.makeDirectories(output);
  for (const { name } of emptiesOutput && output !== root ? yield* sys.readdir(output) : [])
    yield* sys.removeAll(`${output}/${name}`);
  if (publicDir) yield* copyFolder(publicDir, output);
  for (const [path, data] of files) {
    yield* sys.makeDirectories(dirOf(`${output}/${path}`));
    yield* sys.writeFile(`${output}/${path}`, data, 0o644);
    yield* out(`${baseOf(output)}/${path}  ${(data.length / 1000).toFixed(2)} kB`);
  }
  return 0;
}
