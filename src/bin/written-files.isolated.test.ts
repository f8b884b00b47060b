/** Every command that writes files: it leaves a user's files alone, and replaces its own whole or not at all. */
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { usageOf } from '../backend/options.ts';
import { scratchFolder } from '../testing/compatibility/commands.ts';
import { fillDisk } from '../testing/full-disk.ts';
import { put, ROWS, type Row } from '../testing/writing-commands.ts';
import { runBreak } from './break/main.ts';
import { runGrade } from './class/grade.ts';
import { runGrades } from './class/grades.ts';
import { runClass } from './class/main.ts';
import { runCompare } from './compare/main.ts';
import { verifyLabs } from './labs/main.ts';
import { PAGE, SINGLE_PAGE } from './page.ts';
import { usageOf as serveUsage } from './serve/options.ts';
import { writeSite } from './site.ts';
import { runTry } from './try/main.ts';

// A small page takes the built one's place, and a simulated cluster that of real engines.
vi.mock('./page.ts', async () => {
  const { mkdtempSync } = await import('node:fs');
  const top = mkdtempSync(`${(await import('node:os')).tmpdir()}/drydock-page-`);
  return { PAGE: `${top}/dist`, SINGLE_PAGE: `${top}/single.html` };
});
vi.mock('../host/node/compact-files.ts', async (original) => ({
  ...(await original<object>()),
  compactPaths: () => [],
}));
vi.mock('../backend/host-check.ts', () => ({ checkHost: () => ({ missing: [] }) }));
vi.mock('../backend/cluster/command.ts', () => ({ attempt: () => ({ stdout: '28.0.0' }) }));
vi.mock('./compare/real-nodes.ts', async () => {
  const { InlineCluster } = await import('../host/inline/index.ts');
  const { inlineMachines } = await import('./labs/inline-machines.ts');
  const start = (nodes: number) => inlineMachines(new InlineCluster({ nodes, seed: 2 }));
  return { withRealNodes: (_: string, work: (each: typeof start) => unknown) => work(start) };
});

let printed = '';
beforeEach(() => {
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((text) => (printed += `${text}\n`));
});
afterAll(() => rmSync(join(PAGE, '..'), { recursive: true }));

const HELP: Readonly<Record<string, (args: string[]) => unknown>> = {
  serve: () => console.log(serveUsage('serve')),
  real: () => console.log(usageOf('real')),
  site: writeSite,
  try: runTry,
  break: runBreak,
  labs: (args) => verifyLabs(args, 'labs'),
  compare: runCompare,
  class: runClass,
  grade: runGrade,
  grades: runGrades,
};
/** The options whose files are only read. */
const INPUTS = [
  '--cert',
  '--key',
  '--config',
  '--image',
  '--images',
  '--include',
  '--repo',
  '--run',
  '--sheet',
];

