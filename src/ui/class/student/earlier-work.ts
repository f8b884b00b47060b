/**
 * Migration of shared computers. Releases before 1.5 kept every student's work in the first student's storage:
 * under another assignment, under another variant, or set aside with the name as its label.
 */
import { passesIn, plainName, readAssignment, variantOf } from '../../../labs/class/index.ts';
import { OWN_PREFIX } from '../../kit/own-storage.ts';
import { openRunStore } from '../../runs/open-store.ts';
import { RUNS_DATABASE, RunStore } from '../../runs/run-store.ts';
import { localEntries, read, removeFirstStudents, write } from './record-storage.ts';
import { ASSIGNMENT, EARLIER_ATTEMPT, NAME, STARTED, WORK, workAt, workIn } from './records.ts';

/** Holds the runs of work that was set aside, where My runs doesn't list them. */
const ASIDE_DATABASE = 'drydock-aside';
const RECORD = /^drydock\.(?:work\.(\w+)\.|aside\.(\w+)\.([^/]*)\/)((\w*)\.\d+)$/;

/** The first student's records of work. `label` is set if the work was set aside. */
const earlierWork = () =>
  localEntries().flatMap(([key, text]) => {
    const [, current, aside, label, lab, variant] = RECORD.exec(key) ?? [];
    if (lab === undefined || label === encodeURIComponent(EARLIER_ATTEMPT)) return [];
    return { key, text, id: (current ?? aside)!, label, lab, variant, run: workIn(text)?.run };
  });

/** Copies before it deletes, so an interruption loses nothing. */
async function moveRun(id: string | undefined, from: string, to: RunStore): Promise<void> {
  if (id === undefined) return;
  const source = await RunStore.open(from);
  const whole = await source.read(id);
  if (whole) {
    await to.write(whole.kept, whole.piece);
    await source.delete(id);
  }
  source.close();
}

/** Takes the runs of work that was set aside out of My runs. Resolves to their IDs. */
export async function hideAsideRuns(): Promise<string[]> {
  const ids = earlierWork().flatMap(({ label, run }) => (label !== undefined && run) || []);
  try {
    for (const id of ids) {
      const aside = await RunStore.open(ASIDE_DATABASE);
      await moveRun(id, RUNS_DATABASE, aside).finally(() => aside.close());
    }
  } catch {
    // The next visit tries again.
  }
  return ids;
}

/** Moves the work that was done under this name to the current student's storage. */
export async function reclaimWork(name: string): Promise<void> {
  const first = new Map(localEntries());
  const isNamed = (id: string) => plainName(first.get(NAME + id) ?? '') === plainName(name);
  const hasVariant = (id: string, variant: string | undefined) => {
    const assignment = readAssignment(first.get(ASSIGNMENT + id) ?? '');
    const inUse = variantOf(assignment, first.get(NAME + id) ?? '', first.get(STARTED + id));
    return variant !== inUse && variant === variantOf(assignment, name);
  };
  const moved = new Set<string>();
  const left = new Set<string>();
  for (const { key, text, id, label, lab, variant, run } of earlierWork()) {
    try {
      const isMine =
        label === undefined
          ? OWN_PREFIX !== '' && (isNamed(id) || hasVariant(id, variant))
          : label === encodeURIComponent(plainName(name));
      if (!isMine) continue;
      const from = label === undefined ? RUNS_DATABASE : ASIDE_DATABASE;
      await moveRun(run, from, await openRunStore());
      const target = `${WORK}${id}.${lab}`;
      if (passesIn(workIn(text)) >= passesIn(workAt(target))) await write(target, text);
      await removeFirstStudents(key);
      moved.add(id);
    } catch {
      // The work stays where it is, until the name is entered again.
      left.add(id);
    }
  }
  if (OWN_PREFIX === '') return;
  for (const key of first.keys()) {
    const id = key.slice(NAME.length);
    if (!key.startsWith(NAME) || left.has(id) || !(moved.has(id) || isNamed(id))) continue;
    const assignment = first.get(ASSIGNMENT + id);
    if (assignment && !read(ASSIGNMENT + id)) await write(ASSIGNMENT + id, assignment);
    await write(key, name);
    if (!isNamed(id)) continue;
    await write(STARTED + id, first.get(STARTED + id) ?? '');
    for (const start of [NAME, STARTED])
      await removeFirstStudents(start + id).catch(() => undefined);
  }
}
