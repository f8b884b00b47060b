/**
 * Style checks that the linter cannot do: file sizes, banned APIs (such as `Date.now`) in deterministic code,
 * and folder and file names. A file gets a warning at 400 lines; each exception is listed below with its
 * reason.
 */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  readdirSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Visitor, parseSync, type ESTree } from 'vite';
import { expect, test } from 'vitest';
import { PURE_GROUPS, moduleOf } from '../tools/layers.ts';

const ROOT = fileURLToPath(new URL('.', import.meta.url));
const MAX_FILE = 600;
const MAX_LINE = 100;
/**
 * Maximum length of a comment line. The formatter does not wrap comments, so they may be a little longer than
 * code.
 */
const MAX_COMMENT = 115;
/** A shorter string or regular expression doesn't excuse a long line. */
const LONG_LITERAL = 30;

/** Files that may exceed the file length limit, each with the reason. */
const LONG_FILES: Readonly<Record<string, string>> = {
  'cluster/raft/raft.ts': 'one protocol state machine with all its message handlers, as in etcd',
};

const BANS: readonly (readonly [RegExp, string])[] = [
  [/\bDate\.now\b/, 'Date.now: time is Runtime.now'],
  [/\bnew Date\(\)/, 'new Date(): time is Runtime.now'],
  [/\bMath\.random\b/, 'Math.random: use Runtime.random'],
  [/\basync\b(?! )|\basync (function|\()/, 'the pure part is synchronous'],
  [/\bsetTimeout\b|\bsetInterval\b|\bqueueMicrotask\b/, 'timers are Runtime.setTimer'],
];
/** Exceptions to the banned APIs in `BANS`, each written as `FILE:MESSAGE` with the ban's message. */
const ALLOWED: readonly string[] = [];

function* sources(dir: string): Generator<string> {
  for (const entry of readdirSync(dir, { withFileTypes: true })) {
    const path = join(dir, entry.name);
    if (entry.isDirectory() && entry.name !== 'testdata' && entry.name !== 'node_modules') {
      yield* sources(path);
    } else if (/\.tsx?$/.test(entry.name)) yield path;
  }
}

const files = [...sources(ROOT), ...sources(join(ROOT, '../tools'))].map((path) => ({
  name: relative(ROOT, path).replaceAll('\\', '/'),
  text: readFileSync(path, 'utf8'),
}));
const isTest = (name: string) => /\.test\.tsx?$/.test(name);

/**
 * Strips comments and string contents from source code, preserving line numbers. `String.raw` templates are
 * stripped too, since they hold the source of simulated programs.
 */
function codeOnly(text: string): string {
  return text
    .replace(/String\.raw`[^`]*`/g, (c) => c.replace(/[^\n]/g, ' '))
    .replace(/\/\*[\s\S]*?\*\//g, (c) => c.replace(/[^\n]/g, ' '))
    .replace(/(^|[^:'"`\\])\/\/[^\n]*/g, '$1')
    .replace(/'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g, "''");
}

/** A file's length without its data tables: top-level constants that contain no function. */
function codeLines(name: string, text: string): number {
  const linesOf = (part: string) => part.split('\n').length;
  if (linesOf(text) <= MAX_FILE) return linesOf(text);
  const { program } = parseSync(name, text);
  const functions: number[] = [];
  const note = ({ start }: ESTree.Node) => void functions.push(start);
  new Visitor({ ArrowFunctionExpression: note, FunctionExpression: note }).visit(program);
  const tables = program.body.filter((node) => {
    const declared = node.type === 'ExportNamedDeclaration' ? node.declaration : node;
    return (
      declared?.type === 'VariableDeclaration' &&
      !functions.some((at) => at >= node.start && at < node.end)
    );
  });
  return tables.reduce(
    (sum, { start, end }) => sum + 1 - linesOf(text.slice(start, end)),
    linesOf(text),
  );
}

test('a data table does not count toward the size limit, but a table of functions does', () => {
  const table = (row: string) => `export const ROWS = [\n${`${row},\n`.repeat(700)}];`;
  expect(codeLines('a.ts', table("'text'"))).toBe(1);
  expect(codeLines('a.ts', table('() => 1'))).toBe(702);
});

