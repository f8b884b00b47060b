/** A build of an unsaved Dockerfile on a copy of the cluster, and what it shows about each instruction. */
import type {
  BuildStage,
  BuildStepPlan,
  BuildWarningRecord,
  CacheMissCause,
} from '../../api/index.ts';
import type { Evidence, ImageFilesXray } from '../../api/index.ts';
import type { BackgroundCopy, BackgroundStep } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { shortTag } from '../cluster/names.ts';
import { buildsOf, stepState, type BuildView, type StepState } from '../host/builds.ts';
import { commandFor, type BuildCommand } from './command.ts';
import { isSecretFileName } from '../secrets/index.ts';

export interface Draft {
  readonly node: string;
  readonly path: string;
  readonly text: string;
  readonly mode?: number;
}

export interface PreviewStep extends BuildStepPlan {
  readonly lines: readonly [first: number, last: number];
  readonly state: StepState | 'unused';
  readonly cause: CacheMissCause | undefined;
  readonly bytes: number | undefined;
  /** Its place in the image's history, unless it belongs to another stage. */
  readonly entry: number | undefined;
}

/** The files that one step adds and a later one hides. */
export interface Waste {
  readonly added: PreviewStep;
  readonly hidden: PreviewStep;
  readonly bytes: number;
  readonly secrets: readonly string[];
}

export interface Preview {
  readonly draft: Draft;
  readonly command: BuildCommand;
  readonly outcome: 'built' | 'failed' | 'unfinished' | 'too-long';
  readonly error?: { readonly line: number | undefined; readonly text: string } | undefined;
  readonly steps: readonly PreviewStep[];
  readonly warnings: readonly BuildWarningRecord[];
  /** Largest first. */
  readonly waste: readonly Waste[];
  readonly image?: { readonly id: string; readonly bytes: number; readonly us: number } | undefined;
}

export const MAX_LINES = 500;
const MAX_CHARACTERS = 100_000;

/** Files that only have a secret's name. */
const NOT_SECRET =
  /\/(node_modules|(site|dist)-packages|usr\/share|pam\.d|pam)\/|\.(example|sample)$/;

export async function readJson<T>(copy: BackgroundCopy, node: string, look: string) {
  const { answer } = await copy.step({ node, look });
  return answer?.status === 200 ? (JSON.parse(decodeUtf8(answer.body)) as T) : undefined;
}

const readEvidence = async (copy: BackgroundCopy, node: string) =>
  (await readJson<Evidence[]>(copy, node, '/xray/evidence')) ?? [];

/** `others` are more files to write first. */
export async function previewBuild(
  copy: BackgroundCopy,
  draft: Draft,
  others: BackgroundStep['files'] = [],
): Promise<Preview> {
  const { node, path, text } = draft;
  const command = commandFor(path, await readEvidence(copy, node));
  if (text.length > MAX_CHARACTERS || text.trimEnd().split('\n').length > MAX_LINES)
    return { draft, command, outcome: 'too-long', steps: [], warnings: [], waste: [] };
  const ran = await copy.step({ node, files: [draft, ...others], command: command.text });
  const isOwn = ({ tags }: { tags: readonly string[] }) => shortTag(tags) === command.tag;
  const build = buildsOf(ran.builds, node).find(({ plan }) => isOwn(plan));
  const warnings = ran.builds.flatMap(({ record }) =>
    record.kind === 'build-warning' && isOwn(record) ? record : [],
  );
  const end = build?.end;
  const files = end?.image
    ? await readJson<ImageFilesXray>(copy, node, `/xray/image-files?image=${end.image}`)
    : undefined;
  const steps = build ? stepsOf(build, files?.sizes) : [];
  const found = { draft, command, steps, warnings, waste: wasteOf(steps, files?.hidden ?? []) };
  if (end?.ok) {
    const image = files && { id: end.image, bytes: sum(files.sizes), us: end.us };
    return { ...found, outcome: 'built', image };
  }
  if (ran.exitCode === undefined) return { ...found, outcome: 'unfinished' };
  const [failure] = (await readEvidence(copy, node)).flatMap(({ fact, cause }) =>
    fact.kind === 'build-failed' && cause === ran.cause && isOwn(fact) ? fact : [],
  );
  const error = {
    line: failure?.lines?.[0],
    text: failure?.message ?? ran.stderr.trim().split('\n').at(-1)!,
  };
  return { ...found, outcome: 'failed', error };
}

const sum = (sizes: readonly number[]) => sizes.reduce((all, each) => all + each, 0);

/** The steps that make up the image: those of the target stage, and of the stages that it is based on. */
function imageSteps(stages: readonly BuildStage[], stage?: BuildStage): readonly BuildStepPlan[] {
  const base = stages.find(({ id }) => id === stage?.baseStage);
  return base ? [...imageSteps(stages, base), ...stage!.steps.slice(1)] : (stage?.steps ?? []);
}

function stepsOf(build: BuildView, sizes: readonly number[] | undefined): PreviewStep[] {
  const { stages, builder } = build.plan;
  const [from, ...rest] = sizes
    ? imageSteps(
        stages,
        stages.findLast(({ used }) => used),
      )
    : [];
  // Each instruction after FROM adds one entry to the history, except for ONBUILD in BuildKit.
  const own = rest.filter(({ instruction }) => builder === 'classic' || instruction !== 'ONBUILD');
  const first = (sizes?.length ?? 0) - own.length;
  return stages.flatMap(({ steps, used }) => {
    let missed: string | undefined;
    return steps.flatMap((step): PreviewStep | [] => {
      const record = build.steps.get(step.id);
      const entry = own.includes(step) ? first + own.indexOf(step) : undefined;
      const state = used ? stepState(build, step) : 'unused';
      // After a stage's first miss, a step is rebuilt whether it has changed or not.
      const cause = missed ? ({ kind: 'parent', step: missed } as const) : record?.cache?.cause;
      if (state === 'miss') missed ??= step.id;
      let bytes = step.makesLayer ? (sizes?.[entry ?? -1] ?? record?.bytes) : undefined;
      if (step === from) bytes = sum(sizes!.slice(0, first));
      return step.lines ? { ...step, lines: step.lines, state, cause, bytes, entry } : [];
    });
  });
}

function wasteOf(steps: readonly PreviewStep[], files: ImageFilesXray['hidden']): Waste[] {
  const byEntry = new Map(steps.map((step) => [step.entry, step]));
  const pairs = new Map<string, Waste>();
  for (const { path, bytes, addedBy, hiddenBy, isIntact } of files) {
    const added = byEntry.get(addedBy);
    const hidden = byEntry.get(hiddenBy);
    if (!added || !hidden) continue;
    const key = `${addedBy} ${hiddenBy}`;
    const known = pairs.get(key) ?? { added, hidden, bytes: 0, secrets: [] };
    const isSecret = bytes > 0 && !isIntact && isSecretFileName(path) && !NOT_SECRET.test(path);
    const secrets = isSecret ? [...known.secrets, path] : known.secrets;
    pairs.set(key, { ...known, bytes: known.bytes + bytes, secrets });
  }
  return [...pairs.values()].sort((a, b) => b.bytes - a.bytes);
}
