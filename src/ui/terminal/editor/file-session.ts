/** An open file: the editor's text, kept in step with the file on its node. */
import { createStore } from 'zustand';
import { t, translated } from '../../../i18n/index.ts';
import {
  closeFile,
  draftKey,
  keepDraft,
  showFolder,
  useEditor,
  type OpenFile,
} from './editor-store.ts';
import { bytesOf } from './file-text.ts';
import { followFiles } from './follow-files.ts';
import {
  IsFolder,
  onFileWritten,
  readFile,
  writeBeside,
  writeFile,
  type NodeFile,
} from './machine-files.ts';

export interface FileState {
  /** Undefined until the file has been read, unless the editor has kept a text. */
  readonly text: string | undefined;
  /** The file's text that the editor's text started from. */
  readonly base: string | undefined;
  /** The file as it was last read. */
  readonly disk: NodeFile | undefined;
  /** Why the file can't be read now. */
  readonly problem: string | undefined;
  /** The result of the user's last action. */
  readonly note: string | undefined;
}

const EVERY_MS = 500;
/** The longest unchanged text that is kept with the run, whose record is written every few seconds. */
const MAX_KEPT_LENGTH = 100_000;

export const isUnsaved = ({ text, base }: FileState): boolean => text !== base;

/** Whether both the editor and the file have changed. A file that was deleted has nothing to lose. */
export const hasConflict = (state: FileState): boolean =>
  isUnsaved(state) && !!state.disk && !state.disk.isNew && state.disk.text !== state.base;

export class FileSession {
  private readonly file: OpenFile;
  readonly state;
  private readonly update;
  /** Reads and writes take turns, so that an older read can't undo a save. */
  private turn: Promise<void> = Promise.resolve();

  constructor(file: OpenFile) {
    this.file = file;
    const { drafts, bases } = useEditor.getState();
    const store = createStore<FileState>(() => ({
      text: drafts[draftKey(file)] ?? bases[draftKey(file)],
      base: bases[draftKey(file)],
      disk: undefined,
      problem: undefined,
      note: undefined,
    }));
    this.state = store;
    this.update = store.setState;
  }

  /** Reads the file whenever it may have changed. Returns a function that stops that. */
  follow(): () => void {
    const { node, path } = this.file;
    const stops = [
      followFiles(() => this.refresh(), EVERY_MS).stop,
      // The adviser saves files too.
      onFileWritten((on, written) => {
        if (on !== node || written !== path) return;
        void this.refresh().then(() => this.tell(t`Saved ${path} on ${node}.`));
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }

  edit(text: string): void {
    if (text !== this.state.getState().text) this.set({ text, note: undefined });
  }

  readonly tell = (note: string): void => this.update({ note });

  refresh(): Promise<void> {
    return (this.turn = this.turn.then(() => this.read()));
  }

  /** Writes nothing if the file has changed too: the user chooses first. */
  save(): Promise<void> {
    return this.write(async (state, disk) => {
      if (hasConflict(state) || (disk.readOnly && !isUnsaved(state))) return;
      await this.replace(state.text ?? '');
    });
  }

  /** Ends a conflict. The other version is saved beside the file. */
  choose(version: 'editor' | 'node'): Promise<void> {
    const { node, path } = this.file;
    return this.write(async (state, disk) => {
      if (!hasConflict(state)) return;
      const text = state.text ?? '';
      const other = version === 'editor' ? disk.data : bytesOf(text, disk);
      const copy = await writeBeside(node, path, other, disk.mode);
      if (version === 'editor') await this.replace(text);
      else this.set({ text: disk.text, base: disk.text });
      // After the message about the save.
      queueMicrotask(() => {
        void this.refresh().then(() => this.tell(t`The other version is in ${copy}.`));
      });
    });
  }

  private async replace(text: string): Promise<void> {
    await writeFile(this.file.node, this.file.path, text);
    // The user may have typed on. That text now starts from the saved one.
    this.set({ base: text, disk: undefined });
  }

  private write(work: (state: FileState, disk: NodeFile) => Promise<void>): Promise<void> {
    const attempt = async () => {
      await this.read();
      const state = this.state.getState();
      if (state.problem !== undefined) throw new Error(state.problem);
      await work(state, state.disk!);
    };
    return (this.turn = this.turn
      .then(attempt)
      .catch((error: Error) => this.tell(t`Not saved: ${translated(error.message)}`)));
  }

  private async read(): Promise<void> {
    try {
      const known = this.state.getState().disk;
      this.take(await readFile(this.file.node, this.file.path, known));
    } catch (error) {
      // What was opened turns out to be a folder.
      if (error instanceof IsFolder && this.state.getState().text === undefined) {
        closeFile(this.file, { keepsTree: true });
        return showFolder(this.file);
      }
      const problem = translated((error as Error).message);
      if (problem !== this.state.getState().problem) this.set({ problem, note: undefined });
    }
  }

  private take(disk: NodeFile): void {
    const state = this.state.getState();
    if (disk === state.disk && state.problem === undefined) return;
    const follows = !isUnsaved(state) || state.text === disk.text;
    this.set({
      disk,
      problem: undefined,
      note: undefined,
      text: follows ? disk.text : state.text,
      // A draft of an earlier release has no base.
      base: follows ? disk.text : (state.base ?? disk.text),
    });
  }

  private set(change: Partial<FileState>): void {
    this.update(change);
    const state = this.state.getState();
    // A read may end after the file was closed.
    if (!useEditor.getState().files.includes(this.file)) return;
    const { text, base, disk } = state;
    const isKept = !disk?.readOnly && (base?.length ?? 0) <= MAX_KEPT_LENGTH;
    if (isUnsaved(state)) keepDraft(this.file, text, base);
    else keepDraft(this.file, undefined, isKept ? base : undefined);
  }
}
