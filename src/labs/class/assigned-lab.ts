/** The entry of one lab in a new assignment. The page and `drydock site` must make the same one. */
import { english } from '../../i18n';
import type { Lab } from '../lab/lab';
import { chooseVariation, type FileList } from '../variants/variation';
import type { Assignment } from './assignment';
import { examFlaws } from './exam';

interface Chosen {
  readonly files: FileList;
  readonly lab: Lab;
  readonly counted: readonly number[];
}

/** Throws an error for the teacher. */
export async function assignedLab(
  { files, lab, counted }: Chosen,
  { varies, isExam }: { readonly varies: boolean; readonly isExam: boolean },
  isSolvable: (variant: Lab) => Promise<boolean>,
): Promise<Assignment['labs'][number]> {
  const flaws = isExam ? examFlaws(files) : [];
  if (isExam && counted.every((step) => flaws[step]))
    throw new Error(english`“${lab.title}” has no selected step that can count in an exam`);
  // An exam deals out a lab's own variations, if it has any.
  const isVaried = isExam ? !lab.variation : varies;
  return {
    files: [...new Map(files)],
    counted: counted.filter((step) => !flaws[step]),
    ...(isVaried && { varies: await chooseVariation(files, isSolvable) }),
  };
}
