/**
 * The making of a new assignment. The page and `drydock site` must make the same one, and `drydock labs` foretells
 * what they refuse. Each function throws an error for the teacher.
 */
import { english } from '../../i18n/index.ts';
import type { Lab } from '../lab/lab.ts';
import { chooseVariation, type FileList } from '../variants/variation.ts';
import { isGradable, readAssignment, writeAssignment, type Assignment } from './assignment.ts';
import { examFlaws, studentCopy } from './exam.ts';

interface Chosen {
  readonly files: FileList;
  readonly lab: Lab;
  readonly counted: readonly number[];
}

/** The indexes of the steps that can count. */
export function gradableSteps({ title, managers, steps }: Lab): number[] {
  if (managers)
    throw new Error(
      english`“${title}” starts as a ready-made swarm, which can’t be graded. Remove its managers setting, and run docker swarm init and docker swarm join in setup blocks`,
    );
  const gradable = steps.flatMap((step, i) => (isGradable(step) ? i : []));
  if (gradable.length === 0)
    throw new Error(
      english`“${title}” has no check or question to grade. Add a check or question block to a step`,
    );
  return gradable;
}

/** The indexes of those among `counted` that can count in an exam. */
export function examSteps({ files, lab, counted }: Chosen): number[] {
  const flaws = examFlaws(files);
  if (counted.every((step) => flaws[step]))
    throw new Error(
      english`“${lab.title}” has no step that can count in an exam. Add or select one with a question, or with a check of the cluster and a solution that the step doesn’t show`,
    );
  return counted.filter((step) => !flaws[step]);
}

/** The assignment as it will be read from its file. */
export function checkedAssignment(assignment: Assignment): Assignment {
  const made = readAssignment(writeAssignment(assignment));
  // The students' copy spells out each variation, so it can be the larger one.
  if (made.exam) readAssignment(writeAssignment(studentCopy(made)));
  return made;
}

export async function assignedLab(
  { files, lab, counted }: Chosen,
  { varies, isExam }: { readonly varies: boolean; readonly isExam: boolean },
  isSolvable: (variant: Lab) => Promise<boolean>,
): Promise<Assignment['labs'][number]> {
  // An exam deals out a lab's own variations, if it has any.
  const isVaried = isExam ? !lab.variation : varies;
  return {
    files: [...new Map(files)],
    counted: isExam ? examSteps({ files, lab, counted }) : [...counted],
    ...(isVaried && { varies: await chooseVariation(files, isSolvable) }),
  };
}
