/** The program `npm` of Node's images: projects, packages of the simulated registry, scripts. */
import { rejection } from '../../api/index.ts';
import { english, wordTable } from '../../lib/base/index.ts';
import {
  SysError,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { NpmError, asNpmError, report } from './npm-errors.ts';
import { install } from './npm-install.ts';
import { manageCache } from './npm/cache.ts';
import { orderOf } from './npm/flags.ts';
import { readTree } from './npm/locks.ts';
import { configure } from './npm/remote.ts';
import { findProject, writeManifest, type Project } from './npm-project.ts';
import { npx } from './npx.ts';
import {
  parseCommandLine,
  refusedIn,
  reportIgnoredFlags,
  variablesOf,
  withSettings,
  type CommandLine,
} from './npm/command-line.ts';

const NOT_SIMULATED = 125;
const VERSIONS: Readonly<Record<string, string>> = wordTable({
  '18': '9.8.1',
  '20': '10.1.0',
  '21': '10.2.0',
});
const NEWEST = '10.2.4';

const out = (text: string) => sys.write(1, text);
const ALIASES: Readonly<Record<string, string>> = wordTable({
  i: 'install',
  add: 'install',
  in: 'install',
  un: 'uninstall',
  rm: 'uninstall',
  remove: 'uninstall',
  r: 'uninstall',
  'clean-install': 'ci',
  list: 'ls',
  ll: 'ls',
  la: 'ls',
  t: 'test',
  tst: 'test',
  'run-script': 'run',
  create: 'init',
});
/** Commands that there are, and that are not simulated. */
const KNOWN =
  /^(?:access|adduser|bugs|deprecate|diff|dist-tag|docs|doctor|edit|explain|explore|find-dupes|get|help|hook|link|login|logout|org|outdated|owner|pack|ping|pkg|publish|query|repo|search|shrinkwrap|star|stars|team|token|unpublish|unstar|update|up|upgrade|version|view|whoami)$/;

const USAGE = `npm <command>

Usage:

npm install        install all the dependencies in your project
npm install <foo>  add the <foo> dependency to your project
npm test           run this project's tests
npm run <foo>      run the script named <foo>
npm <command> -h   quick help on <command>
npm -l             display usage info for all commands
npm help <term>    search for help on <term>
npm help npm       more involved overview
`;

export const npm = (start: ProcessStart) =>
  main(start, parseCommandLine(start.argv.slice(1), false));

export function* npxProgram(start: ProcessStart): Sys<number> {
  const { words, flags } = parseCommandLine(start.argv.slice(1), true);
  return yield* main(start, { words: ['exec', ...words], flags });
}

function* main(start: ProcessStart, line: CommandLine): Sys<number> {
  const version = VERSIONS[(start.env['NODE_VERSION'] ?? '20').split('.')[0]!] ?? '10.1.0';
  const [given = '', ...words] = line.words;
  const command = ALIASES[given] ?? given;
  if (line.flags.includes('--version')) {
    yield* out(`${version}\n`);
    return 0;
  }
  try {
    const isPrefix = (flag: string) => flag.startsWith('--prefix=');
    const folder = line.flags.findLast(isPrefix)?.slice('--prefix='.length);
    if (folder !== undefined && /^(install|init)$/.test(command))
      yield* sys.makeDirectories(folder);
    if (folder !== undefined) yield* sys.chdir(folder);
    const all = /^(config|set|get)$/.test(command)
      ? line.flags
      : yield* withSettings(line.flags, start.env);
    const refused = command === '' ? undefined : refusedIn(all);
    if (refused) refuse(`the npm option ${refused}`);
    yield* reportIgnoredFlags(command, all);
    const flags = all.filter((flag) => !isPrefix(flag));
    const code = yield* run(command, { words, flags }, start);
    const isQuiet = flags.some((flag) =>
      /^--(loglevel=(silent|error|warn)|no-update-notifier)$/.test(flag),
    );
    if (/^(?:install|ci|uninstall)$/.test(command) && !isQuiet) yield* news(version, start);
    return code;
  } catch (thrown) {
    const error = asNpmError(thrown);
    if (error.exitCode === NOT_SIMULATED) yield* sys.sayNotSimulated(`npm: ${error.message}\n`);
    else yield* report(error, start.env['HOME']);
    return error.exitCode;
  }
}

function* run(command: string, { words, flags }: CommandLine, start: ProcessStart): Sys<number> {
  const args = [...flags, ...words];
  const silent = flags.includes('--loglevel=silent');
  if (flags.includes('--force') && !silent)
    yield* sys.write(2, 'npm WARN using --force Recommended protections disabled.\n');
  switch (command) {
    case '':
      yield* out(USAGE);
      return 1;
    case 'install':
    case 'ci':
    case 'uninstall':
      return yield* installed(command, args, start, silent);
    case 'init':
      return yield* init(args);
    case 'ls':
      return yield* list();
    case 'root':
    case 'prefix':
      yield* out(
        `${(yield* findProject(false)).folder}${command === 'root' ? '/node_modules' : ''}\n`,
      );
      return 0;
    case 'config':
    case 'set':
    case 'get':
      return yield* config(command === 'config' ? args : [command, ...args], start);
    case 'prune':
      return yield* install('install', flags, start);
    case 'rebuild':
    case 'dedupe':
    case 'audit':
    case 'fund':
      yield* sys.notice('npm', english`npm ${command} does nothing, and always succeeds.`);
      return 0;
    case 'exec':
    case 'x':
      return yield* npx(start, args);
    case 'cache':
      return yield* manageCache(start, orderOf(args));
    case 'start':
    case 'stop':
    case 'restart':
    case 'test':
    case 'run': {
      const [name, ...rest] = command === 'run' ? words : [command, ...words];
      if (name === undefined) return yield* listScripts();
      const env = { ...start.env, ...variablesOf(flags) };
      return yield* script(name, rest, { ...start, env }, silent, flags);
    }
    default:
      if (KNOWN.test(command)) refuse(`npm ${command}`);
      yield* out(
        `Unknown command: "${command}"\n\nTo see a list of supported npm commands, run:\n  npm help\n`,
      );
      return 1;
  }
}

function* config(args: readonly string[], { env }: ProcessStart): Sys<number> {
  const found = yield* configure(args, env);
  if (found === undefined) refuse(`npm config ${args[0] ?? ''}`);
  if (found !== '') yield* out(`${found}\n`);
  return 0;
}

/** What a project wants to be done once its packages are there. */
const AFTER_INSTALL = ['preinstall', 'install', 'postinstall', 'prepublish', 'prepare'];

function* installed(
  command: string,
  args: readonly string[],
  start: ProcessStart,
  silent: boolean,
): Sys<number> {
  const code = yield* install(command, args, start);
  const { names, flags } = orderOf(args);
  const isWhole = command === 'ci' || (command === 'install' && names.length === 0);
  if (
    code !== 0 ||
    !isWhole ||
    flags.some((flag) => /^--(global|location=global|ignore-scripts)$/.test(flag))
  )
    return code;
  const { folder, manifest } = yield* findProject(false);
  const tree = yield* readTree(folder);
  for (const name of AFTER_INSTALL) {
    const text = manifest.scripts?.[name];
    if (text === undefined) continue;
    const [first = ''] = text.trim().split(/\s+/);
    // Its program is not there either.
    if (tree.has(`node_modules/${first}`) && !tree.get(`node_modules/${first}`)!.from) {
      yield* sys.sayNotSimulated(
        `npm WARN not simulated: ${first}: the script ${name} was not run\n`,
      );
      continue;
    }
    const failed = yield* script(name, [], start, silent);
    if (failed !== 0) return failed;
  }
  return 0;
}

function refuse(what: string): never {
  throw new NpmError([`not simulated: ${what}`], NOT_SIMULATED);
}

/** Once in a while npm tells of a newer one. */
function* news(version: string, { env }: ProcessStart): Sys<void> {
  const folder = `${env['HOME'] ?? '/root'}/.npm`;
  const mark = `${folder}/_update-notifier-last-checked`;
  if (yield* sys.exists(mark)) return;
  yield* sys.attempt(function* () {
    yield* sys.mkdir(folder, 0o755);
    yield* sys.writeFile(mark, '', 0o644);
  });
  const [major, minor] = version.split('.');
  const kind = major !== '10' ? 'major' : minor === '2' ? 'patch' : 'minor';
  const lines = [
    '',
    `New ${kind} version of npm available! ${version} -> ${NEWEST}`,
    `Changelog: <https://github.com/npm/cli/releases/tag/v${NEWEST}>`,
    `Run \`npm install -g npm@${NEWEST}\` to update!`,
    '',
  ];
  yield* sys.write(2, lines.map((line) => `npm notice ${line}\n`).join(''));
}

function* init(args: readonly string[]): Sys<number> {
  const [template] = orderOf(args).names;
  if (template !== undefined) refuse(`npm create ${template}, which generates a project`);
  if (!args.some((arg) => /^--(yes|force)$/.test(arg)))
    throw new NpmError(
      ['not simulated: the interactive prompts of npm init; use -y'],
      NOT_SIMULATED,
    );
  const folder = yield* sys.getcwd();
  const found = yield* findProject(false);
  const old = found.folder === folder ? found.manifest : {};
  const standard = {
    name: folder.split('/').pop()!.toLowerCase() || 'root',
    version: '1.0.0',
    description: '',
    main: 'index.js',
    scripts: { test: 'echo "Error: no test specified" && exit 1' },
    keywords: [],
    author: '',
    license: 'ISC',
  };
  const project: Project = { folder, manifest: { ...standard, ...old } };
  yield* writeManifest(project);
  const text = JSON.stringify(project.manifest, null, 2);
  yield* out(`Wrote to ${folder === '/' ? '' : folder}/package.json:\n\n${text}\n\n\n`);
  return 0;
}

const title = ({ manifest: { name, version } }: Project) =>
  name === undefined ? '' : `${name}${version === undefined ? '' : `@${version}`}`;

function* list(): Sys<number> {
  const project = yield* findProject(false);
  const tree = yield* readTree(project.folder);
  const { dependencies, devDependencies } = project.manifest;
  const names = Object.keys({ ...dependencies, ...devDependencies }).sort();
  const lines = names.map((name, i) => {
    const sign = i === names.length - 1 ? '└──' : '├──';
    const found = tree.get(`node_modules/${name}`);
    const range = { ...dependencies, ...devDependencies }[name]!;
    const link = found?.from?.kind === 'link' ? ` -> ./${found.from.spec}` : '';
    return found
      ? `${sign} ${name}@${found.version}${link}`
      : `${sign} UNMET DEPENDENCY ${name}@${range}`;
  });
  const text = names.length === 0 ? '└── (empty)' : lines.join('\n');
  yield* out(`${`${title(project)} ${project.folder}`.trim()}\n${text}\n\n`);
  return lines.some((line) => line.includes('UNMET')) ? 1 : 0;
}

function* listScripts(): Sys<number> {
  const project = yield* findProject(true);
  const all = Object.entries(project.manifest.scripts ?? {});
  const own = /^(?:start|stop|restart|test|install|prepare|pre\w+|post\w+)$/;
  const show = (entries: readonly (readonly [string, string])[], head: string) =>
    entries.length === 0
      ? ''
      : `${head}\n${entries.map(([name, text]) => `  ${name}\n    ${text}\n`).join('')}\n`;
  const life = all.filter(([name]) => own.test(name));
  const others = all.filter(([name]) => !own.test(name));
  const first = show(life, `Lifecycle scripts included in ${title(project)}:`);
  const via = 'available via `npm run-script`:';
  const rest = show(
    others,
    life.length === 0 ? `Scripts available in ${title(project)} via \`npm run-script\`:` : via,
  );
  yield* out(first + rest);
  return 0;
}

/** A script with those that belong before and after it. */
export function* script(
  name: string,
  args: readonly string[],
  start: ProcessStart,
  silent: boolean,
  flags: readonly string[] = [],
): Sys<number> {
  const project = yield* findProject(true);
  const { scripts = {} } = project.manifest;
  const server = `${project.folder}/server.js`;
  if (scripts[name] === undefined && !(name === 'start' && (yield* sys.exists(server)))) {
    if (flags.includes('--if-present')) return 0;
    const near =
      name === 'start'
        ? [
            'Did you mean one of these?',
            '    npm star # Mark your favorite packages',
            '    npm stars # View packages marked as favorites',
            '',
          ]
        : [];
    yield* sys.evidence(rejection('no-npm-script', name));
    throw new NpmError([
      `Missing script: "${name}"`,
      '',
      ...near,
      'To see a list of scripts, run:',
      '  npm run',
    ]);
  }
  const rest = args
    .filter((arg) => arg !== '--')
    .map((arg) => ` ${/^[\w./:=-]+$/.test(arg) ? arg : `"${arg}"`}`);
  for (const [each, more] of [
    [`pre${name}`, ''],
    [name, rest.join('')],
    [`post${name}`, ''],
  ] as const) {
    const text = scripts[each] ?? (each === 'start' ? 'node server.js' : undefined);
    if (text === undefined || (each !== name && flags.includes('--ignore-scripts'))) continue;
    if (!silent) yield* out(`\n> ${title(project)} ${each}\n> ${text}${more}\n\n`);
    const code = yield* runScript(project, each, text + more, start, silent);
    if (code !== 0) return code;
  }
  return 0;
}

function* runScript(
  project: Project,
  name: string,
  text: string,
  start: ProcessStart,
  silent: boolean,
): Sys<number> {
  const { folder, manifest } = project;
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  const env = {
    ...start.env,
    PATH: `${folder}/node_modules/.bin:${start.env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin'}`,
    npm_lifecycle_event: name,
    npm_lifecycle_script: text,
    npm_package_name: manifest.name ?? '',
    npm_package_version: manifest.version ?? '',
    npm_package_json: `${folder}/package.json`,
    npm_node_execpath: '/usr/local/bin/node',
    npm_command: /^(?:start|test|stop|restart)$/.test(name) ? name : 'run-script',
    INIT_CWD: yield* sys.getcwd(),
  };
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const pid = yield* sys.spawn({
    path: '/bin/sh',
    argv: ['sh', '-c', text],
    env,
    cwd: folder,
    fds,
  });
  for (;;) {
    const status = yield* sys.attempt(sys.waitpid(pid), 'EINTR');
    if (status instanceof SysError) {
      for (const signal of yield* sys.sigpending()) yield* sys.kill(pid, signal);
      continue;
    }
    const { exitCode, termSignal } = status;
    if (termSignal === undefined) return exitCode ?? 0;
    // Yarn and `npm --silent` end without a report.
    if (!silent) yield* told(folder, text, termSignal);
    return 1;
  }
}

function* told(folder: string, text: string, signal: Signal): Sys<void> {
  const lines = [
    `path ${folder}`,
    'command failed',
    `signal SIG${signal}`,
    `command sh -c ${text}`,
  ];
  yield* report(new NpmError(lines));
}
