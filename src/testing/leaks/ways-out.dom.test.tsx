/**
 * Nothing private leaves by itself: each source of marked secrets, through each way out, with default
 * settings.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cleanup, render, waitFor } from '@testing-library/react';
import { strToU8, zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { button, click, downloaded, expectText, fetched, field, valueOf } from '../dom.ts';
import { readSnapshots } from '../../backend/snapshots/read.ts';
import { Classroom } from '../../bin/class/classroom.ts';
import { ClassStore } from '../../bin/class/store.ts';
import { courseFiles } from '../../bin/course/read-course.ts';
import { snapshotFiles } from '../../host/node/snapshots.ts';
import { EXAM_SETTINGS, type Assignment } from '../../labs/class/index.ts';
import { StackTrial, type Report } from '../../model/try/index.ts';
import { siteLabFiles } from '../../../tools/build/site-lab-files.ts';
import { dropLab } from '../../ui/app/drop/lab-drop.ts';
import { dropProject } from '../../ui/app/drop/project-drop.ts';
import { ShareStack } from '../../ui/app/try/ShareStack.tsx';
import { runLink } from '../../ui/app/try/Watch.tsx';
import { writtenFiles } from '../../ui/class/scorm/package-files.ts';
import { answerRequest } from '../../ui/class/student/live.ts';
import { changeWork, ownAssignment } from '../../ui/class/student/records.ts';
import { writeWork } from '../../ui/class/student/work-file.ts';
import { Assign } from '../../ui/class/teacher/Assign.tsx';
import { HandOut } from '../../ui/class/teacher/HandOut.tsx';
import { useTeach } from '../../ui/class/teacher/teach-store.ts';
import { reportOf } from '../../ui/errors/report.ts';
import { openForeignLab } from '../../ui/guide/lab-editor/foreign.ts';
import { linkOf } from '../../ui/guide/lab-editor/lab-files.ts';
import { readForeignLab } from '../../ui/guide/lab-editor/read-foreign.ts';
import { currentRun, keepRun } from '../../ui/runs/go-on.ts';
import { exportRun } from '../../ui/runs/my-runs.ts';
import { openRun } from '../../ui/sharing/open-run.ts';
import { Share } from '../../ui/sharing/Share.tsx';
import { simulated, startSession } from '../../ui/state/cluster.ts';
import { useCluster } from '../../ui/state/cluster-store.ts';
import { syncState } from '../../ui/state/cluster-waits.ts';
import { saveRunNow } from '../../ui/state/run/change-run.ts';
import { assignmentOf } from '../class/scripted-student.ts';
import { SMALL_LAB } from '../class/small-lab.ts';
import { entriesOf } from '../dropped-entries.ts';
import { inlinePool, planOf } from '../stack-trials.ts';
import { decoded } from './decode.ts';
import { LAB, PROJECT, STACK, type Files } from './marked.ts';
import { expectNoTokens } from './random-project.ts';

type Content = string | Uint8Array;
type Way = readonly [name: string, send: () => Promise<Content | Iterable<Content>>];

const TEMPORARY = mkdtempSync(join(tmpdir(), 'drydock-leaks-'));

const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

function onDisk(files: Files): string {
  const folder = mkdtempSync(join(TEMPORARY, 'folder-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const RUN_WAYS: Way[] = [
  [
    'Share’s link',
    async () => {
      render(<Share />);
      await waitFor(async () => expect(await valueOf('Link to this run')).toContain('#run='));
      return valueOf('Link to this run');
    },
  ],
  [
    'Share’s file',
    async () => {
      render(<Share />);
      await waitFor(async () => expect((await button('Save as a file')).disabled).toBe(false));
      return downloaded('Save as a file');
    },
  ],
  [
    'Export in My runs',
    async () => {
      await saveRunNow();
      render(<button onClick={() => void exportRun(currentRun()!)}>Export</button>);
      return downloaded('Export');
    },
  ],
  ['a bug report', () => reportOf([])],
  [
    'the cluster that a teacher asks for',
    async () => {
      await answerRequest(true);
      return fetched.mock.lastCall![1]!.body as string;
    },
  ],
];

/** A live class stores the same text automatically. */
async function handIn(): Promise<string> {
  const own = ownAssignment(assignmentOf([[['lab.md', SMALL_LAB]]]), 'Ann');
  await saveRunNow();
  changeWork(own.parts[0]!.terms, () => ({ run: currentRun(), steps: {} }));
  return (await writeWork(own)).text;
}

