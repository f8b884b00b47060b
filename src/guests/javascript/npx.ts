/** `npx`: runs the program of a package, which is fetched if the project does not have it. */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { NpmError } from './npm-errors.ts';
import { apply, findTyped, readWish, treeOf } from './npm-install.ts';
import { cacheOf } from './npm/cache.ts';
import { remoteOf } from './npm/remote.ts';
import { programsOf } from './packages/programs.ts';

const NOT_SIMULATED = 125;

export function* npx(start: ProcessStart, args: readonly string[]): Sys<number> {
  const words = [...args];
  let wanted: string | undefined;
  while (words[0]?.startsWith('-')) {
    const flag = words.shift()!;
    if (/^(?:-p|--package)$/.test(flag)) wanted = words.shift();
    else if (flag.startsWith('--package=')) wanted = flag.slice('--package='.length);
  }
  const [first = '', ...rest] = words;
  if (first === '') return 0;
  const name = first.replace(/(?!^)@.*$/, '');
  const folders = [
    `${yield* sys.getcwd()}/node_modules/.bin`,
    ...(start.env['PATH'] ?? '').split(':'),
  ];
  for (const folder of folders) {
    const path = `${folder}/${name}`;
    if ((yield* sys.attempt(sys.access(path, { execute: true }))) instanceof SysError) continue;
    return yield* run(path, [name, ...rest], start);
  }
  const cwd = yield* sys.getcwd();
  const remote = yield* remoteOf(args, start.env, cwd);
  const found = yield* findTyped(wanted ?? first, cwd, remote);
  if (found.from) {
    // As with npm, what was fetched for one command stays for the next.
    const folder = `${start.env['HOME'] ?? '/root'}/.npm/_npx/${found.name}@${found.version}`;
    const range = readWish(wanted ?? first)[1] || found.version;
    const manifest = { dependencies: { [found.name]: range } };
    const tree = yield* treeOf({ folder, manifest }, true, undefined, remote);
    yield* apply(folder, new Map(), tree, yield* cacheOf(start, args, cwd));
    const programs = Object.keys(found.bin ?? {});
    const program = programs.includes(name) ? name : programs[0];
    if (program === undefined) throw new NpmError(['could not determine executable to run']);
    return yield* run(`${folder}/node_modules/.bin/${program}`, [program, ...rest], start);
  }
  // Of a package that is here by name only, nobody knows whether it has a program.
  const program = wanted === undefined ? programsOf(found.name)[0] : name;
  if (program === undefined) throw byNameOnly(found.name);
  const path = `/tmp/.npx-${program}`;
  yield* sys.writeFile(path, '#!drydock npm-program\n', 0o755);
  return yield* run(path, [program, ...rest], start);
}

const byNameOnly = (name: string) =>
  new NpmError(
    [
      `not simulated: the package ${name}; to install it from a file, run "npm pack ${name}" on another computer, then "npm install ./FILE.tgz" here`,
    ],
    NOT_SIMULATED,
  );

function* run(path: string, argv: readonly string[], { env }: ProcessStart): Sys<number> {
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const pid = yield* sys.spawn({ path, argv, env, fds });
  const { exitCode } = yield* sys.waitpid(pid);
  return exitCode ?? 1;
}
