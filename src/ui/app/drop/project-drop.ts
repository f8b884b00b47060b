/**
 * Copies dropped files to the active terminal's node, by the rule for folders (`labs/folders`). What that rule
 * holds back never enters the run, until the user adds the real files.
 */
import { form, formatList, formatNumber, plural, t, translated } from '../../../i18n';
import { jsonRequest } from '../../../api';
import { removeSecrets, StandIns, type FolderFile } from '../../../labs/folders';
import { decodeUtf8 } from '../../../lib/base';
import { dirOf } from '../../../lib/go-compat';
import {
  bytesOf,
  BYTES_MAX,
  childrenOf,
  gatherFiles,
  gatherProject,
  type Found,
  type Gathered,
} from '../../kit/dropped-files';
import { inBatches, inSlices } from '../../kit/in-slices';
import { withheldText } from '../../kit/withheld';
import { host } from '../../state/cluster';
import { frontNode, setDrop, useDrop } from './drop-store';
import { checkRunning } from '../../terminal/editor/machine-files';
import { copyFiles, planCopy, yamlFilesIn, type Planned } from './node-copy';
import { showOffers } from './project-offers';

const HOME = '/root';
/** Loose files that belong to a project get this folder, unless the terminal is in one. */
const NO_NAME = `${HOME}/project`;
const OF_A_PROJECT = /^(Dockerfile|(docker-)?compose(\.[\w-]+)?\.ya?ml|\.env|\.dockerignore)$/;

/** For the life of the page, so that separate drops agree. */
const standIns = new StandIns();

interface Target {
  /** What was dropped. */
  readonly name: string;
  readonly node: string;
  readonly folder: string;
  /** Set if the files join a folder, rather than being one. */
  readonly isLoose: boolean;
}