test('files stay within the size limit', () => {
  const long = files
    .filter(({ name }) => !(name in LONG_FILES))
    .map(({ name, text }) => ({ name, lines: codeLines(name, text) }))
    .filter(({ lines }) => lines > 400);
  for (const { name, lines } of long) console.warn(`${name}: ${lines} lines`);
  expect(long.filter(({ lines }) => lines > MAX_FILE)).toEqual([]);
});

/** The numbers of the lines that are too long, other than because of one URL, string or regular expression. */
function longLines(name: string, text: string): number[] {
  const long = [...text.matchAll(new RegExp(`^.{${MAX_LINE + 1},}`, 'gm'))].filter(([line]) => {
    const comment = /^\s*(?:\*\s|\/\/|\{?\/\*+)\s*(.*)/.exec(line)?.[1];
    if (comment !== undefined) return line.length > MAX_COMMENT && comment.includes(' ');
    // The formatter doesn't count these endings, and would undo a break.
    return line.replace(/( \/\/ deferred| \/\/ precomputed|\{' '\})$/, '').length > MAX_LINE;
  });
  if (long.length === 0) return [];
  const literals: ESTree.Node[] = [];
  const note = (node: ESTree.Node) => void literals.push(node);
  new Visitor({ Literal: note, TemplateLiteral: note }).visit(parseSync(name, text).program);
  const isUnbreakable = (from: number, length: number) =>
    literals.some(({ start, end }) => {
      const inLine = Math.min(end, from + length) - Math.max(start, from);
      return end - start >= LONG_LITERAL && length - inLine <= MAX_LINE;
    });
  return long
    .filter((line) => !isUnbreakable(line.index, line[0].length))
    .map(({ index }) => text.slice(0, index).split('\n').length);
}

test('lines stay within the length limit', () => {
  const long = files.flatMap(({ name, text }) =>
    longLines(name, text).map((line) => `${name}:${line}`),
  );
  expect(long).toEqual([]);
});

test('only a line that cannot be broken may be longer', () => {
  const words = 'a word '.repeat(20);
  const sum = 'a + '.repeat(30);
  const url = `https://example.com/${'a/'.repeat(60)}`;
  for (const code of [`/** ${words} */`, `// '${words}'`, `// See ${url}`, `${sum}a / 'b'`])
    expect(longLines('a.ts', code), code).toEqual([1]);
  for (const code of [`// ${url}`, `f('${words}')`, `a = /${words}/`, `a = \`\n// ${words}\n\``])
    expect(longLines('a.ts', code), code).toEqual([]);
});

test('every source file has a header comment', () => {
  const silent = files.filter(({ name, text }) => !isTest(name) && !/^(\/\*\*|\/\/)/.test(text));
  expect(silent.map(({ name }) => name).filter((name) => !name.endsWith('index.ts'))).toEqual([]);
});

test('the pure layers use nothing that is banned', () => {
  const found: string[] = [];
  for (const { name, text } of files) {
    if (isTest(name) || !PURE_GROUPS.includes(name.split('/')[0]!)) continue;
    const code = codeOnly(text);
    for (const [ban, why] of BANS) {
      if (ban.test(code) && !ALLOWED.includes(`${name}:${why}`)) found.push(`${name}: ${why}`);
    }
  }
  expect(found).toEqual([]);
});

const isLiteral = (node: ESTree.Node | undefined, ...values: number[]) =>
  node?.type === 'Literal' && values.includes(node.value as number);

/** Powers of a BigInt or of a power of two are exact in every JavaScript engine. */
const isExactBase = (node: ESTree.Node) =>
  node.type === 'Literal' && ('bigint' in node || Number.isInteger(Math.log2(Number(node.value))));

/**
 * Whether a radix argument is one for which ECMA-262 specifies exact results, or a conditional expression
 * that chooses between such radixes.
 */
const isExactRadix = (node: ESTree.Node | undefined): boolean =>
  node?.type === 'ConditionalExpression'
    ? isExactRadix(node.consequent) && isExactRadix(node.alternate)
    : node === undefined || isLiteral(node, 2, 8, 10, 16);

/**
 * Matches code that may give different results in different JavaScript engines. Only matching files are parsed.
 */
const SUSPECT = /\s\*\*|toString\((?!\)|16\))|parseInt|\? -?1 : -?1/;
/**
 * Matches a sort comparator that is inconsistent for equal keys, which JavaScript engines then order
 * differently.
 */
