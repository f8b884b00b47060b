/** The rows of the picture: layers with their instructions, in stacks that branch where images differ. */
import type { BuildStage, BuildStepPlan } from '../../../api/index.ts';
import {
  firstMisses,
  isFirstBuild,
  stepState,
  type BuildView,
  type StepState,
} from '../../../model/host/index.ts';
import type { Transfer } from './activity.ts';
import { totalOf, type Span } from './entries.ts';
import type { ImageModel } from './image-model.ts';

export type Verdict = StepState | Transfer | 'built' | 'first-miss';

export interface Row {
  /** Equal for a layer that two images share. */
  readonly key: string;
  readonly text: string;
  readonly bytes?: number | undefined;
  /** Undefined for a step that has no layer in the image. */
  readonly span?: Span<ImageModel> | undefined;
  readonly step?: BuildStepPlan | undefined;
  readonly verdict?: Verdict | undefined;
  /** The number of rows that were folded into this one. */
  readonly count?: number;
}

export interface Stack {
  /** Lowest first. */
  readonly rows: readonly Row[];
  /** The stacks that stand side by side on these rows. */
  readonly above: readonly Stack[];
  readonly image?: ImageModel | undefined;
  readonly stage?: BuildStage;
}

/** A file takes at least one disk block. */
const BLOCK = 4096;

export const bytesOf = (rows: readonly Row[]) => rows.reduce((sum, r) => sum + (r.bytes ?? 0), 0);
export const rowsIn = ({ rows, above }: Stack): Row[] => [...rows, ...above.flatMap(rowsIn)];
export const columnsIn = ({ above }: Stack): number =>
  above.reduce((sum, stack) => sum + columnsIn(stack), 0) || 1;

export function layerRows(image: ImageModel, transfers: readonly Transfer[] = []): Row[] {
  return image.layers.map(({ chain, createdBy, size }, i) => ({
    key: chain,
    text: createdBy,
    bytes: size,
    span: { image, first: i, last: i },
    verdict: transfers[i],
  }));
}

/** Joins stacks so that the rows that they have in common appear once. */
export function shareRows(stacks: readonly Stack[]): Stack {
  const first = stacks[0]!;
  if (stacks.length === 1) return first;
  const rows = first.rows.filter(({ key }, i) => stacks.every((s) => s.rows[i]?.key === key));
  const groups = new Map<string | number, Stack[]>();
  stacks.forEach((stack, i) => {
    const own = stack.rows.slice(rows.length);
    const key = own[0]?.key ?? i;
    groups.set(key, [...(groups.get(key) ?? []), { ...stack, rows: own }]);
  });
  return { rows, above: [...groups.values()].map(shareRows) };
}

/** The layer that each step created. The history is matched from the top, because its start is the base's. */
function layersOfSteps({ layers, settings }: ImageModel, steps: readonly BuildStepPlan[]) {
  const found = new Map<BuildStepPlan, number>();
  let below = layers.length;
  let unused = settings.length;
  for (const step of steps.toReversed()) {
    const { instruction } = step;
    if (!/^(RUN|COPY|ADD|WORKDIR)$/.test(instruction)) continue;
    const empty = settings.findLastIndex(
      ({ text, after }, i) => i < unused && after === below && text.startsWith(instruction),
    );
    const text = layers[below - 1]?.createdBy;
    if (empty >= 0) unused = empty;
    // The classic builder records an exec-form RUN without the instruction's name.
    else if (text !== undefined && (instruction === 'RUN' || text.startsWith(instruction)))
      found.set(step, --below);
  }
  return found;
}

