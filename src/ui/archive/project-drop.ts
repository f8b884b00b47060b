/**
 * A project dropped onto the page: its folder, with all that is in it, goes to the home of the machine whose
 * terminal is in front. Folders that a program makes again stay behind, and the page says which.
 */
import { limitText, readBuildLimits } from '../editor/build-limits';
import { joinNames, plural } from '../state/words';
import { host } from '../state/cluster';
import { setView } from '../state/page-store';
import { frontNode, setDrop } from './archive-drop';

const LEFT_OUT: readonly string[] = ['.git', 'node_modules', '.venv', '__pycache__', '.DS_Store'];
const COMPOSE = /^(docker-)?compose\.ya?ml$/;
const FILES_MAX = 2000;
export const BYTES_MAX = 32 << 20;
/** Of what has no folder around it. */
const NO_NAME = 'project';
const HOME = '/root';
const LIMITS_SHOWN = 4;

interface Found {
  /** Below the home. */
  readonly path: string;
  readonly file: File;
}

/** Throws, before anything is written, where it is more than a machine should get. */
export class Gathering {
  readonly files: Found[] = [];
  readonly left = new Set<string>();
  private bytes = 0;

  /** `folder`: where it lies; '' for the top. */
  async add(entry: FileSystemEntry, folder: string): Promise<void> {
    const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
    if (LEFT_OUT.includes(entry.name)) {
      this.left.add(entry.name);
    } else if (entry.isDirectory) {
      for (const child of await childrenOf(entry as FileSystemDirectoryEntry))
        await this.add(child, path);
    } else {
      const file = await new Promise<File>((done, failed) =>
        (entry as FileSystemFileEntry).file(done, failed),
      );
      this.bytes += file.size;
      if (this.bytes > BYTES_MAX) throw new Error('it is larger than 32 MB');
      if (this.files.push({ path, file }) > FILES_MAX)
        throw new Error(`it has more than ${FILES_MAX} files`);
    }
  }
}

/** A browser gives them in parts; the last one is empty. */
export async function childrenOf(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  const all: FileSystemEntry[] = [];
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((done, failed) =>
      reader.readEntries(done, failed),
    );
    if (part.length === 0) return all;
    all.push(...part);
  }
}

/** Browsers do not tell who may run a file; a first line with `#!` does. */
const modeOf = ([first, second]: Uint8Array): number =>
  first === 0x23 && second === 0x21 ? 0o755 : 0o644;

export async function dropProject(entries: readonly FileSystemEntry[]): Promise<void> {
  const node = frontNode();
  const isWhole = entries.length === 1 && entries[0]!.isDirectory;
  const name = isWhole ? entries[0]!.name : NO_NAME;
  const folder = `${HOME}/${name}`;
  setDrop({ kind: 'loading', name });
  const gathering = new Gathering();
  try {
    for (const entry of entries) await gathering.add(entry, isWhole ? '' : NO_NAME);
    const { files } = gathering;
    for (const { path, file } of files) {
      const data = new Uint8Array(await file.arrayBuffer());
      await host().writeFile(node, `${HOME}/${path}`, data, modeOf(data));
    }
  } catch (error) {
    return setDrop({ kind: 'refused', name, text: (error as Error).message });
  }
  const { files, left } = gathering;
  const without = left.size > 0 ? `, without ${joinNames([...left])}` : '';
  const text = `${node}: ${plural(files.length, 'file')} in ${folder}${without}`;
  setDrop({ kind: 'loaded', text });
  if (files.some(({ path }) => path === `${name}/Dockerfile`))
    await tellLimits(node, `${folder}/Dockerfile`, text);
  if (!files.some(({ path }) => COMPOSE.test(path.slice(name.length + 1)))) return;
  const { showProject } = await import('../lenses/compose/chosen');
  showProject(node, folder);
  setView('compose');
}

/** A single file, such as a package to install, goes straight into the home directory. Throws if it cannot. */
export async function dropFile(file: File): Promise<void> {
  if (file.size > BYTES_MAX) throw new Error(`it is larger than ${BYTES_MAX >> 20} MB`);
  const node = frontNode();
  const path = `${HOME}/${file.name}`;
  const data = new Uint8Array(await file.arrayBuffer());
  await host().writeFile(node, path, data, modeOf(data));
  setDrop({ kind: 'loaded', text: `${node}: copied to ${path}` });
}

/** Before the first build, not by it. */
async function tellLimits(node: string, path: string, text: string): Promise<void> {
  const limits = await readBuildLimits(node, path);
  if (limits.length === 0) return;
  const shown = limits.slice(0, LIMITS_SHOWN).map(limitText);
  const more = limits.length - shown.length;
  const rest = more > 0 ? [`${more} more: "chaos limits ${path}" tells them.`] : [];
  const lines = [text, 'Not everything in its Dockerfile is simulated:', ...shown, ...rest];
  setDrop({ kind: 'loaded', text: lines.join('\n') });
}