const NO_TIES = /=>\s*\(?[^?;]* [<>] [^?;]*\? -?1 : -?1\)?$/;

/**
 * Finds operations whose results depend on the JavaScript engine and that oxlint has no rule for.
 * .oxlintrc.json bans the other such operations.
 */
function engineDependent(name: string, text: string): string[] {
  if (!SUSPECT.test(text)) return [];
  const found: string[] = [];
  const report = ({ start }: ESTree.Node, advice: string) =>
    found.push(`${name}:${text.slice(0, start).split('\n').length}: ${advice}`);
  const checkPower = (node: ESTree.BinaryExpression | ESTree.AssignmentExpression) => {
    if (node.operator.startsWith('**') && !isExactBase(node.left))
      report(node, 'use power, powerOfTen or integerPower');
  };
  new Visitor({
    BinaryExpression: (node) => checkPower(node as ESTree.BinaryExpression),
    AssignmentExpression: checkPower,
    CallExpression(node) {
      const {
        callee,
        arguments: [first, second],
      } = node;
      const named = callee.type === 'MemberExpression' ? callee.property : callee;
      const called = named.type === 'Identifier' ? named.name : '';
      if (called === 'toString' && !isExactRadix(first)) report(node, 'use toRadix');
      if (called === 'parseInt' && !isExactRadix(second)) report(node, 'use fromRadix');
      if (
        /^(sort|toSorted)$/.test(called) &&
        first &&
        NO_TIES.test(text.slice(first.start, first.end))
      )
        report(node, 'return 0 for equal keys, as compareText does');
    },
  }).visit(parseSync(name, text).program);
  return found;
}

/**
 * The files that implement deterministic replacements for the banned operations, and are exempt from the
 * check.
 */
const REPLACEMENTS = ['lib/base/radix.ts', 'lib/base/big-integers.ts'];

test('the pure layers give the same results in every JavaScript engine', () => {
  const found = files
    .filter(({ name }) => !isTest(name) && PURE_GROUPS.includes(name.split('/')[0]!))
    .filter(({ name }) => !REPLACEMENTS.includes(name))
    .flatMap(({ name, text }) => engineDependent(name, text));
  expect(found).toEqual([]);
});

test.each([
  'a ** b',
  '10 ** -4',
  'a **= 2',
  'a.toString(36)',
  'a.toString(radix)',
  'Number.parseInt(a, 36)',
  'a.sort((x, y) => (x.name < y.name ? -1 : 1))',
])('a planted `%s` is found', (code) => {
  expect(engineDependent('planted.ts', code)).toHaveLength(1);
});

test('oxlint finds planted engine-dependent operations and packed declarations', () => {
  const planted = [
    'Math.pow(1, 2)',
    'Math.hypot(1)',
    'Math.atan2',
    "Date.parse('')",
    'Intl.Collator',
    'new Date(0).getHours()',
    '(1).toLocaleString()',
    "''.localeCompare('')",
  ];
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-lint-'));
  for (const file of ['.oxlintrc.json', 'tools/lint-rules.mjs'])
    cpSync(join(ROOT, '..', file), join(folder.path, file));
  writeFileSync(join(folder.path, 'packed.ts'), 'export const [a, b] = [1, 2];');
  for (const layer of PURE_GROUPS) {
    mkdirSync(join(folder.path, 'src', layer), { recursive: true });
    writeFileSync(
      join(folder.path, 'src', layer, 'planted.ts'),
      `export const all = [${planted}];`,
    );
  }
  const oxlint = join(ROOT, '../node_modules/oxlint/bin/oxlint');
  const { stdout } = spawnSync(process.execPath, [oxlint, '--format=unix'], { cwd: folder.path });
  expect(String(stdout).match(/no-restricted-/g)).toHaveLength(planted.length * PURE_GROUPS.length);
  expect(String(stdout)).toMatch(/packed\.ts.*no-packed-declaration/);
});

