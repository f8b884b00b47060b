/** Every documented command that needs no real engine runs briefly, prints what it should, and exits. */
import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import about from '../../package.json' with { type: 'json' };
import { root } from '../../tools/install.ts';
import { BENCHMARKS } from '../../tools/bench/names.ts';
import { FUZZERS } from '../../tools/fuzz/fuzzers.ts';
import { IS_GATE } from '../../src/testing/sample.ts';
import { Program } from '../helpers/program.ts';

const scratch = mkdtempSync(join(tmpdir(), 'drydock-commands-'));
const DRYDOCK = 'node src/bin/command.js';
const GOLDEN = 'e2e/golden/332bc3f9';
const CLASS = 'e2e/golden/class-1';
const COURSE = 'e2e/golden/samples/my-course';
const SITE = `${DRYDOCK} site "${scratch}/site"`;
const PASSED = /^[1-9]\d* passed, 0 failed$/m;
const HASH = /^[0-9a-f]{16}\n$/m;
const UP_TO_DATE = /^Up to date\.$/m;

type Command = readonly [line: string, prints: RegExp, exitCode?: number];

/**
 * Commands that only `--all` runs: contributors' tools, and other ways to start what the gate tests anyway. The
 * slowest come first, so that the two parallel lanes finish together.
 */
