/** The `linuxkit build` archives in a node's home directory and its direct subdirectories. */
import { use, useEffect, useState } from 'react';
import { jsonRequest } from '../../../api';
import { concatBytes, decodeUtf8 } from '../../../lib/base';
import { ArchiveError, readTar } from '../../../lib/go-compat';
import { readFolder } from '../../terminal/editor/machine-files';
import { host } from '../../state/cluster';
import { onPrinted } from '../../terminal/terminal-session';
import { ClusterSource } from '../../state/cluster-store';
import { followCluster } from '../follow-cluster';
import { partsOf, type SystemPart } from './system-parts';

export interface BuiltSystem {
  readonly path: string;
  readonly parts: readonly SystemPart[];
  /** The current contents of the YAML file of the same name; '' if there is none. */
  readonly yaml: string;
}

const HOME = '/root';
const POLL_MS = 1000;
const [FOLDERS_MAX, ARCHIVES_MAX, ARCHIVE_MAX_BYTES] = [20, 8, 64 << 20];

/** Undefined until the node has answered. */
export function useSystems(node: string): readonly BuiltSystem[] | undefined {
  const [found, setFound] = useState<{ node: string; systems: BuiltSystem[] }>();
  const cluster = use(ClusterSource);
  useEffect(() => {
    let [seen, prints] = ['', 0];
    // A rebuilt archive may have the same size, so terminal output also counts as a change.
    const stopCounting = onPrinted((on) => void (on === node && prints++));
    const read = async () => {
      const files = await listFiles(node);
      const state = JSON.stringify([prints, files]);
      const systems = state === seen ? undefined : await readSystems(node, files);
      seen = state;
      return systems;
    };
    const stopReading = followCluster(
      cluster,
      read,
      (systems) => systems && setFound({ node, systems }),
      POLL_MS,
    );
    return () => {
      stopCounting();
      stopReading();
    };
  }, [node, cluster]);
  return found?.node === node ? found.systems : undefined;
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
  return status === 200 ? body : new Uint8Array(0);
}
