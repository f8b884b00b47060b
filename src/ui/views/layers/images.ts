/**
 * Image loading. The simulator hands over the `docker save` archive. Real mode's backend sends only listings, and
 * a file's contents when they are asked for. Images and layers are immutable, so all nodes share the caches.
 */
import { t } from '../../../i18n/index.ts';
import { jsonRequest } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { ImageConfig, TarFile } from '../../../model/host/image-archive.ts';
import { currentMode, host } from '../../state/cluster.ts';
import {
  contentsOfArchive,
  gunzip,
  modelOf,
  type HistoryLine,
  type ImageContents,
  type ImageModel,
} from './image-model.ts';

export class LookError extends Error {}

export async function look(node: string, path: string): Promise<Uint8Array> {
  const { status, body } = await host().look(node, jsonRequest('GET', `/v1.41${path}`));
  if (status === 200) return body;
  throw new LookError(status === 0 ? t`${node} isn't responding` : decodeUtf8(body).trim());
}

export async function lookJson<T>(node: string, path: string): Promise<T> {
  return JSON.parse(decodeUtf8(await look(node, path))) as T;
}

/** Keeps the `size` most recently used results, unless they fail. */
function cacheOf<T>(size: number) {
  const known = new Map<string, Promise<T>>();
  return (key: string, read: () => Promise<T>): Promise<T> => {
    const result = known.get(key) ?? read();
    known.delete(key);
    known.set(key, result);
    result.catch(() => known.delete(key));
    for (const old of [...known.keys()].slice(0, -size)) known.delete(old);
    return result;
  };
}

/** A simulated image holds its whole archive in memory. */
const images = cacheOf<ImageModel>(12);
const listings = cacheOf<readonly TarFile[]>(100);
const files = cacheOf<Uint8Array>(20);

export const openImage = (node: string, id: string): Promise<ImageModel> =>
  images(id, async () => {
    const start = performance.now();
    const [history, contents] = await Promise.all([
      lookJson<readonly HistoryLine[]>(node, `/images/${id}/history`),
      currentMode() === 'real'
        ? listedContents(node, id)
        : look(node, `/images/${id}/get`).then(contentsOfArchive),
    ]);
    return { ...modelOf(id, history, contents), openedInMs: performance.now() - start };
  });

async function listedContents(node: string, id: string): Promise<ImageContents> {
  const read = async <T>(query: string) =>
    JSON.parse(decodeUtf8(await gunzip(await look(node, `/xray/images/${id}${query}`)))) as T;
  const config = await read<ImageConfig>('');
  const layers = config.rootfs.diff_ids.map((layer) =>
    listings(layer, () => read(`?layer=${layer}`)),
  );
  return { config, listings: await Promise.all(layers) };
}

/** The start of a file in a layer of a real image. */
export function openStoredFile(node: string, image: string, layer: string, path: string) {
  const query = `layer=${layer}&path=${encodeURIComponent(path)}`;
  return files(query, () => look(node, `/xray/images/${image}?${query}`));
}
