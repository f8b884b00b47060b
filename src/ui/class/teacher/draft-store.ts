/** The assignment that the teacher is putting together. The browser stores it, and all of its tabs share it. */
import * as z from 'zod/mini';
import { create } from 'zustand';
import { t, translated } from '../../../i18n/index.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { picked, type PickedLab } from './make-assignment.ts';

const SETTINGS_KEY = 'drydock.assign';
/** The labs can be megabytes, so they aren't written again for each character of the title. */
const LABS_KEY = 'drydock.assign-labs';

const SETTINGS = z.object({
  /** The form is shown instead of the current assignment. */
  isOpen: z.boolean(),
  title: z.string(),
  /** Undefined until the teacher edits the remembered term. */
  term: z.optional(z.string()),
  isExam: z.boolean(),
  allowsHints: z.boolean(),
  allowsWhy: z.boolean(),
  allowsSolutions: z.boolean(),
  varies: z.boolean(),
});
export type Settings = z.infer<typeof SETTINGS>;

const DEFAULTS: Settings = {
  isOpen: false,
  title: '',
  isExam: false,
  allowsHints: true,
  allowsWhy: true,
  allowsSolutions: false,
  varies: false,
};

const LABS = z.array(
  z.object({
    key: z.string(),
    files: z.array(z.tuple([z.string(), z.string()])),
    counted: z.array(z.int()),
    leftOut: z.optional(z.array(z.string())),
  }),
);

interface Draft {
  readonly settings: Settings;
  readonly picks: readonly PickedLab[];
  /** The last error, or ''. */
  readonly trouble: string;
}

export const useAssignDraft = create<Draft>(() => ({ settings: DEFAULTS, picks: [], trouble: '' }));

function storedSettings(): Settings {
  try {
    return SETTINGS.parse(JSON.parse(stored(SETTINGS_KEY) ?? ''));
  } catch {
    return DEFAULTS;
  }
}

function storedPicks(): PickedLab[] {
  try {
    const labs = LABS.parse(JSON.parse(stored(LABS_KEY) ?? ''));
    return labs.map(({ key, files, counted, leftOut = [] }) => ({
      ...picked(key, new Map(files)),
      counted,
      leftOut,
    }));
  } catch {
    return [];
  }
}

function followOtherTab({ key }: StorageEvent): void {
  if (key === SETTINGS_KEY) useAssignDraft.setState({ settings: storedSettings() });
  if (key === LABS_KEY) useAssignDraft.setState({ picks: storedPicks() });
}

export function loadDraft(): void {
  useAssignDraft.setState({ settings: storedSettings(), picks: storedPicks(), trouble: '' });
  addEventListener('storage', followOtherTab);
}

/** Any change opens the form, unless it says otherwise. */
export function changeSettings(change: Partial<Settings> = {}): void {
  const settings = { ...useAssignDraft.getState().settings, isOpen: true, ...change };
  store(SETTINGS_KEY, JSON.stringify(settings));
  useAssignDraft.setState({ settings });
}

export function setPicks(picks: readonly PickedLab[]): void {
  const text = JSON.stringify(picks.map(({ lab: _, ...rest }) => rest));
  store(LABS_KEY, text);
  const isKept = picks.length === 0 || stored(LABS_KEY) === text;
  const trouble = isKept
    ? ''
    : t`This browser can’t store these labs, so make the assignment before you leave the page.`;
  useAssignDraft.setState({ picks, trouble });
}

export function clearDraft(): void {
  setPicks([]);
  changeSettings({ ...DEFAULTS, term: undefined });
}

/** Shows the job's error in the form. */
export function attempt(job: Promise<unknown>): void {
  useAssignDraft.setState({ trouble: '' });
  void job.catch(({ message }: Error) =>
    useAssignDraft.setState({ trouble: t`That didn’t work: ${translated(message)}.` }),
  );
}

const isSameText = (a: PickedLab, b: PickedLab) =>
  JSON.stringify(a.files) === JSON.stringify(b.files);

/** A lab that is added again keeps its place, and takes the new text. */
export function addPicks(job: Promise<readonly PickedLab[]>): void {
  changeSettings();
  const add = (more: readonly PickedLab[]) => {
    const picks = new Map(useAssignDraft.getState().picks.map((pick) => [pick.key, pick]));
    for (const pick of more) {
      const old = picks.get(pick.key);
      if (!old || !isSameText(old, pick)) picks.set(pick.key, pick);
    }
    setPicks([...picks.values()]);
  };
  attempt(job.then(add));
}
