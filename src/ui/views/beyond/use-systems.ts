/** The `linuxkit build` archives in a node's home directory and its direct subdirectories. */
import { useCallback, useEffect, useRef } from 'react';
import { jsonRequest } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { concatBytes, decodeUtf8 } from '../../../lib/base/index.ts';
import { ArchiveError, readTar } from '../../../lib/go-compat/index.ts';
import { readFolder } from '../../terminal/editor/machine-files.ts';
import { host } from '../../state/cluster.ts';
import { onPrinted } from '../../terminal/terminal-session.ts';
import { useReading } from '../../state/use-reading.ts';
import { partsOf, type SystemPart } from './system-parts.ts';

export interface BuiltSystem {
  readonly path: string;
  readonly parts: readonly SystemPart[];
  /** The current contents of the YAML file of the same name; '' if there is none. */
  readonly yaml: string;
}

const HOME = '/root';
const FOLDERS_MAX = 20;
const ARCHIVES_MAX = 8;
const ARCHIVE_MAX_BYTES = 64 << 20;

/** Undefined until the node has answered, and after a failed read. */
export function useSystems(node: string): readonly BuiltSystem[] | undefined {
  // A rebuilt archive may have the same size, so terminal output also counts as a change.
  const prints = useRef(0);
  useEffect(() => onPrinted((on) => void (on === node && prints.current++)), [node]);
  const read = useCallback(
    async (last?: { state: string; systems: BuiltSystem[] }) => {
      const files = await listFiles(node);
      const state = JSON.stringify([prints.current, files]);
      return state === last?.state ? last : { state, systems: await readSystems(node, files) };
    },
    [node],
  );
  return useReading(node, read, { everyMs: 1000 })?.systems;
}

type Listed = readonly [path: string, size: number];

async function listFiles(node: string): Promise<Listed[]> {
  const home = await readFolder(node, HOME);
  const below = home.filter(({ type, name }) => type === 'dir' && !name.startsWith('.'));
  const folders = [HOME, ...below.slice(0, FOLDERS_MAX).map(({ name }) => `${HOME}/${name}`)];
  const lists = await Promise.all(
    folders.map(async (folder) =>
      (folder === HOME ? home : await readFolder(node, folder))
        .filter(({ name, size }) => /\.(tar|ya?ml)$/.test(name) && size <= ARCHIVE_MAX_BYTES)
        .map(({ name, size }): Listed => [`${folder}/${name}`, size]),
    ),
  );
  return lists.flat();
}

async function readSystems(node: string, files: readonly Listed[]): Promise<BuiltSystem[]> {
  const systems: BuiltSystem[] = [];
  for (const file of files.filter(([path]) => path.endsWith('.tar')).slice(0, ARCHIVES_MAX)) {
    const [path] = file;
    const parts = await readParts(node, file);
    if (parts.length === 0) continue;
    const beside = files.find(
      ([own]) => own.replace(/\.ya?ml$/, '') === path.slice(0, -'.tar'.length),
    );
    systems.push({
      path,
      parts,
      yaml: beside ? decodeUtf8(await readPiece(node, beside[0], 0)) : '',
    });
  }
  return systems;
}

async function readParts(node: string, [path, size]: Listed): Promise<SystemPart[]> {
  const pieces = [await readPiece(node, path, 0)];
  if (!decodeUtf8(pieces[0]!.subarray(0, 1024)).includes('LINUXKIT.')) return [];
  for (
    let at = pieces[0]!.length;
    at < size && pieces.at(-1)!.length > 0;
    at += pieces.at(-1)!.length
  )
    pieces.push(await readPiece(node, path, at));
  try {
    return partsOf(readTar(concatBytes(pieces)));
  } catch (error) {
    if (error instanceof ArchiveError) return [];
    throw error;
  }
}

async function readPiece(node: string, path: string, offset: number): Promise<Uint8Array> {
  const address = `/xray/files?path=${encodeURIComponent(path)}&offset=${offset}`;
  const { status, body } = await host().look(node, jsonRequest('GET', address));
  if (status === 0 || status >= 500) throw new Error(t`${node} isn't responding`);
  return status === 200 ? body : new Uint8Array(0);
}
