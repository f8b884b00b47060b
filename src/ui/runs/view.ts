/** The page state that is saved and restored with a run: view, terminals, editor and lab step. */
import { restoreEditor, useEditor } from '../terminal/editor/editor-store.ts';
import { labToSave, restoreLab } from '../guide/setup/lab-loading.ts';
import { useLab } from '../lab-state/lab-store.ts';
import { VIEWS } from '../views/navigation/table.ts';
import { restoreLayout, selectGuideTab, usePage } from '../state/page-store.ts';
import { offerAll, restoreScreen, useScreen } from '../state/screen-store.ts';
import { areShells } from '../state/shells.ts';

type Page = ReturnType<typeof usePage.getState>;

/** The page fields saved with a run. Each has a validator, because another release may have written it. */
const FIELDS: { readonly [Name in keyof Page]?: (value: unknown) => boolean } = {
  view: (value) => typeof value === 'string' && Object.hasOwn(VIEWS, value),
  isViewChosen: (value) => typeof value === 'boolean',
  shells: areShells,
  guideOpen: (value) => typeof value === 'boolean',
  guide: (value) => value === 'lab' || value === 'failures',
  card: (value) => value === 'guide' || value === 'canvas' || value === 'terminal',
};

interface View {
  readonly page?: Readonly<Record<string, unknown>>;
  readonly lab?: unknown;
  readonly editor?: unknown;
  readonly offersAll?: unknown;
}

export function currentView(): View {
  const page = usePage.getState();
  return {
    page: Object.fromEntries(Object.keys(FIELDS).map((name) => [name, page[name as keyof Page]])),
    lab: labToSave(),
    editor: useEditor.getState(),
    offersAll: useScreen.getState().offersAll,
  };
}

/** Calls the listener when the view, a terminal or the step changes. */
export function followView(listener: () => void): void {
  usePage.subscribe((page, before) => {
    if ((Object.keys(FIELDS) as (keyof Page)[]).some((name) => page[name] !== before[name]))
      listener();
  });
  useEditor.subscribe(listener);
  useLab.subscribe((state, before) => {
    const parts = ['step', 'results', 'first', 'outcomes', 'cards'] as const;
    if (
      parts.some((name) => state.progress[name] !== before.progress[name]) ||
      (['lab', 'preparation', 'starts'] as const).some((name) => state[name] !== before[name])
    )
      listener();
  });
}

export function showView(view: unknown): void {
  const { page = {}, lab, offersAll } = (view ?? {}) as View;
  const fits = Object.entries(FIELDS).filter(([name, test]) => test(page[name]));
  restoreLayout(Object.fromEntries(fits.map(([name]) => [name, page[name]])));
  if (page['view'] !== undefined) restoreScreen(offersAll);
  // A shared run has only its lab.
  else if (lab !== undefined) {
    offerAll(lab === null);
    selectGuideTab('lab');
  }
  restoreLab(lab);
}

/** The lab state in a saved view. */
export const labIn = (view: unknown): unknown => ((view ?? {}) as View).lab;

/** Calls the listener when the user changes a file's unsaved text. */
export function followDrafts(listener: () => void): void {
  useEditor.subscribe(({ drafts }, before) => {
    if (Object.entries(drafts).some(([key, text]) => text !== before.drafts[key])) listener();
  });
}

/** Whether the editor's unsaved text has changed since `currentView` gave this view. */
export function hasNewDrafts(view: unknown): boolean {
  const { drafts } = useEditor.getState();
  const { editor } = (view ?? {}) as { editor?: { drafts?: unknown } };
  return editor ? editor.drafts !== drafts : Object.keys(drafts).length > 0;
}

/** Call this as the replay starts. The editor shows the text that it had, and reads the files afterward. */
export function showEditor(view: unknown): void {
  restoreEditor(((view ?? {}) as View).editor);
}
