/** Seeded slips in the Compose and stack files of the labs and the manual. `SLIPS_SHOW=1` prints each miss. */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { RELEASES } from '../../src/api/versions/index.ts';
import { allLabs } from '../../src/labs/built-in/every-lab.ts';
import { encodeUtf8, RandomStream } from '../../src/lib/base/index.ts';
import { verdictOn, type Project } from '../../src/model/why/mistakes/project.ts';
import { diagnose } from '../../src/model/why/mistakes/search.ts';
import { mistakeText } from '../../src/model/why/mistakes/words.ts';
import { IS_GATE } from '../../src/testing/sample.ts';
import { SLIPS } from './slips.ts';

const PATH = '/root/shop/compose.yaml';
/** Slips of each kind for each file and loader. */
const ROUNDS = IS_GATE ? 1 : 5;

const labFiles = allLabs()
  .flatMap((lab) => [
    ...lab.setup,
    ...lab.steps.flatMap(({ setup, parts }) => [...setup, ...parts]),
  ])
  .flatMap((each) =>
    each.kind === 'file' && /\.ya?ml$/.test(each.file.path) ? each.file.text : [],
  );
const manualFiles = Object.values(
  import.meta.glob<string>('../../docs/stacks/*.yml', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

const reading = (text: string) => (path: string) => (path === PATH ? encodeUtf8(text) : undefined);

/** Each file with each loader that accepts it. */
function* usesOf(texts: readonly string[], random: RandomStream) {
  for (const text of new Set(texts))
    for (const loader of ['compose', 'stack'] as const) {
      const releases = loader === 'stack' ? RELEASES : RELEASES.slice(1);
      const projects = releases
        .map((release): Project => ({ loader, release, files: [PATH], cwd: '/root', env: {} }))
        .filter((project) => !diagnose(project, reading(text)).error);
      for (let round = 0; round < ROUNDS && projects.length > 0; round++)
        yield { text, project: projects[random.below(projects.length)]! };
    }
}

function tally(texts: readonly string[]) {
  const random = new RandomStream(1, 'slips');
  const counts = { refused: 0, named: 0, restored: 0 };
  for (const { text, project } of usesOf(texts, random))
    for (const [kind, slip] of Object.entries(SLIPS)) {
      const lines = text.split('\n');
      const all = lines.flatMap(
        (line, at) => (/^ *[^ #]/.test(line) && slip(lines, at, random)) || [],
      );
      const slipped = all[random.below(all.length || 1)];
      const broken = slipped?.lines.join('\n') ?? text;
      const { error, mistakes, corrected } = diagnose(project, reading(broken));
      if (!slipped || !error) continue;
      const fixed = corrected?.get(PATH);
      if (fixed !== undefined)
        expect(verdictOn(project, reading(fixed)).error, broken).toBeUndefined();
      const said = mistakes.map((each) => `${each.line}: ${mistakeText(each)}`).join('\n');
      expect(said, broken).not.toMatch(/undefined|``/);
      const isNamed = mistakes[0]?.line === slipped.at + 1;
      const isRestored = fixed !== undefined && isDeepStrictEqual(parse(fixed), parse(text));
      counts.refused++;
      counts.named += Number(isNamed);
      counts.restored += Number(isRestored);
      if (!process.env['SLIPS_SHOW'] || (isNamed && isRestored)) continue;
      const near = slipped.lines.slice(Math.max(0, slipped.at - 2), slipped.at + 3).join('\n');
      process.stdout.write(
        `## ${kind}, ${project.loader}, line ${slipped.at + 1}\n${near}\n${said}\n`,
      );
    }
  if (process.env['SLIPS_SHOW']) process.stdout.write(`${JSON.stringify(counts)}\n`);
  return counts;
}

function check(texts: readonly string[]): void {
  const { refused, named, restored } = tally(texts);
  expect(refused).toBeGreaterThan(100 * ROUNDS);
  expect(named / refused).toBeGreaterThanOrEqual(0.95);
  expect(restored / refused).toBeGreaterThanOrEqual(0.85);
}

test("a slip in a lab's file is named and corrected", () => check(labFiles), 120_000);
test("so is one in the manual's stacks", { tags: ['slow'] }, () => check(manualFiles));