/** A terminal's working directory, if it is below the home folder. Real nodes don't report it. */
async function terminalFolder(node: string, terminal: string): Promise<string | undefined> {
  const address = `/xray/directory?terminal=${terminal}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  const folder = status === 200 ? (JSON.parse(decodeUtf8(body)) as string) : '';
  return folder.startsWith(`${HOME}/`) ? folder : undefined;
}

export async function dropProject(
  entries: readonly FileSystemEntry[],
  terminal = '',
): Promise<void> {
  const node = frontNode();
  const { name, isDirectory } = entries[0]!;
  setDrop({ kind: 'loading', name });
  const isLoose = entries.length > 1 || !isDirectory;
  const here = entries.some(({ isFile }) => isFile)
    ? await terminalFolder(node, terminal)
    : undefined;
  const folder = isLoose ? (here ?? NO_NAME) : `${HOME}/${name}`;
  const top = isLoose ? entries : await childrenOf(entries[0]!);
  await take({ name, node, folder, isLoose }, await gatherProject(top), () => gatherFiles(top));
}

/** Takes a single file, such as a package to install. */
export async function dropFile(file: File, terminal: string): Promise<void> {
  const megabytes = BYTES_MAX >> 20;
  if (file.size > BYTES_MAX) throw new Error(t`it is larger than ${megabytes} MB`);
  const node = frontNode();
  const { name } = file;
  const folder =
    (await terminalFolder(node, terminal)) ?? (OF_A_PROJECT.test(name) ? NO_NAME : HOME);
  const gathered = { files: [{ path: name, file }], generated: [], ignored: [] };
  await take({ name, node, folder, isLoose: true }, gathered, async () => gathered);
}

const readAll = (folder: string, files: readonly Found[]) =>
  inBatches(files, async ({ path, file }) => ({
    path: `${folder}/${path}`,
    data: await bytesOf(file),
  }));

/** Loose files join a project on the node, whose Compose files say which of them are secrets. */
async function protect({ node, folder, isLoose }: Target, real: readonly FolderFile[]) {
  const own = new Map(real.map(({ path, data }) => [path, data]));
  const beside: FolderFile[] = [];
  for (let at = folder; isLoose && at !== '/'; at = dirOf(at))
    beside.push(...(await yamlFilesIn(node, at)).filter(({ path }) => !own.has(path)));
  const all = [...real, ...beside].map(({ path, data }) => ({ path: path.slice(1), data }));
  const safe = await inSlices(removeSecrets(all, { standIns }));
  const absolute = (paths: string[]) =>
    paths.map((path) => `/${path}`).filter((path) => own.has(path));
  const changed = new Set(absolute(safe.changed));
  const files = safe.files
    .map(({ path, data }) => ({ path: `/${path}`, data }))
    .filter(({ path }) => own.has(path))
    .map((file) => ({ ...file, real: changed.has(file.path) ? own.get(file.path) : undefined }));
  return { files, keys: absolute(safe.keys), archives: absolute(safe.archives) };
}

/** `gatherAll` gives the ignored files too. */
async function take(target: Target, gathered: Gathered, gatherAll: () => Promise<Gathered>) {
  const { node, folder } = target;
  checkRunning(node);
  const real = await readAll(folder, gathered.files);
  const { files, keys, archives } = await protect(target, real);
  const copied = await copy(target, await planCopy(node, folder, files));
  if (!copied) return;
  const changed = copied.flatMap((file) => (file.real && file.onNode !== 'real' ? file.path : []));
  const inside = (path: string) => path.slice(folder.length + 1);
  const held = new Set([...changed, ...keys, ...archives]);
  const secrets = real.filter(({ path }) => held.has(path));
  const { ignored, generated } = gathered;
  const lines = withheldText({
    changed: changed.map(inside),
    keys: keys.map(inside),
    archives: archives.map(inside),
    ignored,
  });
  const addReal = () =>
    void addRealFiles(target, secrets, gathered, gatherAll).catch((error: Error) =>
      setDrop({ kind: 'refused', name: target.name, text: error.message }),
    );
  const text = copiedText(target, copied, generated);
  setDrop({ kind: 'loaded', text, ...(lines.length > 0 && { withheld: { lines, addReal } }) });
  const found = files.map(({ path, data }) => ({ path: inside(path), data }));
  const isProject = !target.isLoose || files.length > 1 || OF_A_PROJECT.test(target.name);
  void showOffers(node, folder, found, isProject);
}

async function addRealFiles(
  target: Target,
  secrets: readonly FolderFile[],
  taken: Gathered,
  gatherAll: () => Promise<Gathered>,
) {
  const { name, node, folder } = target;
  setDrop({ kind: 'loading', name });
  checkRunning(node);
  let note = '';
  const all = await (taken.ignored.length === 0 ? Promise.resolve(taken) : gatherAll()).catch(
    (error: Error) => {
      note = t`What git ignores is still left out of the folder, because ${error.message}.`;
      return taken;
    },
  );
  const known = new Set(taken.files.map(({ path }) => path));
  const ignored = await readAll(
    folder,
    all.files.filter(({ path }) => !known.has(path)),
  );
  const copied = await copy(target, await planCopy(node, folder, [...secrets, ...ignored]));
  if (!copied) return;
  const count = formatNumber(copied.length);
  const text = plural(
    copied.length,
    form`${node}: added ${count} real file to ${folder}`,
    form`${node}: added ${count} real files to ${folder}`,
  );
  setDrop({ kind: 'loaded', text: `${text}\n${note}`.trim() });
}

/** Resolves to undefined if the user closes the question, or drops something else. */
function askToReplace(node: string, paths: readonly string[]): Promise<boolean | undefined> {
  return new Promise((answer) => {
    setDrop({ kind: 'asking', node, paths, answer });
    const stop = useDrop.subscribe(() => {
      stop();
      answer(undefined);
    });
  });
}

/** Resolves to the files that the node now has, or to undefined if the notice says why it has not. */
async function copy({ name, node, folder }: Target, planned: readonly Planned[]) {
  const changed = planned.filter(({ onNode }) => onNode === 'changed');
  const paths = changed.map(({ path }) => path.slice(folder.length + 1)).sort();
  const replaces = changed.length === 0 || (await askToReplace(node, paths));
  if (replaces === undefined) return undefined;
  setDrop({ kind: 'loading', name });
  checkRunning(node);
  const files = planned.filter(({ onNode }) => replaces || onNode !== 'changed');
  const errors = await copyFiles(node, files);
  if (errors.length === 0) return files;
  const [count, total] = [files.length - errors.length, files.length].map((n) => formatNumber(n));
  const reason = translated(errors[0]!.message);
  setDrop({ kind: 'failed', text: t`${node} got only ${count} of ${total} files. ${reason}` });
  return undefined;
}

function copiedText(
  { node, folder, isLoose }: Target,
  files: readonly Planned[],
  generated: readonly string[],
) {
  const path = files[0]?.path;
  if (files.length === 0) return t`${node}: no files were copied`;
  if (isLoose && files.length === 1) return t`${node}: copied to ${path}`;
  const count = formatNumber(files.length);
  const skipped = formatList(generated);
  return generated.length > 0
    ? plural(
        files.length,
        form`${node}: ${count} file in ${folder}, without ${skipped}`,
        form`${node}: ${count} files in ${folder}, without ${skipped}`,
      )
    : plural(
        files.length,
        form`${node}: ${count} file in ${folder}`,
        form`${node}: ${count} files in ${folder}`,
      );
}
