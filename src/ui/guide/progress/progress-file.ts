/** The file that carries lab progress to another browser (docs/reference/file-formats.md). */
import { form, plural, t } from '../../../i18n/index.ts';
import { EDITION } from '../../../labs/index.ts';
import {
  inCurrentEdition,
  readRecords,
  writeRecords,
  type LabRecord,
  type LabRecords,
} from '../../lab-state/lab-records.ts';
import { download } from '../../kit/download.ts';
import { isPracticeRecord, practiceIn } from '../practice/schedule.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { labCard } from '../../../labs/built-in/catalog-index.ts';
import { storedStep } from '../../../labs/progress/released-steps.ts';

const FORMAT = 'drydock-lab-progress';
/** Version 2 has no practice. Version 1 also counts the steps of the labs' first edition. */
const VERSION = 3;
const FILE_MAX_BYTES = 1_000_000;
const LAB_ID = /^[a-z\d][\w.-]{0,99}$/i;

const isCount = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** `run` and `isBegun` refer to this browser only, and the file's version implies `edition`. */
const FIELDS = Object.entries({
  step: isCount,
  stepId: (value: unknown) => value === undefined || typeof value === 'string',
  title: (value: unknown) => typeof value === 'string',
  steps: isCount,
  isDone: (value: unknown) => typeof value === 'boolean',
  fewest: (value: unknown) => value === undefined || isCount(value),
  practice: (value: unknown) => value === undefined || isPracticeRecord(value),
  touched: Number.isSafeInteger,
} satisfies Record<Exclude<keyof LabRecord, 'run' | 'isBegun' | 'edition'>, unknown>);

export const looksLikeProgress = (text: string): boolean =>
  new RegExp(`"format"\\s*:\\s*"${FORMAT}"`).test(text);

/** Skips corrupt records, so that the file always imports. */
export function exportProgress(): string {
  const valid = Object.entries(readRecords()).filter(([id, record]) => !flawOf(id, record));
  const labs = Object.fromEntries(valid.map(([id, record]) => [id, portable(record)]));
  // Earlier releases would drop the practice, so they must refuse a file that has any.
  const version = valid.some(([, { practice }]) => practice) ? VERSION : 2;
  return `${JSON.stringify({ format: FORMAT, version, labs }, null, 2)}\n`;
}

export const downloadProgress = (): void =>
  download(`${FORMAT}.json`, exportProgress(), 'application/json');

/** Merges a file into this browser's progress and returns a summary. If it throws, nothing has changed. */
export async function importProgress(file: Blob): Promise<string> {
  if (file.size > FILE_MAX_BYTES) throw new Error(t`a lab progress file can be up to 1 MB`);
  const imported = Object.entries(parseProgress(await readTextFile(file)));
  const records = new Map(Object.entries(readRecords()));
  for (const [id, record] of imported)
    records.set(id, merge(id, records.get(id) ?? record, record));
  if (!writeRecords(Object.fromEntries(records)))
    throw new Error(t`the browser does not let this page store it`);
  const count = imported.length;
  return plural(
    count,
    form`Imported the progress of ${count} lab.`,
    form`Imported the progress of ${count} labs.`,
  );
}

function parseProgress(text: string): LabRecords {
  let file: unknown;
  try {
    file = JSON.parse(text);
  } catch {
    if (looksLikeProgress(text)) throw new Error(t`it is incomplete or not valid JSON`);
  }
  if (!isObject(file) || file['format'] !== FORMAT)
    throw new Error(t`it is not a lab progress file`);
  const { version, labs } = file;
  if (typeof version === 'number' && version > VERSION)
    throw new Error(t`it is from a newer Drydock (format version ${version})`);
  if (version !== 1 && version !== 2 && version !== VERSION)
    throw new Error(t`its "version" is missing or invalid`);
  if (!isObject(labs)) throw new Error(t`its "labs" is missing or invalid`);
  const edition = version !== 1 && { edition: EDITION };
  const records = Object.fromEntries(
    Object.entries(labs).map(([id, record]) => {
      const flaw = flawOf(id, record);
      if (flaw) throw new Error(flaw);
      return [id, { ...portable(record as LabRecord), ...edition }];
    }),
  );
  return inCurrentEdition(records);
}

function flawOf(id: string, record: unknown): string | undefined {
  const lab = id.slice(0, 100);
  if (!LAB_ID.test(id)) return t`lab "${lab}" has an invalid name`;
  if (!isObject(record)) return t`lab "${lab}" has an invalid record`;
  const [field] = FIELDS.find(([name, isValid]) => !isValid(record[name])) ?? [];
  return field && t`lab "${lab}" has an invalid "${field}"`;
}

function portable(record: LabRecord): LabRecord {
  const { step, stepId, title, steps, isDone, fewest, practice, touched } = record;
  const results = { ...(fewest !== undefined && { fewest }), ...(practice && { practice }) };
  return { step, stepId, title, steps, isDone, ...results, touched };
}

/** The best of both: the later step and practice, done if either is, and the better score. Our run stays. */
function merge(id: string, ours: LabRecord, theirs: LabRecord): LabRecord {
  const ids = labCard(id)?.stepIds;
  const stepOf = (record: LabRecord) => (ids ? storedStep(id, ids, record) : record.step);
  const fewest = Math.min(ours.fewest ?? Infinity, theirs.fewest ?? Infinity);
  const [practice] = [ours, theirs]
    .flatMap((record) => practiceIn(record) ?? [])
    .sort((a, b) => b.at - a.at);
  return {
    ...(stepOf(theirs) > stepOf(ours) ? theirs : ours),
    ...(ours.run && { run: ours.run }),
    ...(theirs.step === 0 && { isBegun: true }),
    isDone: ours.isDone || theirs.isDone,
    ...(fewest < Infinity && { fewest }),
    ...(practice && { practice }),
    touched: Math.max(ours.touched, theirs.touched),
  };
}
