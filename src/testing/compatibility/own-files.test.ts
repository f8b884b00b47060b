/** Tests that labs, courses, articles, stack files and puzzle links of earlier releases keep their meaning. */
import { expect, test } from 'vitest';
import { articleFiles } from '../../bin/article/publish.ts';
import { verifyLabs } from '../../bin/labs/main.ts';
import { runTry } from '../../bin/try/main.ts';
import { endingText, errorText, stepText } from '../../model/puzzles/index.ts';
import { play, puzzleNamed } from '../../sim/experiments/puzzles/index.ts';
import { inlinePool } from '../stack-trials.ts';
import { outputOf } from './commands.ts';
import { goldenPath, PUZZLE_LINKS, readGolden } from './golden.ts';

test.each([
  ['own-lab', /es.po: 15 of 15 passages translated.*\n1 proved, 0 failed$/s],
  ['course/mini', /\n2 proved, 0 failed$/],
])('%s is verified', async (path, result) => {
  expect(await outputOf(() => verifyLabs([goldenPath('7b020bd7', path)], 'labs'))).toMatch(result);
});

test.each(['bakery.md', 'requests.md'])(
  '%s of 5835c5859 is verified',
  { tags: ['slow'] },
  async (name) => {
    const args = [goldenPath('5835c5859', 'own-lab', name)];
    expect(await outputOf(() => verifyLabs(args, 'labs'))).toMatch(/\n1 proved, 0 failed$/);
  },
);

test.each([
  ['own-lab', 2],
  ['article/queues.md', 1],
])('%s of ad7eff32e is verified', { tags: ['slow'] }, async (path, count) => {
  const output = await outputOf(() => verifyLabs([goldenPath('ad7eff32e', path)], 'labs'));
  expect(output).toMatch(new RegExp(`\\n${count} proved, 0 failed$`));
});

test('the article of ad7eff32e is published with its picture and figures', () => {
  const files = articleFiles([goldenPath('ad7eff32e', 'article/queues.md')]);
  // A site wraps an SVG in an image, where it can't run scripts.
  const [, inner = ''] =
    /base64,([^"]+)/.exec(String(files.get('articles/queues/stalls.svg'))) ?? [];
  expect(atob(inner)).toContain('M5 5h40v30H5z');
  expect(files.get('articles/queues/index.html')).toMatch(/ id="queue".* id="stove"/s);
});

test('the stack gets the same verdicts', async () => {
  const args = [goldenPath('7b020bd7', 'stack/stack.yml'), '--json', '--fail-on', 'outage'];
  const finding = (failure: RegExp, verdict: string): unknown =>
    expect.objectContaining({
      failure: expect.stringMatching(failure),
      verdict,
      service: expect.any(String),
      cause: expect.anything(),
    });
  expect(JSON.parse(await outputOf(() => runTry(args, inlinePool()), 1))).toMatchObject({
    stack: 'kiosk',
    nodes: 2,
    managers: 1,
    complete: true,
    assumptions: expect.any(Array),
    findings: expect.arrayContaining([
      finding(/node2/, 'down-until-someone-acts'),
      finding(/kill/i, 'outage'),
    ]),
  });
});

const CAFE = goldenPath('490d5d50', 'stack/stack.yml');
const tryCafe = async (flag: string, exitCode: number) =>
  JSON.parse(await outputOf(() => runTry([CAFE, '--json', flag], inlinePool()), exitCode)) as {
    readonly warnings: readonly { readonly kind: string }[];
    readonly findings: readonly object[];
    readonly patch?: object;
  };
const withKeys = (keys: string): unknown => expect.arrayContaining(keys.split(' '));

test(
  'the stack of 490d5d50 gets the same warnings, and fails on them',
  { tags: ['slow'] },
  async () => {
    const { accepted, warnings, ...expected } = JSON.parse(
      readGolden('490d5d50', 'stack/expected.json'),
    ) as { accepted: string[]; warnings: object[] };
    const words = { message: expect.any(String), remedy: expect.any(String) };
    const report = await tryCafe('--fail-on-warnings', 1);
    expect(report).toMatchObject({
      ...expected,
      headline: expect.any(String),
      todo: expect.any(Array),
    });
    for (const warning of warnings)
      expect(report.warnings).toContainEqual(expect.objectContaining({ ...warning, ...words }));
    expect(report.warnings.filter(({ kind }) => accepted.includes(kind))).toEqual([]);
    expect(Object.keys(report.findings[0]!)).toEqual(
      withKeys(
        'id alsoAffected atBest dependsOn failureKind causeKind outageSeconds errorSeconds recoverySeconds',
      ),
    );
  },
);

test('otherwise it passes, and gets advice and a patch', { tags: ['slow'] }, async () => {
  const { findings, patch } = await tryCafe('--advise', 0);
  expect(findings).toContainEqual(expect.objectContaining({ advice: expect.any(Object) }));
  expect(Object.keys(patch!)).toEqual(
    withKeys('changes notes diff file complete warnings findings worse'),
  );
});

test.each(PUZZLE_LINKS)('$link has the same outcome', ({ link, isSolved, movesPlayed, says }) => {
  const query = new URL(link).searchParams;
  const { isWon, steps, ending, error } = play(
    puzzleNamed(query.get('puzzle')!)!,
    query.get('moves')!,
  );
  expect([isWon, steps.length]).toEqual([isSolved, movesPlayed]);
  expect(
    error ? errorText(error) : ending ? endingText(ending) : stepText(steps.at(-1)!),
  ).toContain(says);
});
