/** The wording of build previews and of tried improvements. */
import { formatList, formatNumber, t, translated } from '../../i18n/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { sizeText } from '../host/sizes.ts';
import { MIN_SAVED_BYTES } from './candidates.ts';
import type { Improvement } from './improve.ts';
import { MAX_LINES, type Preview, type PreviewStep } from './preview.ts';

export interface LineMark {
  readonly line: number;
  /** A warning goes below its line, and the others beside it. */
  readonly kind: 'cached' | 'rebuilt' | 'plain' | 'warning';
  readonly text: string;
}

function rebuiltText({ cause }: PreviewStep, steps: readonly PreviewStep[]): string {
  switch (cause?.kind) {
    case 'parent': {
      const line = steps.find(({ id }) => id === cause.step)?.lines[0];
      return t`Rebuilt: follows line ${line}`;
    }
    case 'files': {
      const path = cause.files[0]?.path.replace(/^\//, '');
      const more = cause.total - 1;
      return more > 0 ? t`Rebuilt: ${path} and ${more} more changed` : t`Rebuilt: ${path} changed`;
    }
    case 'argument':
      return t`Rebuilt: the value of ${cause.name} changed`;
    case 'instruction':
      return t`Rebuilt: edited or moved`;
    case 'base':
      return t`Rebuilt: its base changed`;
    case 'disabled':
      return t`Rebuilt: the cache is off`;
    default:
      return t`Rebuilt: not in the cache`;
  }
}

function verdictOf(step: PreviewStep, { steps }: Preview): [LineMark['kind'], string] | undefined {
  const { state, instruction, bytes } = step;
  if (state === 'hit') return ['cached', t`Cached`];
  if (state === 'miss') return ['rebuilt', rebuiltText(step, steps)];
  if (state === 'running') return ['plain', t`Didn't finish`];
  if (instruction !== 'FROM') return state === 'done' ? ['plain', t`No layer`] : undefined;
  if (state === 'unused') return ['plain', t`Skipped: unused stage`];
  return bytes ? ['plain', t`Base image`] : undefined;
}

/** Hidden files count as hints, because a build doesn't print them. */
export function marksOf(preview: Preview, showsHidden: boolean): LineMark[] {
  const marks: LineMark[] = [];
  for (const step of preview.steps) {
    const [kind, verdict] = verdictOf(step, preview) ?? [];
    const size = step.bytes === undefined ? '' : ` · ${sizeText(step.bytes)}`;
    if (kind) marks.push({ line: step.lines[0], kind, text: `${verdict}${size}` });
  }
  const warn = (line: number, text: string) => marks.push({ line, kind: 'warning', text });
  for (const { line = 1, rule, text } of preview.warnings) warn(line, `${rule}: ${text}`);
  for (const { added, hidden, bytes, secrets } of showsHidden ? preview.waste : []) {
    const line = added.lines[0];
    const at = hidden.lines[1];
    const size = sizeText(bytes);
    for (const path of secrets.slice(0, 3))
      warn(
        at,
        t`This only hides ${path}. Anyone with the image can read it in the layer of line ${line}.`,
      );
    if (bytes >= 10 * MIN_SAVED_BYTES)
      warn(at, t`This hides ${size} that the layer of line ${line} still stores.`);
  }
  return marks;
}

export function summaryOf({ outcome, error, steps, image }: Preview): string {
  if (outcome === 'too-long') return t`No preview: the file has over ${MAX_LINES} lines or 100 kB.`;
  if (outcome === 'unfinished') return t`The preview stopped, because the build didn't finish.`;
  if (error) {
    const { line, text } = error;
    const reason = translated(text.replace(/^.*parse error (on )?line \d+: /, ''));
    return line ? t`Line ${line} doesn't build yet: ${reason}` : t`No preview yet: ${reason}`;
  }
  const count = (wanted: string) => steps.filter(({ state }) => state === wanted).length;
  const cached = count('hit');
  const built = count('miss');
  const counts = t`Next build: ${cached} cached, ${built} to build`;
  return image ? `${counts} · ${sizeText(image.bytes)}` : counts;
}

function titleOf(change: Improvement): string {
  switch (change.kind) {
    case 'ignore': {
      const names = formatList(change.names.map((name) => `\`${name}\``));
      return t`Add ${names} to \`.dockerignore\``;
    }
    case 'join':
      return t`Join lines ${change.first} to ${change.last} into one \`RUN\``;
    case 'reorder':
      return t`Install dependencies before you copy the code`;
    case 'stage':
      return t`Add a stage that keeps only \`${change.program}\``;
  }
}

function gainText({ gain }: Improvement): string {
  const seconds = (us: number) => formatNumber(Number((us / SECOND_US).toPrecision(2)));
  const format = { bytes: sizeText, rebuild: seconds, secrets: String }[gain.of];
  const before = format(gain.before);
  const after = format(gain.after);
  if (gain.of === 'secrets') return t`Hidden secret files: ${before} before, ${after} after.`;
  if (gain.of === 'rebuild')
    return t`Rebuild after a code change: ${before} s before, ${after} s after.`;
  const saved = sizeText(gain.before - gain.after);
  return t`Image layers: ${before} before, ${after} after (${saved} less).`;
}

export const improvementWords = (change: Improvement) => ({
  title: titleOf(change),
  gain: gainText(change),
  trial: change.works
    ? t`Tried on a copy: a container still runs as before.`
    : t`Tried on a copy: a container gets the same files.`,
});
