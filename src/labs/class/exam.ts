/** The students' copy of an assignment, and the steps that can count in an exam (docs/reference/courses.md). */
import { english } from '../../i18n/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import { isSameCommand } from '../progress/command-attempts.ts';
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import { usedFiles } from '../format/used-files.ts';
import { filesDigest } from '../released/digest.ts';
import { RELEASED_LABS } from '../released/releases.ts';
import { withoutSolutions } from './without-solutions.ts';
import type { LabStep } from '../lab/lab.ts';
import type { Assignment } from './assignment.ts';
import { faultStepsOf } from './exam-faults.ts';
import { examFiles, sealedFiles, variationFor, variationsIn } from './exam-paper.ts';
import type { Terms } from '../variants/terms.ts';
import type { FileList } from '../variants/variation.ts';

/** The settings of the teacher's copy. Why? is off too, because its fixes are solutions. */
export const EXAM_SETTINGS = {
  version: 2,
  exam: 'teacher',
  allowsHints: false,
  allowsSolutions: false,
  allowsWhy: false,
} as const;

/** In the students' copy of a built-in lab that had sample answers. Its hash of the text shows a later edit. */
const BUILT_IN_FILE = '.drydock-built-in';
const textDigest = (files: ReadonlyMap<string, string>) =>
  filesDigest([[LAB_FILE, files.get(LAB_FILE) ?? '']]);

function isBuiltIn(files: ReadonlyMap<string, string>): boolean {
  if (files.has(BUILT_IN_FILE)) return files.get(BUILT_IN_FILE) === textDigest(files);
  const digest = filesDigest([...files]);
  return RELEASED_LABS.some((lab) => lab.digest === digest);
}

/** A lab's files for students. An assignment of an earlier release may have others besides. */
export function studentFiles(files: FileList, allowsSolutions = false): [string, string][] {
  const given = new Map(files);
  // Short links name a built-in lab by its hash, and its solutions are public anyway.
  if (isBuiltIn(given)) {
    const bare = withoutSolutions(given, true);
    return bare === given ? [...given] : [...new Map(bare).set(BUILT_IN_FILE, textDigest(bare))];
  }
  const used = usedFiles(given.get(LAB_FILE) ?? '', given);
  return [...withoutSolutions(used, allowsSolutions)];
}

/** Whether a copy of a lab has solutions besides the commands that it shows. */
export function hasSolutions(files: FileList): boolean {
  const given = new Map(files);
  return withoutSolutions(given) !== given;
}

/** The assignment as students get it. Except in an exam, it grades like the teacher's copy. */
export const studentCopy = oncePer((assignment: Assignment): Assignment => {
  if (assignment.exam) return assignment.exam === 'teacher' ? sealed(assignment) : assignment;
  if (assignment.showsSamples) return assignment;
  const own = (files: FileList) => studentFiles(files, assignment.allowsSolutions);
  const labs = assignment.labs.map((lab) => ({
    ...lab,
    files: own(lab.files),
    ...(lab.earlier && { earlier: lab.earlier.map(own) }),
  }));
  const digests = (all: Assignment['labs']) =>
    String(all.map(({ files, earlier = [] }) => [files, ...earlier].map(filesDigest)));
  return digests(labs) === digests(assignment.labs) ? assignment : { ...assignment, labs };
});

function sealed({ everyTermOf: _, ...assignment }: Assignment): Assignment {
  const labs = assignment.labs.map(({ files, counted, varies, beginning }) => {
    const faultSteps = variationsIn(files).map(faultStepsOf);
    return {
      files: sealedFiles(files),
      counted,
      ...(varies && { varies }),
      ...(faultSteps.flat().length > 0 && { faultSteps }),
      ...(beginning && { beginning }),
    };
  });
  return { ...assignment, ...EXAM_SETTINGS, exam: 'student', labs };
}

/** The steps of a student's lab that call for a fault, from the students' copy. */
export function faultStepsIn({ labs }: Assignment, { part, variant }: Terms): number[] {
  const { files, faultSteps } = labs[part]!;
  return faultSteps?.[variationFor(files, variant) - 1] ?? [];
}

export const NEEDS_TEACHER_COPY = english`this is the students’ copy of an exam, which has no answers. Grade with the teacher’s copy`;

/** A reason why passing a step would show nothing. */
export type ExamFlaw = 'no-behavior' | 'shows-solution';

/** For each step of a lab, what keeps it from counting in an exam. */
export function examFlaws(written: FileList): (ExamFlaw | undefined)[] {
  const files = new Map(examFiles(written, ''));
  return parseLab('exam', files.get(LAB_FILE)!, files).steps.map(flawOf);
}

function flawOf({ parts, checks, solution }: LabStep): ExamFlaw | undefined {
  if (parts.some(({ kind }) => kind === 'question' || kind === 'open')) return undefined;
  if (checks.length === 0) return 'no-behavior';
  const isShown = (text: string) =>
    parts.some((part) => part.kind === 'command' && isSameCommand(part.command.text, text));
  const needsWork = solution.some((line) => {
    if (line.kind === 'chaos') return !isShown(`chaos ${line.line}`);
    return line.kind === 'command' && !isShown(line.command.text);
  });
  return needsWork || solution.length === 0 ? undefined : 'shows-solution';
}
