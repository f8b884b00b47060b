/** `go test`: a program of its own for each package that has tests (`cmd/go/internal/test`). */
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { errNotSimulated, out } from '../../builders/stand-in.ts';
import type { PackageText } from '../program.ts';
import { attempt, binaryFor, compiled, targetsOf, type Target } from './build.ts';
import { flagsOf } from './flags.ts';
import { packageName, readFolder } from './project.ts';

/** The functions of test files that are run, by their first word. */
function named(files: PackageText['files'], word: string): string[] {
  const pattern = new RegExp(`^func (${word}(?:[^a-z\\W]\\w*)?)\\(`, 'gm');
  return files.flatMap(({ text }) => [...text.matchAll(pattern)].map(([, name]) => name!));
}

/** A `main` that hands the tests over. */
function mainFor(path: string, own: PackageText['files'], outer: PackageText['files']): string {
  const tests = (word: string, kind: string) =>
    `[]testing.Internal${kind}{${[
      ...named(own, word).map((name) => `{"${name}", own.${name}}`),
      ...named(outer, word).map((name) => `{"${name}", outer.${name}}`),
    ].join(', ')}}`;
  const all = [...own, ...outer];
  const hasMain = named(all, 'TestMain').includes('TestMain');
  const list = (word: string, kind: string) =>
    tests(word, kind).replace(/\{"TestMain", \w+\.TestMain\}(?:, )?/, '');
  const place = named(own, 'TestMain').includes('TestMain') ? 'own' : 'outer';
  const imports = [`own "${path}"`, ...(outer.length > 0 ? [`outer "${path}_test"`] : [])];
  const run = hasMain ? `${place}.TestMain(m)` : 'os.Exit(m.Run())';
  return [
    'package main',
    `import ("os"; "testing"; ${imports.join('; ')})`,
    'func main() {',
    `m := testing.NewM(${list('Test', 'Test')}, ${list('Benchmark', 'Benchmark')})`,
    run,
    'if false { os.Exit(0) }',
    '}',
    '',
  ].join('\n');
}

interface Outcome {
  readonly line: string;
  readonly failed: boolean;
}

const seconds = (us: number) => `${(us / 1e6).toFixed(3)}s`;

function* testOne(
  target: Target,
  start: ProcessStart,
  flags: readonly string[],
  folder: string,
): Sys<Outcome> {
  const found = yield* readFolder(folder);
  const tests = found?.tests ?? [];
  const { path } = target;
  if (tests.length === 0) return { line: `?   \t${path}\t[no test files]`, failed: false };
  const outer = tests.filter(({ text }) => packageName(text).endsWith('_test'));
  const own = tests.filter((each) => !outer.includes(each));
  const text: PackageText = { ...target.text, files: [...target.text.files, ...own] };
  const main = { name: '_testmain.go', path: '/_testmain.go', text: mainFor(path, own, outer) };
  const extra: PackageText[] = [text];
  if (outer.length > 0) extra.push({ ...target.text, path: `${path}_test`, files: outer });
  const program: Target = {
    ...target,
    path: 'testmain',
    isMain: true,
    text: { ...target.text, path: 'testmain', files: [main] },
  };
  const made = yield* attempt(compiled(program, start, [], '', 'test', extra));
  if (made === 'stand-in' || 'code' in made) {
    if (made === 'stand-in')
      yield* errNotSimulated(
        `go: not simulated: tests of ${path}, which needs packages that Drydock does not include`,
      );
    return { line: `FAIL\t${path} [build failed]`, failed: true };
  }
  const before = (yield* sys.clock()).monotonicUs;
  const data = binaryFor(made, start, '');
  const status = yield* runTests(data, `${path.replace(/.*\//, '')}.test`, flags, start, folder);
  const took = seconds((yield* sys.clock()).monotonicUs - before);
  if (status === 0) return { line: `ok  \t${path}\t${took}`, failed: false };
  yield* out(`exit status ${status}`);
  return { line: `FAIL\t${path}\t${took}`, failed: true };
}

function* runTests(
  data: Uint8Array,
  name: string,
  flags: readonly string[],
  { env }: ProcessStart,
  cwd: string,
): Sys<number> {
  const root = `${env['TMPDIR'] ?? '/tmp'}/go-build${(yield* sys.random(4)).join('')}`;
  const path = `${root}/${name}`;
  yield* sys.makeDirectories(root);
  yield* sys.writeFile(path, data, 0o755);
  const fds = [
    [0, 0],
    [1, 1],
    [2, 1],
  ] as const;
  const pid = yield* sys.spawn({ path, argv: [path, ...flags], env, fds, cwd });
  const status = yield* sys.waitpid(pid);
  yield* sys.attempt(sys.unlink(path));
  yield* sys.attempt(sys.rmdir(root));
  return status.exitCode ?? 2;
}

export function* test(args: readonly string[], start: ProcessStart): Sys<number> {
  const { values, words, flags } = yield* flagsOf('test', args, start.env);
  const targets = yield* targetsOf(words, start, [], true);
  if ('code' in targets) return targets.code;
  const given = flags
    .filter((flag) => /^-(?:v|short|benchmem)$/.test(flag) && flag !== '-benchmem')
    .map((flag) => `-test.${flag.slice(1)}`);
  for (const name of ['-run', '-bench', '-count'])
    if (values.has(name)) given.push(`-test.${name.slice(1)}=${values.get(name)}`);
  if (words.length > 0) given.push('-test.quiet');
  let failed = false;
  for (const target of targets) {
    const outcome = yield* testOne(target, start, given, target.folder);
    yield* out(outcome.line);
    failed ||= outcome.failed;
  }
  if (!failed) return 0;
  if (words.length > 0) yield* out('FAIL');
  return 1;
}