/** A build's stages side by side. The last stack is the image, including the stages that it is based on. */
export function buildStack(build: BuildView, image?: ImageModel, transfers?: Transfer[]): Stack {
  const { stages } = build.plan;
  const lineage: BuildStage[] = [];
  for (let at = stages.findLast(({ used }) => used); at && !lineage.includes(at);) {
    lineage.unshift(at);
    at = stages.find(({ id }) => id === lineage[0]!.baseStage);
  }
  const isFirst = isFirstBuild(build);
  const misses = firstMisses(build);
  const rowOf = (step: BuildStepPlan): Row => {
    const state = stepState(build, step);
    const miss = isFirst ? 'built' : misses.includes(step) ? 'first-miss' : 'miss';
    const verdict = transfers || state === 'done' ? undefined : state === 'miss' ? miss : state;
    return { key: step.id, text: step.text, step, verdict };
  };
  const steps = lineage.flatMap((stage) => stage.steps);
  const layers = image ? layerRows(image, transfers) : [];
  const made = image && layersOfSteps(image, steps);
  const base = layers.slice(0, layers.length - (made?.size ?? 0));
  const rows = steps.flatMap((step, i): Row[] => {
    if (i === 0 && base.length > 0) return base.map((row) => ({ ...row, step }));
    const row = rowOf(step);
    const layer = layers[made?.get(step) ?? -1];
    return [{ ...layer, ...row, verdict: row.verdict ?? layer?.verdict }];
  });
  const others = stages
    .filter((stage) => !lineage.includes(stage))
    .map((stage) => ({
      stage,
      above: [],
      rows: stage.steps.map((step) => ({
        ...rowOf(step),
        bytes: build.steps.get(step.id)?.bytes || undefined,
      })),
    }));
  const own = { rows, above: [], image };
  return others.length > 0 ? { rows: [], above: [...others, own] } : own;
}

function join(lower: Row, upper: Row): Row {
  const low = lower.span ?? upper.span;
  const high = upper.span ?? lower.span;
  const main = (upper.bytes ?? -1) > (lower.bytes ?? -1) ? upper : lower;
  const a = lower.verdict ?? upper.verdict;
  const b = upper.verdict ?? lower.verdict;
  return {
    ...main,
    key: lower.key,
    bytes: main.bytes === undefined ? undefined : bytesOf([lower, upper]),
    span: low && { ...low, last: high!.last },
    verdict: a === b ? a : undefined,
    count: (lower.count ?? 1) + (upper.count ?? 1),
  };
}

/** Built-in images declare their real size, but have only some of their files. */
export const isPartial = ({ span, bytes = 0 }: Row): boolean => {
  const total = span && totalOf(span);
  return total !== undefined && bytes > 2 * total.bytes + total.files * BLOCK + 1e6;
};

export const isBase = ({ step, text }: Row) =>
  step ? step.instruction === 'FROM' : text.startsWith('FROM ');

/** How much the picture loses if two rows become one. */
function lossOf(pair: readonly [Row, Row]): number {
  const [a, b] = pair;
  const standsOut = (row: Row) =>
    isBase(row) || /first-miss|failed|running/.test(row.verdict ?? '');
  const differs = a.verdict && b.verdict && a.verdict !== b.verdict;
  const layers = pair.filter(({ span, step }) => span ?? step?.makesLayer).length;
  const size = (a.count ?? 1) + (b.count ?? 1) + Math.log10(1 + bytesOf(pair));
  return (differs || pair.some(standsOut) ? 1000 : 0) + 100 * layers + size;
}

/** Folds a base image into its FROM line. */
export function foldBase(given: readonly Row[]): readonly Row[] {
  const rows: Row[] = [];
  for (const row of given) {
    const last = rows.at(-1);
    const isSameStep = row.step ? last?.step === row.step : last?.text === row.text;
    const isSameBase = isBase(row) && isSameStep && last?.verdict === row.verdict;
    const next = isSameBase ? { ...join(rows.pop()!, row), count: 1 } : row;
    rows.push(row.step && isBase(row) ? { ...next, text: row.step.text } : next);
  }
  return rows;
}

/** Joins the two adjacent rows that matter least. */
export function foldOnce(rows: readonly Row[]): readonly Row[] {
  const losses = rows.slice(1).map((row, i) => lossOf([rows[i]!, row]));
  const at = losses.indexOf(Math.min(...losses));
  return rows.toSpliced(at, 2, join(rows[at]!, rows[at + 1]!));
}
