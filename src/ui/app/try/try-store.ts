/** The state of the stack page, and the trial that runs in its workers. */
import { create } from 'zustand';
import { releaseNamed } from '../../../api/versions/index.ts';
import { t } from '../../../i18n/index.ts';
import {
  readStack,
  withFile,
  type ServiceFacts,
  type StackInput,
  type StackPlan,
  type StackReading,
} from '../../../model/stack/index.ts';
import {
  StackTrial,
  workerPool,
  workersFor,
  type Advice,
  type Finding,
  type Fix,
  type Replay,
  type Report,
} from '../../../model/try/index.ts';
import type { Gathered } from '../../kit/dropped-files.ts';
import { inputFrom, stackFilesIn, textOf, withStandIns } from './sources.ts';
import { storedStack, storeStack } from './stack-link.ts';
import { NO_EDITS, storedEdits, storeEdits, type Edits } from './stored-edits.ts';

const MAX_WORKERS = 8;
/** The share of the device's memory for the workers. The browser and its other tabs need the rest. */
const MEMORY_SHARE = 1 / 4;
/** In GiB, for browsers that don't report it. */
const ASSUMED_MEMORY = 4;

type StackFolder = Pick<Gathered, 'files' | 'needed'>;

interface TryState extends Edits {
  readonly input: StackInput | undefined;
  readonly reading: StackReading | undefined;
  readonly report: Report | undefined;
  readonly isPlaying: boolean;
  readonly isEditing: boolean;
  /** The ID of the finding that the user chose, and of the one that advice is being searched for. */
  readonly selected: string | undefined;
  readonly advising: string | undefined;
  readonly advice: Readonly<Record<string, Advice>>;
  /** The dropped files, and the paths of the stack files among them. */
  readonly folder: (StackFolder & { readonly stacks: readonly string[] }) | undefined;
  /** Names the files that got stand-ins or were left out. */
  readonly withheld: string;
  readonly trouble: string;
}

const NO_RESULTS = {
  report: undefined,
  isPlaying: false,
  isEditing: false,
  selected: undefined,
  advising: undefined,
  advice: {},
  trouble: '',
};

export const useTry = create<TryState>(() => ({
  ...NO_RESULTS,
  input: undefined,
  reading: undefined,
  ...NO_EDITS,
  folder: undefined,
  withheld: '',
}));

useTry.subscribe((state, before) => {
  if (state.history !== before.history || state.drafts !== before.drafts) storeEdits(state);
});

let trial: StackTrial | undefined;
let playing = new AbortController();
let advising = new AbortController();

export const showTrouble = (error: unknown): void =>
  useTry.setState({ trouble: error instanceof Error ? error.message : String(error) });
export const select = (selected: string): void => useTry.setState({ selected });
export const setEditing = (isEditing: boolean): void => useTry.setState({ isEditing });

export function stopPlaying(): void {
  playing.abort();
  useTry.setState({ isPlaying: false });
}

export function stopAdvising(): void {
  advising.abort();
  useTry.setState({ advising: undefined });
}

async function play(plan: StackPlan): Promise<void> {
  const isInline = new URLSearchParams(location.search).get('host') === 'inline';
  const { deviceMemory = ASSUMED_MEMORY } = navigator as { deviceMemory?: number };
  const cores = Math.min(navigator.hardwareConcurrency || 2, MAX_WORKERS);
  const size = workersFor(plan, cores, deviceMemory * 2 ** 30 * MEMORY_SHARE);
  trial = new StackTrial(plan, isInline ? workerPool(1, 'inline') : workerPool(size));
  const { signal } = (playing = new AbortController());
  const onProgress = (report: Report) => {
    if (!signal.aborted) useTry.setState({ report, isPlaying: true });
  };
  onProgress({ plan, findings: [], notes: [], total: 0, isComplete: false });
  await trial.play({ signal, onProgress }).then(onProgress, showTrouble);
  if (!signal.aborted) stopPlaying();
}

/** Discards the results, and starts again with this input. */
export function tryStack(input: StackInput): void {
  stopPlaying();
  stopAdvising();
  void trial?.close();
  const reading = readStack(input);
  storeStack(input);
  useTry.setState({ ...NO_RESULTS, input, reading });
  if (reading.kind === 'plan') void play(reading.plan);
}