const snapshotOf = (option: 'image' | 'repo') => async () =>
  snapshotFiles(readSnapshots({ [option]: [`owner/app=${onDisk(PROJECT)}`] })).values();

let report: Report;
let findingLink: string;

async function playStack(): Promise<void> {
  const trial = new StackTrial(planOf('', { files: STACK, nodes: 1 }), inlinePool());
  report = await trial.play({}, ({ kind }) => kind.includes('killed'));
  const replay = await trial.replay(report.findings[0]!);
  findingLink = await runLink(replay, {});
  // Earlier releases stored a finding's run with its secrets.
  await openRun({ run: replay.run, lines: [], lab: null });
}

const shareStack = () => render(<ShareStack report={report} onClose={() => undefined} />);

const zipOf = (files: Files) =>
  zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));

/** The address that the page goes to. */
async function dropOnPage(entry: FileSystemEntry): Promise<string> {
  vi.spyOn(location, 'reload').mockReturnValue();
  location.hash = '';
  await dropLab([entry]);
  return location.href;
}

const LAB_FOLDER = () => entriesOf(below('volumes', LAB))[0]!;
let homework: Assignment;

async function assignLab(): Promise<void> {
  render(<Assign />);
  const items = [{ webkitGetAsEntry: LAB_FOLDER }];
  const dataTransfer = { files: [new File([], 'volumes')], items };
  dispatchEvent(Object.assign(new Event('drop'), { dataTransfer }));
  await expectText('doesn’t use them: .env, grades-2026.csv, private/exam-answers.md');
  await click('Make the assignment');
  await field('Link for your students');
  homework = useTeach.getState().assignment!;
  cleanup();
}

const NO_FILES = { page: '', launcher: '', files: [], parts: {}, labs: [], translations: [] };

const handOutWays = (assignment: () => Assignment): Way[] => {
  const handOut = () => render(<HandOut assignment={assignment()} />);
  return [
    ['the students’ link', () => (handOut(), valueOf('Link for your students'))],
    ['the students’ file', () => (handOut(), downloaded('Download file'))],
    ['a SCORM package', async () => zipOf(writtenFiles(assignment(), NO_FILES, []))],
    [
      'a live class',
      async () => {
        const store = new ClassStore(onDisk({}));
        const classroom = new Classroom(store);
        const sent: Content[] = [];
        await classroom.assign(assignment());
        const send = (message: unknown, shared: Content = '') =>
          void sent.push(JSON.stringify(message), shared);
        const student = { send, close: vi.fn() };
        await classroom.fromStudent(
          student,
          { type: 'join', code: store.state.code, name: 'Ann' },
          '',
        );
        await store.save();
        return sent;
      },
    ],
  ];
};

const courseWith = (setting: string) => async () => {
  const week = `---\n${setting}: volumes\n---\n# Week 1\n\n- Learn.\n`;
  const course = { 'course.md': '# Docker\n', '1/week.md': week, ...below('1/volumes', LAB) };
  return (await courseFiles([join(onDisk(below('docker', course)), 'docker')])).files.values();
};

interface Source {
  readonly name: string;
  readonly prepare?: () => Promise<unknown>;
  /** The harmless marker that each way must deliver. */
  readonly control: string;
  readonly ways: readonly Way[];
  /** Whether the solutions are meant to travel too. */
  readonly hasSolutions?: true;
}

