/**
 * Copies dropped files to the active terminal's node, by the rule for folders (`labs/folders`). What that rule
 * holds back never enters the run, until the user adds it.
 */
import { form, formatList, formatNumber, plural, t, translated } from '../../../i18n/index.ts';
import { removeSecrets, StandIns, type FolderFile } from '../../../labs/folders/index.ts';
import { equalBytes } from '../../../lib/base/index.ts';
import { dirOf } from '../../../lib/go-compat/index.ts';
import {
  bytesOf,
  BYTES_MAX,
  childrenOf,
  gatherListed,
  gatherProject,
  type Gathered,
} from '../../kit/dropped-files.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { inBatches, inSlices } from '../../kit/in-slices.ts';
import { host } from '../../state/cluster.ts';
import { additionsRecord } from '../../state/run/private-additions.ts';
import { frontNode, setChosen, setDrop, useDrop, type Held, type Loaded } from './drop-store.ts';
import { heldBackIn, isPartOf } from './held-back.ts';
import { terminalFolder } from '../../terminal/editor/project.ts';
import { checkRunning } from '../../terminal/editor/machine-files.ts';
import { copyFiles, planCopy, yamlFilesIn, type Planned } from './node-copy.ts';
import { showOffers } from './project-offers.ts';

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
  /** Lists the files, with the ignored ones that the user adds. */
  readonly gather: (include: readonly string[]) => Promise<Gathered>;
}

/** The state of a drop after its files, or an addition, arrived. */
interface Taken {
  /** What the user has added so far. */
  readonly added: readonly Held[];
  readonly held: readonly Held[];
  /** The latest version of each file that the drop brought, by its path in the folder. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** The files before any addition. */
  readonly publicFiles: readonly FolderFile[];
}

/** A terminal's working directory, if it is below the home folder. */
async function ownFolder(node: string, terminal: string): Promise<string | undefined> {
  const folder = await terminalFolder(node, terminal);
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
  const here = entries.some(({ isFile }) => isFile) ? await ownFolder(node, terminal) : undefined;
  const folder = isLoose ? (here ?? NO_NAME) : `${HOME}/${name}`;
  const top = isLoose ? entries : await childrenOf(entries[0]!);
  await take({ name, node, folder, isLoose, gather: (include) => gatherProject(top, include) });
}

/** Takes a single file, such as a package to install. */
export async function dropFile(file: File, terminal: string): Promise<void> {
  const megabytes = BYTES_MAX >> 20;
  if (file.size > BYTES_MAX) throw new Error(t`it is larger than ${megabytes} MB`);
  const node = frontNode();
  const { name } = file;
  const folder = (await ownFolder(node, terminal)) ?? (OF_A_PROJECT.test(name) ? NO_NAME : HOME);
  const gather = (include: readonly string[]) => gatherListed([{ path: name, file }], include);
  await take({ name, node, folder, isLoose: true, gather });
}

/**
 * Reads the files, and applies the rule to all but `added`. Loose files join a project on the node, whose Compose
 * files say which of them are secrets, so the rule gets paths from the node's root.
 */
async function protect({ node, folder, isLoose, gather }: Target, added: readonly Held[]) {
  const gathered = await gather(added.flatMap(({ path, variable }) => (variable ? [] : path)));
  const fromRoot = (path: string) => `${folder}/${path}`.slice(1);
  const real = await inBatches(gathered.files, async ({ path, file }) => ({
    path: fromRoot(path),
    data: await bytesOf(file),
  }));
  const own = new Map(real.map(({ path, data }) => [path, data]));
  const onNode: FolderFile[] = [];
  for (let at = folder; isLoose && at !== '/'; at = dirOf(at))
    for (const { path, data } of await yamlFilesIn(node, at))
      if (!own.has(path.slice(1))) onNode.push({ path: path.slice(1), data });
  const safe = await inSlices(
    removeSecrets([...real, ...onNode], {
      standIns,
      added: gathered.added.map(fromRoot),
      beside: gathered.beside.map(({ path, data }) => ({ path: fromRoot(path), data })),
      restore: added.flatMap(({ path, variable }) =>
        variable ? { path: fromRoot(path), variables: [variable] } : [],
      ),
    }),
  );
  const inside = <T extends { path: string }>(all: readonly T[]) =>
    all.flatMap((each) =>
      own.has(each.path) ? { ...each, path: each.path.slice(folder.length) } : [],
    );
  const pathsInside = (paths: readonly string[]) =>
    inside(paths.map((path) => ({ path }))).map(({ path }) => path);
  const changed = new Set(safe.changed);
  const files = inside(
    safe.files.map((file) => ({
      ...file,
      real: changed.has(file.path) ? own.get(file.path) : undefined,
    })),
  );
  const held = heldBackIn({
    ...gathered,
    replaced: inside(safe.replaced),
    keys: pathsInside(safe.keys),
    archives: pathsInside(safe.archives),
  });
  return { ...gathered, files, held };
}

const nameIn =
  (folder: string) =>
  ({ path, variable }: Held) =>
    variable ? `${folder}/${path}: ${variable}` : `${folder}/${path}`;

