/** The labs that a teacher has picked, and the assignment made from them. */
import { refuseWrongTranslations } from '../../../labs/translation/review.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';
import { openQuestionIn, translationsOf } from '../../../labs/index.ts';
import { formatList, t } from '../../../i18n/index.ts';
import { parseRun } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import {
  assignedLab,
  beginningOf,
  checkedAssignment,
  EXAM_SETTINGS,
  filesDigest,
  gradableSteps,
  isGradable,
} from '../../../labs/class/index.ts';
import type { Assignment, FileList, Variation } from '../../../labs/class/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import {
  builtInFiles,
  LAB_FILE,
  languageOfFile,
  parseLab,
  readDemo,
  sortOutFiles,
  type LabFiles,
} from '../../../labs/texts.ts';
import { verifyLab } from '../../../labs/writing.ts';
import { readRun } from '../../state/run/read-run.ts';

import { fetchLab } from '../../guide/lab-editor/fetch-lab.ts';
import { PageMachines, type CreateCluster } from '../../guide/lab-editor/page-machines.ts';
import { isPacked, labFolders, unpackTexts } from '../../guide/lab-editor/unpack.ts';
import { builtInSource } from './built-in-source.ts';

export interface PickedLab {
  /** A built-in lab's ID, a site lab's URL, or the name of the teacher's file. */
  readonly key: string;
  readonly files: FileList;
  readonly lab: Lab;
  readonly counted: readonly number[];
  /** The files in the lab's folder that it doesn't use. */
  readonly leftOut?: readonly string[];
}

export interface Choices extends Pick<
  Assignment,
  'title' | 'allowsHints' | 'allowsSolutions' | 'allowsWhy'
> {
  readonly varies: boolean;
  readonly isExam: boolean;
}

export function picked(key: string, files: LabFiles): PickedLab {
  const demo = readDemo(key, files.get(LAB_FILE) ?? '')?.demo;
  if (demo) throw new Error(t`“${demo.title}” is a demo, which has nothing to grade`);
  const lab = parseLab(key, files.get(LAB_FILE) ?? '', files);
  // Grading by hand takes time, so a built-in lab's open question counts only if the teacher selects it.
  const counted = gradableSteps(lab).filter(
    (i) => !(labCard(key) && openQuestionIn(lab.steps[i]!)),
  );
  return { key, files: [...files], lab, counted };
}

export const pickBuiltIn = async (id: string): Promise<PickedLab> =>
  picked(id, await builtInFiles(id));

/** Reads a Markdown file, or a zip file of labs. */
export async function pickOwn(file: File): Promise<PickedLab[]> {
  const found = isPacked(file.name)
    ? labFolders(unpackTexts(file.name, new Uint8Array(await file.arrayBuffer())))
    : new Map([['', new Map([[file.name, await readTextFile(file)]])]]);
  if (found.size === 0) throw new Error(t`${file.name} contains no lab`);
  return Promise.all(
    [...found].map(([folder, files]) => pickedExternal(file.name + folder, files)),
  );
}

export async function pickHosted(url: string): Promise<PickedLab> {
  const found = await fetchLab(url);
  if ('collection' in found) throw new Error(t`${url} is a list of labs, not a lab`);
  return pickedExternal(url, found);
}

export async function pickedExternal(key: string, files: LabFiles): Promise<PickedLab> {
  const { importLab } = await import('../../../labs/import/index.ts');
  const names = [...files.keys()];
  const main = names.find((name) => name.toLowerCase() === LAB_FILE) ?? names[0]!;
  const imported = importLab(files);
  const own = imported
    ? { files: new Map([[LAB_FILE, imported.text]]), leftOut: [] }
    : sortOutFiles(files, main);
  const pick = { ...picked(key, own.files), leftOut: own.leftOut };
  refuseWrongTranslations(new Map(pick.files));
  return pick;
}

/** Throws an error for the teacher if the result isn't a valid assignment. */
export async function makeAssignment(
  picks: readonly PickedLab[],
  { varies, isExam, ...choices }: Choices,
  onProgress: (title: string) => void,
): Promise<Assignment> {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  const id = Array.from(bytes, (byte) => (byte % 36).toString(36)).join('');
  const labs: Assignment['labs'] = [];
  for (const pick of picks) {
    const { key, lab } = pick;
    onProgress(lab.title);
    const assigned = await assignedLab(pick, { varies, isExam }, isSolvable);
    const start = lab.run === undefined ? undefined : readRun(lab.run);
    if (typeof start === 'string') throw new Error(start);
    const beginning = start && beginningOf(parseRun(start.run)!);
    const translations = isExam && labCard(key) ? await translationsOf(lab) : [];
    labs.push({
      beginning,
      ...assigned,
      files: [...new Map([...assigned.files, ...translations])],
    });
  }
  const practice: Assignment = {
    drydock: 'assignment',
    version: 1,
    id,
    ...choices,
    multilingual: true,
    labs,
  };
  return checkedAssignment({ ...practice, ...(isExam && EXAM_SETTINGS) });
}

/** Replaces the built-in labs of earlier releases, whose text may describe another screen. Edited labs stay. */
export async function withCurrentLabs(assignment: Assignment): Promise<Assignment> {
  const labs: Assignment['labs'] = [];
  for (const lab of assignment.labs) {
    // An exam has its labs' translations among their files.
    const [id, digest] =
      (await builtInSource(lab.files.filter(([path]) => !languageOfFile(path)))) ?? [];
    const current = id === undefined ? undefined : await pickBuiltIn(id);
    if (!current || filesDigest(current.files) === digest) {
      labs.push(lab);
      continue;
    }
    const old = picked(current.key, new Map(lab.files));
    const chosen = new Set(lab.counted.map((step) => old.lab.steps[step]!.id));
    // New steps count only if the teacher left none out.
    const isWhole = old.counted.every((step) => lab.counted.includes(step));
    const counted = current.lab.steps.flatMap((step, i) =>
      (chosen.has(step.id) ? isGradable(step) : isWhole && current.counted.includes(i)) ? i : [],
    );
    const { title, allowsHints, allowsSolutions, exam } = assignment;
    const choices = { title, allowsHints, allowsSolutions, varies: !!lab.varies, isExam: !!exam };
    labs.push(...(await makeAssignment([{ ...current, counted }], choices, () => undefined)).labs);
  }
  return { ...assignment, labs };
}

export async function isSolvable(lab: Lab, create?: CreateCluster): Promise<boolean> {
  const cluster = new PageMachines(lab, create);
  try {
    await cluster.start(undefined);
    for await (const { failures } of verifyLab(lab, cluster)) if (failures.length > 0) return false;
    return true;
  } finally {
    await cluster.stop();
  }
}

export function describeVariation({ names, ports, nodes }: Variation): string {
  const [first, second] = nodes.map((number) => `node${number}`);
  const parts = [
    names.length > 0 && t`names (${names.join(', ')})`,
    ports.length > 0 && t`ports (${ports.join(', ')})`,
    nodes.length > 0 && t`the node that fails (${first} or ${second})`,
  ].filter((part) => part !== false);
  return parts.length === 0
    ? t`This lab’s names and ports can’t vary, but each run is marked with its student.`
    : // translators: parts is a list such as "names (web) and ports (80)". It can follow a colon.
      t`Students get different ${formatList(parts)}.`;
}