export function openStack(input: StackInput, folder?: TryState['folder'], withheld = ''): void {
  useTry.setState({ history: [], folder, withheld });
  // The URL's engine applies once. After that, it's a setting of the stack, which the user can correct.
  const address = new URL(location.href);
  const engine = releaseNamed(address.searchParams.get('engine')) ?? input.engine;
  address.searchParams.delete('engine');
  history.replaceState(null, '', address);
  tryStack({ ...input, engine });
}

/** Shows what this tab had before a reload. */
export function reopenStack(): void {
  const input = storedStack();
  const edits = storedEdits();
  if (input) openStack(input);
  useTry.setState(edits);
}

/** Keeps the text that the user made of `original`. */
export function keepDraft(original: string, draft: string): void {
  const others = useTry.getState().drafts.filter(([from]) => from !== original);
  useTry.setState({ drafts: draft === original ? others : [...others, [original, draft]] });
}

export const openText = (text: string): void =>
  openStack({ main: 'stack.yml', files: { 'stack.yml': text } });

export async function openFiles({ files, needed }: StackFolder, chosen?: string): Promise<void> {
  const stacks = await stackFilesIn(files);
  const single = files.length === 1 ? files[0] : undefined;
  const missing =
    single &&
    stacks.length === 0 &&
    missingFiles().find((path) => path.endsWith(`/${single.path}`));
  if (missing) return supplyFile(missing, single.file);
  const main = chosen ?? stacks[0] ?? single?.path;
  if (main === undefined)
    return showTrouble(t`None of these files is a stack file with a "services" section.`);
  // Another file of the same folder is for the same swarm.
  const engine = chosen === undefined ? undefined : useTry.getState().input?.engine;
  const { input, withheld } = withStandIns(await inputFrom(files, main), needed);
  openStack({ ...input, engine }, { files, needed, stacks }, withheld);
}

function missingFiles(): string[] {
  const { reading } = useTry.getState();
  if (reading?.kind === 'questions')
    return reading.questions.flatMap((each) => ('file' in each ? each.file : []));
  if (reading?.kind !== 'plan') return [];
  const named = reading.plan.assumptions.flatMap((each) =>
    each.kind === 'missing-file' || each.kind === 'proxy-config' ? each.name : [],
  );
  return [...named, './.env'];
}

/** Adds a file that the stack refers to. `path` may also be the folder that it belongs in. */
export async function supplyFile(path: string, file: File): Promise<void> {
  const text = await textOf(file);
  const { input, withheld } = withStandIns(
    withFile(useTry.getState().input!, path, file.name, text),
  );
  if (withheld !== '') useTry.setState({ withheld });
  tryStack(input);
}

export function withFacts(input: StackInput, service: string, facts: ServiceFacts): StackInput {
  return {
    ...input,
    facts: { ...input.facts, [service]: { ...input.facts?.[service], ...facts } },
  };
}

export async function advise(finding: Finding): Promise<void> {
  advising.abort();
  const { signal } = (advising = new AbortController());
  const onProgress = (found: Advice) => {
    if (!signal.aborted)
      useTry.setState(({ advice }) => ({ advice: { ...advice, [finding.id]: found } }));
  };
  useTry.setState({ selected: finding.id, advising: finding.id });
  await trial!
    .advise(useTry.getState().report!, finding, { signal, onProgress })
    .then(onProgress, showTrouble);
  if (!signal.aborted) stopAdvising();
}

function tryEdited(edited: StackInput): void {
  useTry.setState(({ history, input }) => ({ history: [...history, input!] }));
  tryStack(edited);
}

export function tryConverted(text: string): void {
  const input = useTry.getState().input!;
  tryEdited({ ...input, files: { ...input.files, [input.main]: text } });
}

export function applyFix({ plan, after }: Fix): void {
  tryEdited(plan.input);
  select(after.id);
}

export function undoFix(): void {
  const { history } = useTry.getState();
  useTry.setState({ history: history.slice(0, -1) });
  tryStack(history.at(-1)!);
}

/** Resolves to undefined if the replay fails, or if the stack has been replaced in the meantime. */
export async function replayOf(finding: Finding, plan?: StackPlan): Promise<Replay | undefined> {
  const own = trial!;
  select(finding.id);
  try {
    return await own.replay(finding, plan);
  } catch (error) {
    if (own === trial) showTrouble(error);
    return undefined;
  }
}
