/** Hooks that load images and writable layers from a node's engine. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { ImageSummary } from '../../../api';
import { nodeNamed, type ContainerFacts } from '../../../model';
import { useModel } from '../../state/cluster-store';
import type { Version } from './file-tree';
import type { ImageModel } from './image-model';
import { lookJson, openImage, openStoredFile } from './images';
import { readLiveFile, readUpper, type LiveFile, type Upper } from './upper';
import { usePoll } from './use-poll';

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

const POLL_MS = 500;
const NO_UPPERS: ReadonlyMap<string, Upper> = new Map();

/** Polls the writable layers of the containers in `ids`, a comma-separated list. */
export function useUppers(node: string, ids: string) {
  const [uppers, setUppers] = useState(NO_UPPERS);
  const latest = useRef(uppers);
  const read = useCallback(
    async (signal: AbortSignal) => {
      const had = latest.current;
      const next = new Map<string, Upper>();
      const readOne = async (id: string) => {
        const old = had.get(id);
        // A read fails if the container was just removed or its node is off.
        const now = await readUpper(node, id, old).catch(() => old);
        if (now) next.set(id, now);
      };
      await Promise.all(ids.split(',').filter(Boolean).map(readOne));
      if (signal.aborted || [...next].every(([id, upper]) => had.get(id) === upper)) return;
      latest.current = next;
      setUppers(next);
    },
    [node, ids],
  );
  usePoll(read, POLL_MS * Math.ceil(ids.split(',').length / 4));
  return uppers;
}

/** Polls a file in a container. Undefined until it has been read. */
export function useContainerFile(node: string, container?: string, path?: string) {
  const key = `${container} ${path}`;
  const [found, setFound] = useState<{ key: string; file: LiveFile }>();
  const known = found?.key === key ? found.file : undefined;
  const read = useCallback(
    async (signal: AbortSignal) => {
      if (container === undefined || path === undefined) return;
      const file = await readLiveFile(node, container, path, known).catch(() => known);
      if (!signal.aborted && file && file !== known) setFound({ key, file });
    },
    [node, container, path, key, known],
  );
  usePoll(read, POLL_MS);
  return known;
}

/** The IDs of the images that share layers with image `id`, in the order of `images`. */
export function useRelated(node: string, images: readonly ImageSummary[], id: string | undefined) {
  const [lowest, setLowest] = useState<ReadonlyMap<string, string | undefined>>(new Map());
  const ids = images.map(({ Id }) => Id);
  const next = ids.find((each) => !lowest.has(each));
  useEffect(() => {
    if (next === undefined) return;
    void lookJson<{ RootFS: { Layers?: string[] } }>(node, `/images/${next}/json`)
      .catch(() => undefined)
      .then((image) => setLowest((old) => new Map(old).set(next, image?.RootFS.Layers?.[0])));
  }, [node, next]);
  const own = id && lowest.get(id);
  return ids.filter((each) => own && each !== id && lowest.get(each) === own);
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
