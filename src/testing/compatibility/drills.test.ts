/** Drills: their syntax, their verdicts and limits, their grading, and the files that carry over. */
import 'fake-indexeddb/auto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openDB } from 'idb';
import { expect, test } from 'vitest';
import { playsOf } from '../../labs/authoring/plays.ts';
import { verifyLab } from '../../labs/authoring/verify.ts';
import { DrillSeries, inSandbox, playDrill } from '../../labs/checks/drills.ts';
import { examFiles } from '../../labs/class/exam-paper.ts';
import { Examination } from '../../labs/class/examination.ts';
import { partsOf, variantOf, type SubmittedPart } from '../../labs/class/index.ts';
import { Replayer } from '../../labs/class/replayer.ts';
import { parseLab, readLab } from '../../labs/format/read-lab.ts';
import { parseRun } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { keptProject } from '../../ui/lab-state/kept-projects.ts';
import { assignmentOf, doAssignment } from '../class/scripted-student.ts';
import { labCluster } from '../lab-cluster.ts';

const golden = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../../e2e/golden/format-3', name), 'utf8');
const TEXT = golden('drills.md');
const LAB = parseLab('x', TEXT);

const labWith = (drill: string, format = 3) =>
  readLab('x', `---\nformat: ${format}\nnodes: 1\n---\n## Step\n\`\`\`drill ${drill}\n\`\`\`\n`);

async function verdictOf(script: string) {
  const sandbox = await labCluster(LAB).sandbox!();
  return playDrill(
    labWith(`Title\n${script}`).lab!.steps[0]!.checks[0]!.drill!,
    inSandbox(sandbox),
  );
}

test('the golden lab passes, with each drill on a fresh copy, and rejects a wrong solution', async () => {
  expect(readLab('x', TEXT)).toMatchObject({
    problems: [],
    lab: { project: '/root/site', chapter: 2, steps: [{ show: { download: '/root/site' } }] },
  });
  const results = [];
  for (const { lab } of playsOf(() => LAB))
    results.push(...(await Array.fromAsync(verifyLab(lab, labCluster(lab)))));
  expect(results).toMatchObject([
    { failures: [], proved: 2 },
    { failures: [], rejection: expect.stringMatching(/^An uploaded file is gone: curl.* 404$/) },
  ]);
});

test.each([
  ['\ncheck node1$ true', 'a drill needs a title'],
  ['Title\nnode1$ true', 'a drill must end with a check'],
  ['Title\nhint Look.\ncheck node1$ true', 'a hint must follow its check'],
  ['Title\ncheck service web 2/2\ncheck node1$ true', 'not understood'],
])('the drill %j is refused', (drill, message) => {
  expect(labWith(drill).problems).toMatchObject([{ text: expect.stringContaining(message) }]);
});

test('an exam keeps its drills, without their hints or an earlier chapter’s files', () => {
  const paper = new Map(examFiles([['lab.md', TEXT]], '')).get('lab.md')!;
  const { steps, chapter } = parseLab('x', paper);
  expect([steps[0]!.checks.length, chapter]).toEqual([2, undefined]);
  expect(paper).not.toContain('hint');
});

test('an earlier format shows a drill as code', () => {
  expect(labWith('Title\ncheck node1$ true', 2).lab!.steps[0]!.checks).toEqual([]);
});

test('a check knows how the last command ended, and the shell keeps its state', async () => {
  const script = [
    'node1$ cd /tmp; word=late',
    'node1$ sleep 2; echo "$word # "; pwd; false',
    'check node1$ unmet $status $seconds $output',
  ];
  expect(await verdictOf(script.join('\n'))).toMatchObject({
    kind: 'failed',
    seen: '1 2 late # /tmp',
    subject: { type: 'command' },
  });
});

test('drills play their common start once, and end as they would alone', async () => {
  const start = 'node1$ cd /tmp; word=$RANDOM\ncheck node1$ sleep 1\nnode1$ echo $word; false';
  const drills = ['touch first', 'echo $word; ls'].flatMap((line) =>
    [`node1$ ${line}\n`, ''].map(
      (more) =>
        labWith(`T\n${start}\n${more}check node1$ unmet $status $output`).lab!.steps[0]!.checks[0]!
          .drill!,
    ),
  );
  const series = new DrillSeries(inSandbox(await labCluster(LAB).sandbox!()), drills);
  const played: number[] = [];
  for (const drill of drills)
    expect(await series.play(drill, (index) => played.push(index))).toEqual(
      await playDrill(drill, inSandbox(await labCluster(LAB).sandbox!())),
    );
  expect(played.filter((index) => index < 3)).toEqual([0, 1, 2]);
});

test.each([
  ['node1$ sleep 1d', 'endless'],
  ['check node1$ sleep 1d', 'limit'],
  ['chaos crash node7', 'stuck'],
])('%s gives no verdict', async (line, kind) => {
  expect(await verdictOf(`${line}\ncheck node1$ true`)).toMatchObject({
    kind: 'unknown',
    doubt: { kind },
  });
});

test('grading replays a drill at the instant of its run', { tags: ['slow'] }, async () => {
  const assignment = assignmentOf([[['lab.md', TEXT]]]);
  const [part] = partsOf(assignment, variantOf(assignment, 'Ann'));
  const stateOf = async (work: SubmittedPart) => {
    const replayer = new Replayer('inline');
    const examination = new Examination(part!, work, parseRun(work.run)!, replayer);
    await replayer.within(Infinity, async () => {
      await replayer.load(work.run);
      await examination.replay();
    });
    replayer.stop();
    return examination.cells((_, answer) => answer as never)[0]!.state;
  };
  const [right] = await doAssignment(assignment, 'Ann');
  const mistype = (line: string) => line.replace('html:/usr', 'html:/srv');
  const [wrong] = await doAssignment(assignment, 'Ann', { mistype });
  expect(await stateOf(right!)).toBe('passed');
  expect(await stateOf(wrong!)).toBe('failed');
  expect(await stateOf({ ...wrong!, steps: right!.steps })).toBe('unconfirmed');
});

test('a kept project opens', async () => {
  const { database, store, key, value } = JSON.parse(golden('kept-project.json'));
  const [file] = value.files;
  const db = await openDB(database, 1, { upgrade: (made) => void made.createObjectStore(store) });
  await db.put(store, { ...value, files: [{ ...file, data: Uint8Array.from(file.data) }] }, key);
  db.close();
  const { files } = (await keptProject(key))!;
  expect(files.map(({ path, data }) => [path, decodeUtf8(data)])).toEqual([
    ['api/Dockerfile', 'FROM node\n'],
  ]);
});
