/** What the page showed of a run: lens, terminals, the lab's step. It comes back with the run. */
import { restoreEditor, useEditor } from '../editor/editor-store';
import { labToKeep, restoreLab, useLab } from '../guide/lab-store';
import { VIEWS } from '../views/table';
import { setShells, usePage } from '../state/page-store';
import { areShells } from '../state/shells';

type Page = ReturnType<typeof usePage.getState>;

/** Fields of the page that belong to the run, with the test that one of another release has to pass. */
const FIELDS: { readonly [Name in keyof Page]?: (value: unknown) => boolean } = {
  view: (value) => typeof value === 'string' && Object.hasOwn(VIEWS, value),
  shells: areShells,
  guideOpen: (value) => typeof value === 'boolean',
  guide: (value) => value === 'lab' || value === 'failures',
  card: (value) => value === 'guide' || value === 'canvas' || value === 'terminal',
};

interface View {
  readonly page?: Readonly<Record<string, unknown>>;
  readonly lab?: unknown;
  readonly editor?: unknown;
}

export function currentView(): View {
  const page = usePage.getState();
  return {
    page: Object.fromEntries(Object.keys(FIELDS).map((name) => [name, page[name as keyof Page]])),
    lab: labToKeep(),
    editor: useEditor.getState(),
  };
}

/** Tells of another lens, terminal or step. */
export function followView(listener: () => void): void {
  usePage.subscribe((page, before) => {
    if ((Object.keys(FIELDS) as (keyof Page)[]).some((name) => page[name] !== before[name]))
      listener();
  });
  useEditor.subscribe(listener);
  useLab.subscribe(({ lab, progress }, before) => {
    if (lab !== before.lab || progress.step !== before.progress.step) listener();
  });
}

export function showView(view: unknown): void {
  if (typeof view !== 'object' || view === null) return;
  const { page = {}, lab } = view as View;
  const fits = Object.entries(FIELDS).filter(([name, test]) => test(page[name]));
  usePage.setState(Object.fromEntries(fits.map(([name]) => [name, page[name]])));
  // The machine in front goes with them.
  setShells((shells) => shells);
  restoreLab(lab);
}

/** Files are read once the machines have come to where they were. */
export function showEditor(view: unknown): void {
  restoreEditor(((view ?? {}) as View).editor);
}
