/**
 * `dotnet`: restore, build and publish put a project's files where the real ones do; a published dll runs as
 * the server that its project says it is.
 */
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import {
  copyFolder,
  err,
  filesBelow,
  note,
  optionsOf,
  out,
  readIfThere,
  refuse,
  runBuilt,
  writeProgram,
  writeText,
} from './stand-in.ts';

const VALUED =
  /^-(o|c|r|f|a|v|p|s|n|l)$|^--(output|configuration|runtime|framework|arch|os|verbosity|project|source|name|packages|self-contained|configfile)$/;
const APP_HOST_BYTES = 72_520;

export function* dotnet(start: ProcessStart): Sys<number> {
  const [command = '', ...args] = start.argv.slice(1);
  const version = start.env['DOTNET_SDK_VERSION'] ?? start.env['DOTNET_VERSION'] ?? '8.0.100';
  const { values, words } = optionsOf(args, VALUED);
  switch (command) {
    case '--version':
      yield* out(version);
      return 0;
    case '--info':
    case '--list-sdks':
    case '--list-runtimes':
      yield* out(`${version} [/usr/share/dotnet]`);
      return 0;
    case 'restore':
    case 'build':
    case 'publish':
      return yield* build(command, values, words[0]);
    case 'run':
    case 'watch': {
      const project = yield* projectIn(values.get('--project') ?? '.');
      if (project === undefined) return yield* noProject();
      return yield* runBuilt(start, { name: project.name, ports: portsFor(project.isWeb) });
    }
    case 'nuget':
    case 'dev-certs':
    case 'clean':
    case 'workload':
      return 0;
    case '':
      yield* out('\nUsage: dotnet [options]\nUsage: dotnet [path-to-application]');
      return 129;
    default:
      if (command.endsWith('.dll')) return yield* runLibrary(start, command);
      return yield* refuse('dotnet', `dotnet ${command}`);
  }
}

interface Project {
  readonly path: string;
  readonly folder: string;
  readonly name: string;
  readonly isWeb: boolean;
  readonly framework: string;
}

function* noProject(): Sys<number> {
  yield* err(
    'MSBUILD : error MSB1003: Specify a project or solution file. The current working directory does not contain a project or solution file.',
  );
  return 1;
}

function* projectIn(place: string): Sys<Project | undefined> {
  const isFile = /\.(cs|fs|vb)proj$/.test(place);
  const folder = isFile ? (place.includes('/') ? place.replace(/\/[^/]*$/, '') : '.') : place;
  const found = isFile ? [place] : yield* filesBelow(folder, /\.(cs|fs|vb)proj$/, 1);
  const path = found[0];
  const text = path === undefined ? undefined : yield* readIfThere(path);
  if (path === undefined || text === undefined) return undefined;
  const file = path.replace(/.*\//, '').replace(/\.\w+$/, '');
  return {
    path,
    folder,
    name: /<AssemblyName>([^<]+)</.exec(text)?.[1] ?? file,
    isWeb: /Sdk="Microsoft\.NET\.Sdk\.(Web|BlazorWebAssembly)"|Microsoft\.AspNetCore/.test(text),
    framework: /<TargetFrameworks?>([^<;]+)/.exec(text)?.[1] ?? 'net8.0',
  };
}

function* build(command: string, values: ReadonlyMap<string, string>, place = '.'): Sys<number> {
  const solutions = /\.slnx?$/.test(place) ? [place] : yield* filesBelow(place, /\.slnx?$/, 1);
  const projects: Project[] = [];
  const own = yield* projectIn(place);
  if (own) projects.push(own);
  else if (solutions[0] !== undefined) {
    const text = (yield* readIfThere(solutions[0])) ?? '';
    const folder = solutions[0].includes('/') ? solutions[0].replace(/\/[^/]*$/, '/') : '';
    for (const [, path = ''] of text.matchAll(/"([^"]+\.(?:cs|fs|vb)proj)"/g)) {
      const project = yield* projectIn(`${folder}${path.replaceAll('\\', '/')}`);
      if (project) projects.push(project);
    }
  }
  if (projects.length === 0) {
    if (!place.endsWith('proj')) return yield* noProject();
    yield* err(`MSBUILD : error MSB1009: Project file does not exist.\nSwitch: ${place}`);
    return 1;
  }
  yield* out('  Determining projects to restore...');
  const cwd = yield* sys.getcwd();
  for (const { path } of projects)
    yield* out(`  Restored ${path.startsWith('/') ? path : `${cwd}/${path}`} (in 1.2 sec).`);
  if (command === 'restore') return 0;
  const mode = values.get('-c') ?? values.get('--configuration');
  const usual =
    command === 'publish' && projects.some(({ framework }) => /^net([89]|\d\d)/.test(framework));
  const configuration = mode ?? (usual ? 'Release' : 'Debug');
  for (const project of projects) {
    const standard = `${project.folder}/bin/${configuration}/${project.framework}${command === 'publish' ? '/publish' : ''}`;
    const output = values.get('-o') ?? values.get('--output') ?? standard;
    yield* writeLibrary(output.replace(/\/$/, ''), project);
    yield* out(`  ${project.name} -> ${output}`);
  }
  yield* note('dotnet', `${projects.at(-1)!.name}.dll`);
  return 0;
}

function* writeLibrary(folder: string, project: Project): Sys<void> {
  const { name, isWeb, framework } = project;
  const runtime = isWeb ? 'Microsoft.AspNetCore.App' : 'Microsoft.NETCore.App';
  const version = `${/[\d.]+/.exec(framework)?.[0] ?? '8.0'}.0`;
  const options = { tfm: framework, framework: { name: runtime, version } };
  yield* writeText(`${folder}/${name}.dll`, `drydock ${name}\n`);
  yield* writeText(`${folder}/${name}.deps.json`, '{}\n');
  yield* writeText(
    `${folder}/${name}.runtimeconfig.json`,
    `${JSON.stringify({ runtimeOptions: options }, null, 2)}\n`,
  );
  yield* writeProgram(`${folder}/${name}`, { name, ports: isWeb ? ['8080'] : [] }, APP_HOST_BYTES);
  for (const file of yield* filesBelow(project.folder, /^appsettings.*\.json$/, 1))
    yield* writeText(`${folder}/${file.replace(/.*\//, '')}`, (yield* readIfThere(file)) ?? '');
  yield* copyFolder(`${project.folder}/wwwroot`, `${folder}/wwwroot`);
}

/** Kestrel's default address. The runtime images override it with a variable, which the placeholder reads. */
const portsFor = (isWeb: boolean) => (isWeb ? ['localhost:5000'] : []);

function* runLibrary(start: ProcessStart, path: string): Sys<number> {
  const config = yield* readIfThere(path.replace(/\.dll$/, '.runtimeconfig.json'));
  const text = yield* readIfThere(path);
  if (text === undefined) {
    yield* err(
      `The command could not be loaded, possibly because:\n  * You intended to execute a .NET application:\n      The application '${path}' does not exist.`,
    );
    return 145;
  }
  const name = text.startsWith('drydock ') ? text.trim().split(' ')[1]! : path;
  const isWeb = config?.includes('AspNetCore') === true;
  return yield* runBuilt(start, { name, ports: portsFor(isWeb) });
}
