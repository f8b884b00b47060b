/**
 * Short links, which name an assignment's built-in labs instead of containing them. A hash of each lab ensures
 * that students get exactly the text that the teacher grades with.
 */
import * as z from 'zod/mini';
import { english } from '../../i18n/index.ts';
import { LINK_MAX_LENGTH, packText } from '../files/index.ts';
import { filesDigest } from '../released/digest.ts';
import {
  ASSIGNMENT,
  ASSIGNMENT_HASH,
  assignmentHash,
  assignmentJson,
  readAssignment,
  writeAssignment,
  type Assignment,
} from './assignment.ts';
import { studentFiles } from './exam.ts';
import { hasSamples } from './without-solutions.ts';

const SHORT = z.object({
  version: z.literal(2),
  /** For each lab, its built-in ID and hash, or null if `assignment` has its files. */
  builtIn: z.array(z.nullable(z.tuple([z.string().check(z.regex(/^[\w-]+$/)), z.string()]))),
  assignment: ASSIGNMENT,
});

/** A version of a built-in lab. */
export type BuiltInSource = readonly [id: string, digest: string];

/** Like `assignmentHash`. `sources` names each lab that is a built-in lab, or the students' copy of one. */
export function shortHash(whole: Assignment, sources: readonly (BuiltInSource | undefined)[]) {
  // A built-in lab comes with its solutions.
  if (whole.exam || !sources.some(Boolean)) return assignmentHash(whole);
  const builtIn = whole.labs.map((_, i) => sources[i] ?? null);
  const labs = whole.labs.map((lab, i) => (sources[i] ? { ...lab, files: [] } : lab));
  const short = { drydock: 'assignment', version: 2, builtIn, assignment: { ...whole, labs } };
  const hash = ASSIGNMENT_HASH + packText(JSON.stringify(short));
  return hash.length > LINK_MAX_LENGTH ? undefined : hash;
}

/**
 * Like `readAssignment`, but also reads short links. `kept` finds a copy from an earlier visit, which still has
 * the labs' text after the site has been updated.
 */
export async function openAssignment(
  text: string,
  builtInVersion: (id: string, digest?: string) => Promise<ReadonlyMap<string, string>>,
  kept?: (id: string) => Assignment | undefined,
): Promise<Assignment> {
  const { data } = SHORT.safeParse(assignmentJson(text));
  if (!data) return readAssignment(text);
  const { assignment, builtIn } = data;
  const known = kept?.(assignment.id);
  for (const [i, lab] of assignment.labs.entries()) {
    const [id, digest] = builtIn[i] ?? [];
    if (id === undefined) continue;
    lab.files = known?.labs[i]?.files ?? [];
    if (filesDigest(lab.files) !== digest) lab.files = [...(await builtInVersion(id, digest))];
    if (filesDigest(lab.files) !== digest)
      throw new Error(
        english`the link needs another release’s version of the lab “${id}”. Use the assignment’s file instead`,
      );
    if (hasSamples(new Map(lab.files)))
      lab.files = studentFiles(lab.files, assignment.allowsSolutions);
  }
  return readAssignment(writeAssignment(assignment));
}
