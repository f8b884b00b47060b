/** Recognition of a built-in lab among an assignment's labs. */
import { openQuestionIn } from '../../../labs/index.ts';
import { cardTitled } from '../../../labs/built-in/catalog-index.ts';
import {
  filesDigest,
  studentFiles,
  type FileList,
  type BuiltInSource,
} from '../../../labs/class/index.ts';
import { builtInVersion, RELEASED_LABS } from '../../../labs/released/index.ts';
import { LAB_FILE, readLab } from '../../../labs/texts.ts';

/** The version of the built-in lab that these files are, with or without its sample answers. */
export async function builtInSource(files: FileList): Promise<BuiltInSource | undefined> {
  const digest = filesDigest(files);
  const released = RELEASED_LABS.find((each) => each.digest === digest);
  if (released) return [released.id, digest];
  const { lab } = readLab('', new Map(files).get(LAB_FILE) ?? '', new Map(files));
  const id = lab && cardTitled(lab.title)?.id;
  if (id === undefined) return undefined;
  const isOpen = lab!.steps.some(openQuestionIn);
  const earlier = RELEASED_LABS.filter((each) => isOpen && each.id === id).toReversed();
  for (const version of [undefined, ...earlier]) {
    const whole = [...(await builtInVersion(id, version?.digest).catch(() => []))];
    const copies = isOpen ? [studentFiles(whole), studentFiles(whole, true)] : [];
    if ([whole, ...copies].some((each) => filesDigest(each) === digest))
      return [id, filesDigest(whole)];
  }
  return undefined;
}
