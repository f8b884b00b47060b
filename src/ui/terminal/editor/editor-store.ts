/** Editor state: the open files and their unsaved text. */
import { create } from 'zustand';
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { claimKeyboard } from './editor-focus.ts';

export interface OpenFile {
  readonly node: string;
  /** Absolute. */
  readonly path: string;
}

interface EditorState {
  readonly files: readonly OpenFile[];
  /** The active file. Undefined while only the tree is shown. */
  readonly active: OpenFile | undefined;
  /** Whether the editor is visible. */
  readonly shown: boolean;
  /** The most lines that it has had to show since it opened, or 0 until it knows. They decide its room. */
  readonly lines: number;
  /** The folder that the user chose as the tree's root. Otherwise, the tree shows the active file's project. */
  readonly folder: OpenFile | undefined;
  /** The user's choice. Otherwise, the tree is open for a project, and folded for a single file. */
  readonly isTreeOpen: boolean | undefined;
  /** Counts the requests to open a file, each of which may take the keyboard again. */
  readonly opened: number;
  /** Unsaved text, by `draftKey`. */
  readonly drafts: Readonly<Record<string, string>>;
  /** The file's text that a draft started from. Without a draft, the text to show until the file is read. */
  readonly bases: Readonly<Record<string, string>>;
}

export const isDockerfile = (path: string): boolean =>
  /(^|\/)(Dockerfile(\.[\w-]+)?|[\w.-]+\.Dockerfile)$/.test(path);

export const isYaml = (path: string): boolean => /\.ya?ml$/.test(path);

export const draftKey = ({ node, path }: OpenFile): string => `${node} ${path}`;

export const useEditor = create<EditorState>(() => ({
  files: [],
  active: undefined,
  shown: false,
  lines: 0,
  folder: undefined,
  isTreeOpen: undefined,
  opened: 0,
  drafts: {},
  bases: {},
}));

const same = (a: OpenFile, b: OpenFile) => a.node === b.node && a.path === b.path;

/** Whether a file is `folder` itself, or somewhere inside it. */
export const isWithin = ({ node, path }: OpenFile, folder: OpenFile): boolean =>
  node === folder.node && `${path}/`.startsWith(folder.path.replace(/\/?$/, '/'));

export function openFile(node: string, path: string, { takesKeyboard = true } = {}): void {
  if (takesKeyboard) claimKeyboard();
  const file = { node, path: cleanPath(path) };
  const { shown, drafts } = useEditor.getState();
  // A closed editor doesn't follow its files, so the text that it kept may be out of date.
  if (!shown && drafts[draftKey(file)] === undefined) keepDraft(file, undefined);
  useEditor.setState(({ files, opened }) => {
    const known = files.find((each) => same(each, file));
    return {
      files: known ? files : [...files, file],
      active: known ?? file,
      opened: opened + 1,
      shown: true,
    };
  });
}

/** Shows a folder in the tree. A file elsewhere goes to the background. */
export function showFolder(folder: OpenFile): void {
  useEditor.setState(({ active }) => ({
    folder,
    active: active && isWithin(active, folder) ? active : undefined,
    isTreeOpen: true,
    shown: true,
    lines: Infinity,
  }));
}

export const keepFolder = (folder: OpenFile): void => useEditor.setState({ folder });
export const openTree = (isTreeOpen: boolean): void => useEditor.setState({ isTreeOpen });

/** Follows a file or folder that was renamed, with its unsaved text. */
export function moveFiles(from: OpenFile, to: string): void {
  useEditor.setState(({ files, active, drafts, bases }) => {
    const moved = files.map((file) =>
      isWithin(file, from) ? { ...file, path: to + file.path.slice(from.path.length) } : file,
    );
    const keys = new Map(files.map((file, i) => [draftKey(file), draftKey(moved[i]!)]));
    const rekeyed = (texts: EditorState['drafts']) =>
      Object.fromEntries(Object.entries(texts).map(([key, text]) => [keys.get(key) ?? key, text]));
    return {
      files: moved,
      active: active && moved[files.indexOf(active)],
      drafts: rekeyed(drafts),
      bases: rekeyed(bases),
    };
  });
}

/** Closing the last file closes the editor, unless it `keepsTree`. */
export function closeFile(file: OpenFile, { keepsTree = false } = {}): void {
  useEditor.setState(({ files, active, lines }) => {
    const rest = files.filter((each) => each !== file);
    const next = active === file ? rest.at(-1) : active;
    const shown = keepsTree || rest.length > 0;
    return { files: rest, active: next, shown, lines: shown ? lines : 0 };
  });
  keepDraft(file, undefined);
}

/** Stores a file's unsaved text, which is undefined if it matches the file's own text, `base`. */
export function keepDraft(file: OpenFile, text: string | undefined, base?: string): void {
  const key = draftKey(file);
  const { [key]: had, ...drafts } = useEditor.getState().drafts;
  const { [key]: hadBase, ...bases } = useEditor.getState().bases;
  if (had === text && hadBase === base) return;
  const own = (value: string | undefined) => value !== undefined && { [key]: value };
  useEditor.setState({
    drafts: { ...drafts, ...own(text) },
    bases: { ...bases, ...own(base) },
  });
}

const isFile = (value: unknown): value is OpenFile => {
  const { node, path } = (value ?? {}) as Partial<OpenFile>;
  return typeof node === 'string' && typeof path === 'string';
};

const textsIn = (stored: EditorState['drafts'] | undefined) =>
  Object.fromEntries(Object.entries(stored ?? {}).filter(([, text]) => typeof text === 'string'));

/** Restores the editor from its saved state. */
export function restoreEditor(kept: unknown): void {
  const { files, active, shown, drafts, bases, folder, isTreeOpen } = (kept ??
    {}) as Partial<EditorState>;
  if (!Array.isArray(files) || !files.every(isFile) || files.length === 0) return;
  const front = files.find((file) => active && same(file, active)) ?? files.at(-1);
  useEditor.setState({
    files,
    active: front,
    shown: shown === true,
    lines: 0,
    folder: isFile(folder) ? folder : undefined,
    isTreeOpen: typeof isTreeOpen === 'boolean' ? isTreeOpen : undefined,
    drafts: textsIn(drafts),
    bases: textsIn(bases),
  });
}

export const hideEditor = (): void => useEditor.setState({ shown: false, lines: 0 });
export const noteLines = (lines: number): void =>
  useEditor.setState((s) => (s.shown && lines > s.lines ? { lines } : s));
export const bringForward = (active: OpenFile): void => useEditor.setState({ active });