/** Files outside of the simulated kernel that may catch a SysError (a failed system call), and why. */
const SEVERAL = 'one catch for several kinds of failure';
const CATCHES_SYS_ERROR: Readonly<Record<string, string>> = {
  'docker/cli/fake-kernel.ts': 'it makes the calls',
  'docker/cli/read-line.ts': 'it makes the calls',
  'docker/cli/threads.ts': 'it makes the calls of its threads',
  'docker/engine/build/buildkit/exec-op.ts': SEVERAL,
  'docker/engine/containers/archive.ts': SEVERAL,
  'docker/engine/containers/launch.ts': SEVERAL,
  'docker/engine/images/hostile-lab.ts': SEVERAL,
  'guests/go/run.ts': SEVERAL,
  'guests/javascript/node.ts': SEVERAL,
  'guests/python/threads.ts': 'it makes the calls of its threads',
  'guests/servers/coroutine.ts': 'it makes the calls of its coroutines',
  '../tools/compose/run-config.ts': 'it makes the calls',
  'linux/tools/tool.ts': SEVERAL,
};

test("failed system calls are handled as values: sys.attempt, or attempt for the machine's own calls", () => {
  const blocks = /^( *)\} catch \(\w+\) \{\n[\s\S]*?^\1\}/gm;
  const found = files
    .filter(({ name }) => !isTest(name) && !name.startsWith('linux/kernel/'))
    .filter(({ text }) => text.match(blocks)?.some((each) => /instanceof SysError/.test(each)))
    .map(({ name }) => name);
  expect(found.toSorted()).toEqual(Object.keys(CATCHES_SYS_ERROR).toSorted());
});

test('no JSX attributes are packed into a spread, which the linter misses', () => {
  const packed = files.filter(({ name, text }) => name.endsWith('.tsx') && text.includes('{...{'));
  expect(packed.map(({ name }) => name)).toEqual([]);
});

test('no meaningless names', () => {
  const vague = /(^|\/)(utils?|helpers?|common|misc|shared|types)(\/|\.tsx?$)/;
  expect(files.map(({ name }) => name).filter((name) => vague.test(name))).toEqual([]);
});

test('no two modules or folders differ only in case, which Windows and macOS ignore', () => {
  // An import has no extension, so `./Stage` would find `stage.ts` before `Stage.tsx`.
  const stems = files.flatMap(({ name }) =>
    name
      .replace(/\.tsx?$/, '')
      .split('/')
      .map((_, i, parts) => parts.slice(0, i + 1).join('/')),
  );
  const spellings = new Map(stems.map((stem) => [stem.toLowerCase(), stem]));
  expect(stems.filter((stem) => spellings.get(stem.toLowerCase()) !== stem)).toEqual([]);
});

test('folders are at most two levels below their module', () => {
  const depthOf = (name: string) =>
    name
      .replace('../', '')
      .slice(moduleOf(posix.join('src', name))?.length)
      .split('/').length - 2;
  expect(files.map(({ name }) => name).filter((name) => depthOf(name) > 2)).toEqual([]);
});

/** The stores that a file writes to but doesn't create. */
function foreignWrites(text: string): string[] {
  const code = codeOnly(text);
  const uses = code.matchAll(/([\w)]+)\s*\.setState\b|\bsetState\b[^{}=]*\} = (\w+)/g);
  return [...uses]
    .map((use) => (use[1] ?? use[2])!)
    .filter((store) => store !== 'this' && !code.includes(`const ${store} = create`));
}

test("only a store's own file sets its state", () => {
  const found = files
    .filter(({ name }) => name.startsWith('ui/') && !isTest(name))
    .flatMap(({ name, text }) => foreignWrites(text).map((store) => `${name}: ${store}`));
  expect(found).toEqual([]);
  for (const planted of ['useLab.setState({})', 'set = useLab.setState', '{ setState } = useLab'])
    expect(foreignWrites(planted)).toEqual(['useLab']);
});

test('tests that mock a module run isolated', () => {
  const mocking = files
    .filter(({ name, text }) => isTest(name) && /^vi\.mock\(/m.test(text))
    .map(({ name }) => name);
  expect(mocking).not.toEqual([]);
  expect(mocking.filter((path) => !path.includes('.isolated.'))).toEqual([]);
});
