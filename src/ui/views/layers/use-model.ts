/** Hooks that load images and writable layers from a node's engine. */
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { ImageSummary } from '../../../api/index.ts';
import { nodeNamed, type ContainerFacts } from '../../../model/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { readEach, type ById } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import type { Version } from './file-tree.ts';
import type { ImageModel } from './image-model.ts';
import { lookJson, openImage, openStoredFile } from './images.ts';
import { readLiveFile, readUpper, type LiveFile, type Upper } from './upper.ts';

interface Loaded {
  readonly models: readonly ImageModel[];
  readonly error?: string;
}

const NOTHING: Loaded = { models: [] };

/** Opens the images in `ids`, a comma-separated list. The first stays in the picture while others load. */
export function useImages(node: string, ids: string): Loaded {
  const [loaded, setLoaded] = useState<Loaded & { ids?: string }>(NOTHING);
  useEffect(() => {
    if (ids === '') return undefined;
    let wanted = true;
    Promise.all(ids.split(',').map((id) => openImage(node, id))).then(
      (models) => wanted && setLoaded({ models, ids }),
      (error: Error) => wanted && setLoaded({ models: [], error: error.message, ids }),
    );
    return () => {
      wanted = false;
    };
  }, [node, ids]);
  return loaded.ids === ids || loaded.models.some(({ id }) => ids.startsWith(id))
    ? loaded
    : NOTHING;
}

/** A version of a file with its contents, which a real image has to load first. */
export function useContents(
  node: string,
  image: ImageModel,
  path: string,
  version: Version | undefined,
): Version | 'loading' | Error | undefined {
  const [loaded, setLoaded] = useState<{ of: Version; result: Version | Error }>();
  const layer = version?.digest && image.layers[version.layer]!.diffId;
  useEffect(() => {
    if (!layer) return undefined;
    let wanted = true;
    void openStoredFile(node, image.id, layer, path)
      .then(
        (data) => ({ ...version, data }),
        (error: Error) => error,
      )
      .then((result) => wanted && setLoaded({ of: version, result }));
    return () => {
      wanted = false;
    };
  }, [node, image, layer, path, version]);
  if (!layer) return version;
  return loaded?.of === version ? loaded.result : 'loading';
}

/** The pause between reads, for every four containers. */
const POLL_MS = 500;

/** Polls the writable layers of the containers in `ids`, a comma-separated list. */
export function useUppers(node: string, ids: string) {
  const read = useCallback(
    (last?: ById<Upper>) => readEach(ids, (id) => readUpper(node, id, last?.[id])),
    [node, ids],
  );
  return useReading(node, read, { everyMs: POLL_MS * Math.ceil(ids.split(',').length / 4) });
}

/** Polls a file in a container. */
export function useContainerFile(node: string, container?: string, path?: string) {
  const read = useCallback(
    async (last?: LiveFile) =>
      container && path !== undefined ? readLiveFile(node, container, path, last) : undefined,
    [node, container, path],
  );
  return useReading(`${container} ${path}`, read);
}

/** The IDs of the images that share layers with image `id`, in the order of `images`. */
export function useRelated(node: string, images: readonly ImageSummary[], id: string | undefined) {
  const ids = images.map(({ Id }) => Id).join();
  const read = useCallback(
    (last?: ById<string>) => readEach(ids, async (each) => last?.[each] ?? lowestLayer(node, each)),
    [node, ids],
  );
  const lowest = useReading(node, read) ?? {};
  const own = id && lowest[id];
  return ids.split(',').filter((each) => own && each !== id && lowest[each] === own);
}

async function lowestLayer(node: string, id: string): Promise<string> {
  const image = await lookJson<{ RootFS: { Layers?: string[] } }>(node, `/images/${id}/json`);
  return image.RootFS.Layers?.[0] ?? '';
}

/** Filters out the intermediate images of classic builds. */
function isNamedOrTop(images: readonly ImageSummary[]) {
  const parents = new Set(images.map((image) => image.ParentId));
  return (image: ImageSummary) =>
    !parents.has(image.Id) || (image.RepoTags ?? []).some((tag) => tag !== '<none>:<none>');
}

const NO_IMAGES: readonly ImageSummary[] = [];
const NO_CONTAINERS: readonly ContainerFacts[] = [];

/** A node's images and containers, newest first. */
export function useInventory(node: string) {
  const images = useModel((model) => nodeNamed(model, node)?.engine?.images ?? NO_IMAGES);
  const containers = useModel(
    (model) => nodeNamed(model, node)?.engine?.containers ?? NO_CONTAINERS,
  );
  return useMemo(
    () => ({
      images: images.filter(isNamedOrTop(images)).sort((a, b) => b.Created - a.Created),
      containers: containers.map(({ record }) => record).sort((a, b) => b.Created - a.Created),
    }),
    [images, containers],
  );
}