/** Copies the drop's files. After `earlier`, it copies only what `chosen` adds to them. */
async function take(target: Target, earlier?: Taken, chosen: readonly Held[] = []) {
  const { node, folder } = target;
  checkRunning(node);
  const added = earlier?.added ?? [];
  const { files, held, generated, teacherOnly } = await protect(target, [...added, ...chosen]);
  const incoming = files.flatMap((file) => {
    const before = earlier?.files.get(file.path);
    const isNew = !before || !equalBytes(before, file.data);
    return isNew ? { ...file, before, path: `${folder}/${file.path}` } : [];
  });
  const planned = await planCopy(node, folder, incoming);
  const copied = await copy(target, planned, chosen);
  if (!copied) return;

  const inside = ({ path }: FolderFile) => path.slice(folder.length + 1);
  const arrived = new Set(copied.map(inside));
  const kept = new Set(planned.map(inside).filter((path) => earlier && !arrived.has(path)));
  const withSecrets = new Set(copied.filter(({ onNode }) => onNode === 'real').map(inside));
  const taken: Taken = {
    added: [...added, ...chosen.filter(({ path }) => !kept.has(path))],
    held: [
      ...held.filter(({ path }) => !kept.has(path) && !withSecrets.has(path)),
      ...(earlier?.held.filter(({ path }) => kept.has(path)) ?? []),
    ],
    files: new Map([
      ...(earlier?.files ?? []),
      ...files.filter(({ path }) => !kept.has(path)).map(({ path, data }) => [path, data] as const),
    ]),
    publicFiles: earlier?.publicFiles ?? files.map(({ path, data }) => ({ path, data })),
  };
  const lines = [earlier ? addedText(target, copied) : copiedText(target, copied, generated)];
  const names = formatList(teacherOnly);
  if (names !== '')
    lines.push(t`A class’s data and a teacher’s copies are never copied: ${names}.`);
  // Only a drop's first notice checks anything, so a second click on its button adds nothing unseen.
  setChosen(earlier ? [] : held.filter(({ reason }) => reason === 'needed'));
  announce(target, taken, lines.join('\n'));
}

function announce(target: Target, taken: Taken, text: string): void {
  const { name, node, folder, isLoose } = target;
  const add = (chosen: readonly Held[]) => {
    const notice = useDrop.getState().drop as Loaded;
    setDrop({ kind: 'loading', name });
    take(target, taken, chosen).catch((error: Error) => {
      const reason = translated(error.message);
      setDrop({ ...notice, problem: t`Nothing was added: ${reason}.` });
    });
  };
  const { held: items, added, publicFiles } = taken;
  setDrop({ kind: 'loaded', text, ...(items.length > 0 && { withheld: { items, add } }) });
  const isProject = !isLoose || taken.files.size > 1 || OF_A_PROJECT.test(name);
  const withAdded = [...taken.files].map(([path, data]) => ({ path, data }));
  if (added.length > 0) withAdded.unshift(additionsRecord(added.map(nameIn(folder))));
  void showOffers(node, folder, publicFiles, isProject, withAdded);
}

/** Comes before the files, so that no part of the run has them without their record. */
async function recordAdditions({ node, folder }: Target, chosen: readonly Held[]): Promise<void> {
  if (chosen.length === 0 || !host().can.rewind) return;
  const { path, data } = additionsRecord(chosen.map(nameIn(folder)));
  // The run has the record even if the node can't store it.
  await host()
    .writeFile(node, `/run/${path}`, data, 0o600)
    .catch(() => undefined);
}

/** Resolves to undefined if the user cancels the drop. */
async function askToReplace(node: string, paths: readonly string[]): Promise<boolean | undefined> {
  let keeps = false;
  const replaces = await confirmLoss({
    question: t`Replace your changes on ${node}?`,
    loss: t`You would lose your changes to these files:`,
    items: paths,
    action: t`Replace with the dropped files`,
    instead: { label: t`Keep the changes, and copy the rest`, run: () => (keeps = true) },
  });
  if (replaces || keeps) return replaces;
  setDrop({ kind: 'none' });
  return undefined;
}

/** Resolves to the files that the node now has, or to undefined if the notice says why it has not. */
async function copy(target: Target, planned: readonly Planned[], chosen: readonly Held[]) {
  const { name, node, folder } = target;
  const changed = planned.filter(({ onNode }) => onNode === 'changed');
  const paths = changed.map(({ path }) => path.slice(folder.length + 1)).sort();
  const replaces = changed.length === 0 || (await askToReplace(node, paths));
  if (replaces === undefined) return undefined;
  setDrop({ kind: 'loading', name });
  checkRunning(node);
  const files = planned.filter(({ onNode }) => replaces || onNode !== 'changed');
  const isCopied = ({ path }: Held) =>
    files.some((file) => isPartOf(file.path, `${folder}/${path}`));
  await recordAdditions(target, chosen.filter(isCopied));
  const errors = await copyFiles(node, files);
  if (errors.length === 0) return files;
  const [count, total] = [files.length - errors.length, files.length].map((n) => formatNumber(n));
  const reason = translated(errors[0]!.message);
  setDrop({ kind: 'failed', text: t`${node} got only ${count} of ${total} files. ${reason}` });
  return undefined;
}

function addedText({ node, folder }: Target, files: readonly Planned[]) {
  const count = formatNumber(files.length);
  return plural(
    files.length,
    form`${node}: added or updated ${count} file in ${folder}`,
    form`${node}: added or updated ${count} files in ${folder}`,
  );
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
