/**
 * Random actions in two tabs of a teacher and two tabs of a student, without Web Locks. No action may disappear,
 * unless a later one replaced the same value.
 */
import * as fc from 'fast-check';
import { onTestFinished, test, vi } from 'vitest';
// oxlint-disable-next-line import/no-unassigned-import
import '../dom.ts';
import type { Assignment } from '../../labs/class/index.ts';
import { assignmentOf } from './scripted-student.ts';
import { examOf } from './small-exam.ts';
import { GOALS, QUESTIONS, StudentTabs, TWO_TABS_LAB } from './student-tabs.ts';
import { OTHER_BROWSER, TeacherTabs } from './teacher-tabs.ts';

interface School {
  readonly student: StudentTabs;
  readonly teacher: TeacherTabs;
}

const STEPS = [...GOALS, ...QUESTIONS];
const HOMEWORK = assignmentOf([[['lab.md', TWO_TABS_LAB]]]);
const EXAM = examOf(TWO_TABS_LAB, STEPS);

/** A counterexample prints each action with its arguments. */
function action<Args extends unknown[]>(
  name: string,
  args: { [K in keyof Args]: fc.Arbitrary<Args[K]> },
  run: (school: School, ...args: Args) => unknown,
) {
  return fc.tuple<Args>(...args).map((values) => ({
    run: (school: School) => run(school, ...values),
    toString: () => `${name}(${values.join(', ')})`,
  }));
}

const tab = fc.nat(1);
const place = fc.constantFrom(0, 1, OTHER_BROWSER);
const row = fc.nat(2);
const step = fc.constantFrom(...STEPS);
const goal = fc.constantFrom(...GOALS);
const question = fc.constantFrom(...QUESTIONS);
const stepOrTotal = fc.constantFrom(undefined, ...STEPS);
const share = fc.constantFrom(undefined, 0, 0.5, 1);
const text = fc.constantFrom('', 'Good', 'Late');

const ACTION = fc.oneof(
  action('pass', [tab, goal], ({ student }, ...args) => student.pass(...args)),
  action('answer', [tab, question, fc.nat(2)], ({ student }, ...args) => student.answer(...args)),
  action('reload student', [tab], ({ student }, own) => student.reload(own)),
  action('close student', [tab], ({ student }, own) => student.close(own)),
  action('hand in', [tab], async ({ student, teacher }, to) =>
    teacher.add(to, await student.handIn()),
  ),
  action('collect', [tab], async ({ student, teacher }, to) =>
    teacher.add(to, await student.handIn(), 'seat1'),
  ),
  action('finish replays', [], ({ teacher }) => teacher.finishReplays()),
  action('correct', [place, row, stepOrTotal, share], ({ teacher }, ...args) =>
    teacher.correct(...args),
  ),
  action('comment', [place, row, text], ({ teacher }, ...args) => teacher.comment(...args)),
  action('change points', [place, step, fc.nat(4)], ({ teacher }, ...args) =>
    teacher.changePoints(...args),
  ),
  action('rule', [place, question, fc.boolean()], ({ teacher }, ...args) => teacher.rule(...args)),
  action('change term', [place, fc.constantFrom('Fall', 'Spring')], ({ teacher }, ...args) =>
    teacher.changeTerm(...args),
  ),
  action('save backup', [tab], ({ teacher }, from) => teacher.saveBackup(from)),
  action('merge', [tab], ({ teacher }, into) => teacher.merge(into)),
  action('reload teacher', [tab], ({ teacher }, own) => teacher.reload(own)),
  action('finish writes', [], ({ teacher }) => teacher.finishWrites()),
  action('deliver messages', [], ({ teacher }) => teacher.deliver()),
);

async function play(assignment: Assignment, actions: readonly { run(school: School): unknown }[]) {
  const student = new StudentTabs(assignment);
  const teacher = new TeacherTabs(assignment);
  const wait = () => vi.setSystemTime(Date.now() + 1000);
  await student.forget();
  await teacher.start();
  try {
    for (const each of actions) {
      wait();
      await each.run({ student, teacher });
    }
    wait();
    teacher.add(0, await student.handIn());
    await teacher.check();
  } finally {
    await teacher.stop();
  }
}

async function check(seed: number, numRuns: number): Promise<void> {
  vi.useFakeTimers({ toFake: ['Date'] });
  vi.spyOn(navigator, 'locks', 'get').mockReturnValue(undefined as never);
  onTestFinished(() => void vi.useRealTimers());
  const actions = fc.array(ACTION, { maxLength: 60, size: 'max' });
  await fc.assert(fc.property(fc.constantFrom(HOMEWORK, EXAM), actions, play), {
    seed,
    numRuns,
  });
}

test('no action in two tabs disappears', () => check(1, 15));
test('no action disappears in many more histories', { tags: ['slow'] }, () => check(2, 300));