const SOURCES: readonly Source[] = [
  {
    name: 'a project',
    prepare: () => dropProject(entriesOf(below('shop', PROJECT))),
    control: 'seenProject',
    ways: [
      ...RUN_WAYS,
      ['a hand-in', handIn],
      ['a site’s --image', snapshotOf('image')],
      ['a site’s --repo', snapshotOf('repo')],
    ],
  },
  {
    name: 'a stack',
    prepare: playStack,
    control: 'seenStack',
    ways: [
      ['the report’s link', () => (shareStack(), valueOf('Link to this stack'))],
      ['a finding’s link', async () => findingLink],
      ...RUN_WAYS,
    ],
  },
  {
    name: 'a stack’s report',
    control: 'What would break stack.yml',
    ways: [['its HTML file', () => (shareStack(), downloaded('Save the report as HTML'))]],
  },
  {
    name: 'a lab’s folder',
    control: 'seenLab',
    hasSolutions: true,
    ways: [
      ['the link of a drop', () => dropOnPage(LAB_FOLDER())],
      ['the link of a zip file', () => dropOnPage(entriesOf({ 'a.zip': zipOf(LAB) })[0]!)],
      [
        'the run of an earlier release’s link',
        async () => {
          location.hash = linkOf(new Map(Object.entries(LAB)));
          return (await readForeignLab('')).files!.values();
        },
      ],
      ['a site’s labs', async () => siteLabFiles(onDisk(below('volumes', LAB))).values()],
      ['a course’s practice lab', courseWith('labs')],
    ],
  },
  {
    name: 'an assigned lab',
    prepare: assignLab,
    control: 'seenLab',
    ways: [...handOutWays(() => homework), ['a course', courseWith('assignment')]],
  },
  {
    name: 'an assignment of an earlier release',
    control: 'seenLab',
    ways: handOutWays(() => ({ ...assignmentOf([Object.entries(LAB)]), allowsSolutions: false })),
  },
  {
    name: 'an exam',
    control: 'seenLab',
    ways: [
      ...handOutWays(() => ({ ...assignmentOf([Object.entries(LAB)]), ...EXAM_SETTINGS })),
      ['a course', courseWith('exam')],
    ],
  },
];

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true });
  await keepRun();
  await syncState();
});
afterAll(async () => {
  await simulated().stop();
  rmSync(TEMPORARY, { recursive: true });
});

describe('random tokens', () => {
  test.each(['image', 'repo'])('stay out of --%s', (option) =>
    expectNoTokens(10, async (files) =>
      snapshotFiles(readSnapshots({ [option]: [`owner/app=${onDisk(files)}`] })).values(),
    ),
  );

  test('stay out of the link of a drop', async () => {
    let count = 0;
    await expectNoTokens(2, async (files) => {
      await dropProject(entriesOf(below(`random${count++}`, files)));
      const link = (await RUN_WAYS[0]![1]()) as string;
      cleanup();
      return [link];
    });
  });
});

describe.each(SOURCES)('$name', ({ prepare, control, ways, hasSolutions }) => {
  beforeAll(async () => void (await prepare?.()));

  test.each(ways)('keeps its secrets out of %s', async (_, send) => {
    const sent = await send();
    const parts =
      typeof sent === 'string' || ArrayBuffer.isView(sent) ? [sent as Content] : [...sent];
    const text = parts.map(decoded).join('\n');
    const secrets = text.match(hasSolutions ? /hush(?!Solution)[A-Z]\w*/g : /hush[A-Z]\w*/g);
    expect({ secrets: [...new Set(secrets)], hasControl: text.includes(control) }).toEqual({
      secrets: [],
      hasControl: true,
    });
  });
});

test('the page names what a dropped lab left out, after the reloads that open it', async () => {
  await dropOnPage(LAB_FOLDER());
  expect(await openForeignLab('')).toEqual({});
  expect((await openForeignLab('')).lab?.title).toBe('Volumes');
  expect(useCluster.getState().notice).toMatch(
    /: \.env, grades-2026\.csv, private\/exam-answers\.md$/,
  );
});