it('has a row for each command, and for each option that names an output', async () => {
  const source = readFileSync(join(import.meta.dirname, 'drydock.ts'), 'utf8');
  const commands = source.match(/(?<=word === ')[a-z]+/g)!.filter((word) => word !== 'help');
  expect(Object.keys(HELP).sort()).toEqual(commands.sort());
  for (const command of commands) {
    const words = ROWS.map(({ name }) => name.split(/,? /)).filter(([first]) => first === command);
    expect(words, command).not.toEqual([]);
    printed = '';
    await HELP[command]!(['--help']);
    const options = printed.match(/--[a-z-]+(?= \S*(FILE|FOLDER|PATH|COPY))/g)!;
    expect(
      options.filter((each) => ![...INPUTS, ...words.flat()].includes(each)),
      command,
    ).toEqual([]);
  }
});

/** The sources that write without host/node/write-file.ts, and why they can. */
const OTHER_WRITERS = {
  'backend/cluster/control-groups.ts': "the kernel's settings",
  'backend/cluster/host-body.ts': "the kernel's settings, and a script that each boot copies",
  'backend/cluster/user-namespace.ts': "the kernel's settings",
  'backend/hub/store.ts': 'blobs, which get their names when they are complete',
  'backend/online/download.ts': 'the same',
  'backend/page-build.ts': "a checkout's build stamp",
  'backend/server/audit.ts': 'appended records',
  'bin/class/book-on-disk.ts': 'appended records',
  'bin/serve/local-files.ts': 'reads only, but imports the whole module',
};

it('has no other source that writes files by itself', () => {
  const writing =
    /import (\{[^}]*\b(write|append|copy|cp|open|truncate|createWrite)[^}]*\}|[^{]*) from 'node:fs/;
  const src = join(import.meta.dirname, '..');
  const writers = [...filesIn(src, ['backend', 'bin'])]
    .filter(([path, text]) => /(?<!\.test)\.ts$/.test(path) && writing.test(text))
    .map(([path]) => path);
  expect(writers.sort()).toEqual(Object.keys(OTHER_WRITERS));
});

function filesIn(top: string, folders = ['']): Map<string, string> {
  const files = folders
    .flatMap((folder) => readdirSync(join(top, folder), { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  return new Map(
    files.map((file) => [relative(top, file).replaceAll(sep, '/'), readFileSync(file, 'latin1')]),
  );
}

/** Returns what a command printed or threw if it failed, or else ''. */
async function failureOf(run: () => unknown): Promise<string> {
  printed = '';
  try {
    await run();
    return process.exitCode ? printed : '';
  } catch (error) {
    return (error as Error).message;
  } finally {
    process.exitCode = undefined;
  }
}

async function check({ prepare, run, readers = {} }: Row): Promise<void> {
  const top = scratchFolder();
  const at = (path: string) => join(top, path);
  const own = new Map<string, string>();
  for (const version of [1, 2]) {
    rmSync(PAGE, { recursive: true, force: true });
    for (const file of [SINGLE_PAGE, join(PAGE, 'index.html'), join(PAGE, `assets/${version}.js`)])
      put(file, `<title>Drydock</title>${version}`);
    await prepare?.(at, version);
    const backup = scratchFolder();
    cpSync(top, backup, { recursive: true });
    const before = filesIn(top);
    const attempt = () => failureOf(() => run(at, version));
    const counter = fillDisk(top, Infinity);
    expect(await attempt()).toBe('');
    counter.restore();
    const after = filesIn(top);
    const written = [...after.keys()].filter((path) => after.get(path) !== before.get(path));
    expect(Math.min(written.length, counter.writes)).toBeGreaterThan(0);
    for (const [path, text] of own) expect(after.get(path), path).toBe(text);

    const expectWhole = (...states: Map<string, string>[]) => {
      const now = filesIn(top);
      for (const path of new Set([...before.keys(), ...after.keys(), ...now.keys()])) {
        if (states.some((state) => state.get(path) === now.get(path))) continue;
        expect(Object.keys(readers)).toContain(path);
        readers[path]!(at(path));
      }
    };
    for (let room = 0; room < counter.writes; room++) {
      rmSync(top, { recursive: true });
      cpSync(backup, top, { recursive: true });
      const disk = fillDisk(top, room);
      expect(await attempt(), `write ${room + 1}`).toMatch(/Can't write .*ENOSPC/);
      disk.restore();
      expectWhole(before, after);
      expect(await attempt()).toBe('');
      expectWhole(after);
    }

    // The second version finds a user's files beside each of the first one's.
    for (const path of written)
      for (const name of [`${path}.tmp`, `${path}.new`, `${path}.lock`]) own.set(name, 'Mine');
    for (const [path, text] of own) put(at(path), text);
  }
}

it("doesn't write a CSV file over the gradebook, or a feedback page over a user's file", async () => {
  const top = scratchFolder();
  const at = (path: string) => join(top, path);
  await ROWS.find(({ name }) => name.startsWith('grades'))!.prepare!(at, 1);
  await runGrades([at('book.jsonl'), '--feedback', at('feedback')]);
  put(at(`feedback/${readdirSync(at('feedback'))[1]}`), 'Mine');
  const before = filesIn(top);
  const grades = (...args: string[]) => failureOf(() => runGrades([at('book.jsonl'), ...args]));
  expect(await grades('--csv', at('book.jsonl'))).toMatch('would overwrite');
  expect(await grades('--feedback', at('feedback'))).toMatch("isn't a page that Drydock wrote");
  expect(filesIn(top)).toEqual(before);
});

it("doesn't grade the unfinished copies that a killed class server left", async () => {
  const top = scratchFolder();
  const at = (path: string) => join(top, path);
  await ROWS.find(({ name }) => name.startsWith('grade '))!.prepare!(at, 1);
  for (const name of ['week1.json', 'week1.json.new', '.drydock-7-0123abcd.tmp'])
    put(at(`work/student-a_1/${name}`), readFileSync(at('inbox/Ann Lee.json')));
  expect(await failureOf(() => runGrade([at('assignment.json'), at('work')]))).toBe('');
  expect(printed).toMatch('1 graded, 0 refused');
});

for (const row of ROWS)
  it(
    `${row.name} keeps a user's files, and survives a full disk`,
    { tags: row.isSlow ? ['slow'] : [] },
    () => check(row),
  );
