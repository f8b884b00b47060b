/**
 * An author's lab without its solutions and sample answers. Work is recorded by the positions of a step's parts,
 * so the text must still split into the same parts.
 */
import { writePo } from '../../i18n/po.ts';
import { markdownNodes } from '../format/markdown-nodes.ts';
import { readSettings } from '../format/front-matter.ts';
import { isOpenQuestion, sampleStart } from '../format/open-question.ts';
import { passageText } from '../format/passage-text.ts';
import { piecesOf } from '../format/pieces.ts';
import { plainText } from '../format/plain-text.ts';
import { languageOfFile } from '../format/po-files.ts';
import { AS_CODE, LAB_FILE, Problems, SOLUTION_FILE } from '../format/problems.ts';
import { readLab, type LabFiles, type LabReading } from '../format/read-lab.ts';
import { applyVariation } from '../format/variations.ts';
import { openQuestionIn } from '../lab/lab.ts';
import { currentEntries, filledFor } from '../translation/overlay.ts';
import { labPassages } from '../translation/passages.ts';

/** `accept` and `reject` blocks are other solutions, which only verification plays. */
const SOLUTIONS = new Set(['solution', 'accept', 'reject']);

/** A line's part in a solution block or a sample answer. A `spare` fence separates nothing. */
type Role = 'content' | 'fence' | 'spare' | 'other';

function readingsOf(text: string, files: LabFiles): LabReading[] {
  const first = readLab('', text, files);
  const others = { length: (first.lab?.variation?.count ?? 1) - 1 };
  return [first, ...Array.from(others, (_, i) => readLab('', text, files, i + 2))];
}

/** The role of each line in one variation. It is undefined for a blank line, and one that the variation lacks. */
function rolesIn(written: string[], { lab, problems }: LabReading, keepsSolutions: boolean) {
  const { format = 1, variation } = lab ?? {};
  const ignored = new Problems('', format === 1);
  const { lines } = applyVariation([...written], variation?.number ?? 1, ignored);
  const roles = lines.map((line): Role | undefined => (line.trim() === '' ? undefined : 'other'));
  lines.fill('', 0, readSettings(lines, format, ignored).length);
  const nodes = markdownNodes(lines, ignored);
  const fences = new Map(nodes.map((node) => [node.start + 1, node]));
  const asCode = problems.filter(({ text }) => text.startsWith(AS_CODE)).map(({ line }) => line);
  const { pieces } = piecesOf(lines, nodes, { format }, ignored);
  const isSolution = (i: number) => {
    const piece = pieces[i];
    return !keepsSolutions && piece?.kind === 'block' && SOLUTIONS.has(piece.block);
  };
  for (const [i, piece] of pieces.entries()) {
    if (piece.kind !== 'block') continue;
    if (isOpenQuestion(piece, format))
      for (let at = sampleStart(piece); at < piece.lines.length; at++)
        roles[piece.line + at] &&= 'content';
    if (!isSolution(i)) continue;
    const { start, end, parent } = fences.get(piece.line)!;
    // Students see such a block as part of the text.
    if (asCode.some((line) => start < line && line <= end)) continue;
    let first = i;
    while (isSolution(first - 1)) first--;
    const separates = pieces[first - 1]?.kind === 'prose' && pieces[i + 1]?.kind === 'prose';
    const fence = separates || parent ? 'fence' : 'spare';
    for (let at = start; at < end; at++)
      roles[at] &&= at === start || at > start + piece.lines.length ? fence : 'content';
  }
  return roles;
}

/** Everything in a lab but its solutions, sample answers and line numbers. */
const outline = (readings: readonly LabReading[]) =>
  JSON.stringify(
    readings.map(({ lab }) => lab),
    (key, value: unknown) =>
      /^(solution|alternatives|sample|line)$/.test(key) ? undefined : value,
  );

function textWithout(text: string, files: LabFiles, keepsSolutions: boolean): string {
  const written = plainText(text, new Problems('')).split('\n');
  const readings = readingsOf(text, files);
  const roles = readings.map((reading) => rolesIn(written, reading, keepsSolutions));
  const isOnly = (at: number, ...wanted: Role[]) =>
    roles.some((own) => own[at]) && roles.every((own) => !own[at] || wanted.includes(own[at]));
  if (!written.some((_, at) => isOnly(at, 'content'))) return text;
  const without = (...gone: Role[]) => written.filter((_, at) => !isOnly(at, ...gone)).join('\n');
  const bare = without('content', 'spare');
  return outline(readingsOf(bare, files)) === outline(readings) ? bare : without('content');
}

/** Keeps the translations of the lab's text, without comments and outdated entries, which may quote a solution. */
function translationOf(po: string, language: string, readings: readonly LabReading[]): string {
  const variations = readings.flatMap(({ lab }) =>
    lab
      ? { fill: filledFor(lab), texts: new Set(labPassages(lab).map(({ source }) => source)) }
      : [],
  );
  const entries = currentEntries(po)
    .filter(({ source }) =>
      variations.some(({ fill, texts }) => texts.has(passageText(fill(source)))),
    )
    .map(({ source, translation }) => ({ source, translation }));
  return writePo(entries, language);
}

/** Whether a lab has a sample answer. A long lesson is slow to parse, so its text is searched first. */
export function hasSamples(files: LabFiles): boolean {
  const text = files.get(LAB_FILE) ?? '';
  if (!/question\s+open/i.test(text)) return false;
  return readingsOf(text, files).some(({ lab }) =>
    lab?.steps.some((step) => openQuestionIn(step)?.sample),
  );
}

/** Returns `files` itself if the lab has nothing to leave out. Sample answers never stay. */
export function withoutSolutions(files: LabFiles, keepsSolutions = false): LabFiles {
  if (keepsSolutions && !hasSamples(files)) return files;
  const kept = new Map(
    [...files].filter(([path]) => keepsSolutions || path.toLowerCase() !== SOLUTION_FILE),
  );
  const written = files.get(LAB_FILE) ?? '';
  const text = textWithout(written, kept, keepsSolutions);
  if (text === written && kept.size === files.size) return files;
  return withPrunedTranslations(kept.set(LAB_FILE, text));
}

/** Removes the translations of whatever the lab's text lacks. */
export function withPrunedTranslations(files: LabFiles): LabFiles {
  const kept = new Map(files);
  let readings: LabReading[] | undefined;
  for (const [path, po] of files) {
    const language = languageOfFile(path);
    if (!language) continue;
    readings ??= readingsOf(files.get(LAB_FILE) ?? '', files);
    kept.set(path, translationOf(po, language, readings));
  }
  return kept;
}