const TOOLS: readonly Command[] = [
  [
    `npm run bench -- ${BENCHMARKS.join(' ')} --quick`,
    /page load to the first prompt, cold +\d+ ms/,
  ],
  [`npm run test:fuzz -- ${FUZZERS.join(' ')} --seeds 1 --lines 5`, PASSED],
  ['npm run lint', / 0 violations$/m],
  ['npm run test:mutation -- src/ui', /^not in the core/m, 2],
  ['node tools/browsers/main.ts chromium', PASSED],
  ['node tools/memory.ts --hours 0.01', PASSED],
  ['npm run test:transcript -- e2e/transcripts/build-cache.txt --check', PASSED],
  ['npm run test:conformance -- transcript svc-01-basics', PASSED],
  ['node tools/projects/main.ts "hello from alpine"', PASSED],
  [
    'node tools/public-projects/main.ts tools/public-projects/testdata',
    /crashed: failed.*exited[^]*empty: failed.*empty page[^]*501[^]*placeholder answers: 50.0% of 2 repositories \(1 of 4/,
  ],
  ['node tools/packages/main.ts markupsafe', PASSED],
  ['npm run test:unit -- tools/unit-tests', /Tests +\d+ passed/],
  ['npm run typecheck', /tsconfig\.node\.json/],
  ['npm run format -- --check', /correct format/],
  ['npx playwright test --config e2e/pictures/playwright.config.ts --list', /the animation/],
  [`${DRYDOCK} labs src/sim/loop/demos/content/01-leader-crash.md`, /^1 proved, 0 failed$/m],
  ['npm run gen -- rehearsals --check 01-first-container', UP_TO_DATE],
  ['npm run gen -- stills --check leader-crash', UP_TO_DATE],
  [
    'npm run replay -- e2e/golden/7d17cb3f/04-firewall-and-daemon-json/link.txt --screens',
    /blocked: exit 28[^]*\n8c53364e10d7167f\n$/,
  ],
  ['npm run replay -- e2e/golden/752ef0b/07-back-in-time/link.txt', /^529c0eb403658f65\n$/m],
  [`npm run replay -- ${GOLDEN}/03-npm-express/link.txt`, /^219e35ce70f6279f\n$/m],
  [`npm run replay -- ${GOLDEN}/05-lab-half-done/link.txt --today --screens`, /5040 notes\/big/],
  [
    'npm run labs -- src/labs/content/1-containers/01-first-container --engine 28',
    /^1 proved, 0 failed$/m,
  ],
  ['node tools/trace.ts --seed 1 --nodes 2 --until 20 --host worker', HASH],
  ['npm run translations -- es', /es: \d+ missing, \d+ stale, 0 wrong/],
  ['npm run gen -- limits --check', UP_TO_DATE],
  ['npm run gen -- support --check', UP_TO_DATE],
  ['npm run gen -- engine-api --check', UP_TO_DATE],
  ['npm run gen -- pip-names --check', UP_TO_DATE],
  ['node tools/measure-figures.ts --no-measure', UP_TO_DATE],
  ['node tools/projects/main.ts no-such-project', /^Nothing was tested/m, 1],
  ['node tools/clients/main.ts no-such-client', /^no such client/m, 2],
  // This needs the real Compose, which is rarely installed.
  ['node tools/compose/main.ts --program no-such-compose', /To install it: /, 2],
  // Actually running this command takes minutes, so only its help is tested here. installed.spec.ts covers
  // the rest.
  ['npm run gen:release -- --help', /^Usage: /m],
  // This needs Debian's apt and its package index.
  ['npm run gen -- package-sizes --no-such-flag', /^Usage: /m, 2],
  // These build the page again, which would disturb the other commands. The workflows run them.
  ['node e2e/install/start-smoke.ts --help', /^Usage: /m],
  ['npm run build:site', /^expected one FOLDER\n\nUsage: /m, 2],
  [`npm run build:release -- v0.0.0 "${scratch}/release"`, /^The tag v0.0.0 doesn't match/m, 2],
  ['npm test -- --step no-such-step', /^Usage: /m, 2],
  ['npm run test:fuzz -- --no-such-flag', /^Usage: /m, 2],
  ['npm run try -- --help', /--fail-on/],
  ['npm run real -- --help', /--sessions/],
  ['node tools/real/fuzz.ts 9-1', /^invalid seed or range: 9-1\n\nUsage: /m, 2],
];

const COMMANDS: readonly Command[] = [
  [`${DRYDOCK} labs ${COURSE}`, /slides\.md\n[^]*^2 proved, 0 failed$/m],
  ['node tools/clients/main.ts dockerode', PASSED],
  [`${DRYDOCK} --help`, /^ {2}labs /m],
  [`${DRYDOCK} --version`, new RegExp(`^${RegExp.escape(about.version)}\n$`)],
  [`${DRYDOCK} try docs/stacks/no-restart.yml --nodes 1 --fail-on outage`, /never comes back/i, 1],
  [`${DRYDOCK} real --help`, /--sessions/],
  [`${DRYDOCK} compare no-such-lab`, /no such file, folder or built-in lab/, 2],
  [`${DRYDOCK} grade ${CLASS}/assignment.json ${CLASS}/ann.json --today`, /^Ann +3\/3 /m],
  [`${DRYDOCK} grades e2e/golden/samples/gradebook.jsonl`, /^Ana Núñez +8 /m],
  [`${DRYDOCK} labs ${GOLDEN}/own-lab --read`, /^2 read, 0 failed$/m],
  [
    `${SITE} --course ${COURSE} --repo=ann/shop=${COURSE} && ${SITE}`,
    /^(?=[^]*\d+ files)[^]*Removed the course my-course.*\nRemoved the repository \S+ann\/shop /,
  ],
  ['node --test-reporter=tap docs/examples/swarm-backup.test.mjs', /^# pass [1-9]/m],
  [`${DRYDOCK} site --single "${scratch}/one.html"`, /one\.html \([\d.]+ MB\)/],
];

/** Commands that run until Ctrl-C. The pattern extracts the server's address, where `path` must respond. */
const SERVERS: readonly (readonly [line: string, prints: RegExp, path: string, answers: string])[] =
  [
    ['npm start -- --port 0', /ready at http:\/\/(\S+)\//, '/', '<title>Drydock'],
    ['npm run dev -- --host 127.0.0.1', /Local: +http:\/\/(\S+)\//, '/src/main.tsx', 'import'],
    ['npm run serve -- --nodes 1 --port 0', /tcp:\/\/(\S+)\s/, '/_ping', 'OK'],
    [`${DRYDOCK} --port 0 --no-open`, /ready at http:\/\/(\S+)\//, '/', '<title>Drydock'],
    [`${DRYDOCK} serve --nodes 1 --port 0`, /tcp:\/\/(\S+)\s/, '/_ping', 'OK'],
    [
      `${DRYDOCK} class --host 127.0.0.1 --port 0 --state "${scratch}/class"`,
      /http:\/\/(\S+)\/join/,
      '/join',
      '<title>Drydock',
    ],
  ];

/**
 * The npm scripts that aren't tested here, because the test driver runs them itself or they need real
 * engines.
 */
const ELSEWHERE = /^(build|package|prepare|real:.*)$/;

const programs: Program[] = [];
afterAll(async () => {
  for (const program of programs) await program.interrupt();
  rmSync(scratch, { recursive: true, force: true });
});

function start(line: string): Program {
  programs.push(new Program(line, root));
  return programs.at(-1)!;
}

const scriptsIn = (text: string) =>
  [...text.matchAll(/\bnpm (?:run (?:--silent )?([a-z][\w:-]*)|(start|test)\b)/g)].map(
    ([, name, short]) => name ?? short!,
  );

test('every npm script is documented, and every documented one exists and is run', () => {
  const read = (file: string) => readFileSync(join(root, file), 'utf8');
  // The test driver and `npm start` both run this command.
  expect(about.scripts.build).toBe('vite build --configLoader native');
  expect(Object.keys(about.scripts).length).toBeLessThanOrEqual(30);
  const scripts = Object.keys(about.scripts).filter((name) => name !== 'prepare');
  const documented = scriptsIn(read('CONTRIBUTING.md') + read('docs/develop/testing.md'));
  expect(documented).toEqual(expect.arrayContaining(scripts));
  const pages = globSync(['*.md', 'docs/**/*.md'], { cwd: root });
  const named = pages.flatMap((file) => scriptsIn(read(file)));
  expect(named.filter((name) => !scripts.includes(name))).toEqual([]);
  const run = [...TOOLS, ...COMMANDS, ...SERVERS].flatMap(([line]) => scriptsIn(line));
  expect(scripts.filter((name) => !ELSEWHERE.test(name) && !run.includes(name))).toEqual([]);
});

async function testServer([line, prints, path, answers]: (typeof SERVERS)[number]): Promise<void> {
  const server = start(line);
  const [, address] = await server.prints(prints);
  const text = await (await fetch(`http://${address}${path}`)).text();
  expect(text).toContain(answers);
  if (answers.startsWith('<title>')) {
    const [script] = /assets\/first-page-[^"]+\.js/.exec(text)!;
    const { headers } = await fetch(`http://${address}/${script}`);
    expect(headers.get('Content-Encoding')).toBe('gzip');
  }
  await server.interrupt();
}

// `npm start` runs alone, because it rebuilds the page that other commands read.
test.for(SERVERS.slice(0, 1))('%s', testServer);
test.concurrent.for(SERVERS.slice(1).filter(([line]) => !IS_GATE || line.startsWith(DRYDOCK)))(
  '%s',
  testServer,
);

const PLAYED = [...(IS_GATE ? [] : TOOLS), ...COMMANDS];

test.concurrent.for(PLAYED)('%s', async ([line, prints, exitCode = 0], { expect: check }) => {
  const program = start(line);
  check(await program.ended, program.output).toBe(exitCode);
  check(program.output).toMatch(prints);
});
