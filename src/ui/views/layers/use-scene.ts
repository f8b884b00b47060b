/** The subject of the Layers view, and everything that the picture shows about it. */
import { useEffect, useMemo, useRef } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { ContainerSummary } from '../../../api/index.ts';
import { imageName } from '../../../model/index.ts';
import { buildsOf, type BuildView } from '../../../model/host/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import type { Subject } from '../focus/subject.ts';
import { activitiesOf, imageNamed, transfersOf, withTag, type Activity } from './activity.ts';
import { copyUpsOf } from './copy-ups.ts';
import type { ImageModel } from './image-model.ts';
import { lookAt, RELATED, useLayers } from './layers-store.ts';
import { answerOf, overlayOf, resolvePath, visibleVersion, type Overlay } from './overlay.ts';
import { buildStack, layerRows, shareRows, type Stack } from './rows.ts';
import { useContainerFile, useImages, useInventory, useRelated, useUppers } from './use-model.ts';

const isNamed = (id: string, names: readonly string[], name: string) =>
  names.includes(`/${name}`) || (name.length > 2 && id.startsWith(name));

/** Once a container's tag has moved to another image, Docker lists its image by ID. */
const isOutdated = ({ Image, ImageID }: ContainerSummary) => Image === ImageID;

/** A node's builds and commands. A new build, pull or push replaces the user's choice, so that it plays. */
function useWork(node: string) {
  const records = useCluster((s) => s.builds);
  const builds = useMemo(() => buildsOf(records, node), [records, node]);
  const activities = useCommands(
    useShallow(({ traces = [] }) => traces.flatMap(activitiesOf).filter((a) => a.node === node)),
  );
  const moved = activities.findLast(({ verb }) => /build|push|pull|commit/.test(verb));
  const at = Math.max(builds[0]?.at ?? 0, moved?.at ?? 0);
  const seen = useRef({ node, at });
  useEffect(() => {
    if (seen.current.node === node && seen.current.at < at) lookAt(undefined);
    seen.current = { node, at };
  }, [node, at]);
  return { builds, activities };
}

/** The user's choice comes first, then work in progress, a lab's highlights, and the latest command. */
function useChoice(subject: Subject) {
  const { images, containers } = useInventory(subject.node);
  const { builds, activities } = useWork(subject.node);
  const [target, followsBuilds] = useLayers(
    useShallow((s) => [s.target, s.followsBuilds] as const),
  );
  // An image that has lost its tag may be missing from the engine's list while containers use it.
  const imageIds = [
    ...new Set([...images.map(({ Id }) => Id), ...containers.map((c) => c.ImageID)]),
  ];
  const find = (id: string | undefined) => {
    const container = containers.find(({ Id }) => Id === id);
    const image = container?.ImageID ?? imageIds.find((each) => each === id);
    return image === undefined ? undefined : { image, container: container?.Id };
  };
  const objectOf = ({ verb, name }: Activity) =>
    verb === 'exec'
      ? find(containers.find(({ Id, Names }) => isNamed(Id, Names, name))?.Id)
      : find(imageNamed(images, name)?.Id);
  const last = activities.findLast((a) => (!followsBuilds || a.verb === 'build') && objectOf(a));
  const newest =
    builds[0] && (followsBuilds || builds[0].at >= (last?.at ?? 0)) ? builds[0] : undefined;
  const chosen = find(target?.id);
  const followed = find(newest?.end?.image) ?? (last && objectOf(last));
  const highlighted = find(subject.container ?? subject.image);
  const unbuilt = !chosen && !newest?.end?.ok ? newest : undefined;
  const pulling = activities
    .slice(-1)
    .find((a) => !chosen && a.status === undefined && a.pulled?.size && !objectOf(a));
  const shown =
    unbuilt || pulling
      ? undefined
      : (chosen ?? highlighted ?? followed ?? find(containers[0]?.Id) ?? find(images[0]?.Id));
  const build = pulling
    ? undefined
    : (unbuilt ?? builds.find((b) => shown && b.end?.image === shown.image));
  const own = activities.filter((a) => shown && objectOf(a)?.image === shown.image);
  const moved = own.findLast((a) => a.pulled || /build|push|commit/.test(a.verb));
  const isTransfer =
    moved && (moved.pulled || moved.verb === 'push') && moved.at > (build?.at ?? -1);
  const exec = own.at(-1)?.verb === 'exec' ? own.at(-1) : undefined;
  const command = activities.findLast((a) => a.verb === 'build' && build && a.at <= build.at);
  const isItsCommand = command && build!.plan.tags.map(withTag).includes(withTag(command.name));
  return {
    images,
    imageIds,
    containers,
    outdated: containers.filter(
      (c) => c.State === 'running' && isOutdated(c) && c.ImageID !== shown?.image,
    ),
    id: shown?.image,
    container: chosen?.container ?? (exec && objectOf(exec)?.container) ?? shown?.container,
    build,
    transfer: pulling ?? (isTransfer && !(followsBuilds && build) ? moved : undefined),
    exec,
    dockerfile: isItsCommand ? command.dockerfile : undefined,
  };
}

function stackOf(models: readonly ImageModel[], build?: BuildView, transfer?: Activity): Stack {
  const [image] = models;
  const transfers = image && transfer && transfersOf(transfer, image.layers);
  if (build && models.length < 2) return buildStack(build, image, transfers);
  const arriving = [...(transfer?.pulled ?? [])];
  if (!image)
    return { above: [], rows: arriving.map(([key, verdict]) => ({ key, text: key, verdict })) };
  return shareRows(
    models.map((each) => ({
      image: each,
      above: [],
      rows: layerRows(each, each === image ? transfers : []),
    })),
  );
}

export interface Container extends Overlay {
  readonly image: ImageModel;
}

/** The images' containers, oldest first, so that each keeps its position when another one is created. */
function useContainers(
  node: string,
  models: readonly ImageModel[],
  all: readonly ContainerSummary[],
) {
  const pairs = useMemo(() => {
    const sorted = all.toSorted(
      (a, b) =>
        a.Created - b.Created || a.Names[0]!.localeCompare(b.Names[0]!, 'en', { numeric: true }),
    );
    return models.flatMap((image) =>
      sorted.filter(({ ImageID }) => ImageID === image.id).map((c) => [image, c] as const),
    );
  }, [all, models]);
  const uppers = useUppers(node, pairs.map(([, { Id }]) => Id).join());
  const events = useCluster((s) => s.copyUps);
  return useMemo(
    () =>
      pairs.map(([image, c]): Container => ({
        ...overlayOf(image, c, uppers?.[c.Id], copyUpsOf(events, node, c.Id)),
        image,
      })),
    [pairs, uppers, events, node],
  );
}

/** The file to trace while none is selected: one that the last command named, or else the latest copy-up. */
function tracedPath(container: Container, exec: Activity | undefined): string | undefined {
  const { image, files } = container;
  const named = (exec?.paths ?? [])
    .map((path) => resolvePath(image, path))
    .find((path) => {
      const { kind } = answerOf(image, container, path);
      return kind === 'layer' ? visibleVersion(image, path)?.type !== 'dir' : kind !== 'missing';
    });
  return named ?? (exec && files.find(({ copyUp }) => copyUp && copyUp.at >= exec.at)?.path);
}

export type Scene = ReturnType<typeof useScene>;

/** `columns` is the number of images that fit side by side. */
export function useScene(subject: Subject, columns: number) {
  const { node } = subject;
  const choice = useChoice(subject);
  const { images, id, build, transfer } = choice;
  const [other, file] = useLayers(useShallow((s) => [s.other, s.file] as const));
  const related = useRelated(node, images, id);
  const others =
    other === RELATED
      ? related.slice(0, columns - 1)
      : choice.imageIds.filter((each) => each === other && each !== id);
  const { models, error } = useImages(node, id === undefined ? '' : [id, ...others].join());
  const stack = useMemo(() => stackOf(models, build, transfer), [models, build, transfer]);
  const containers = useContainers(node, models, choice.containers);
  const image = models.find((each) => each.id === file?.image) ?? models[0];
  const own = containers.filter((each) => each.image === image);
  const container =
    own.find((each) => each.id === choice.container) ??
    own.find(({ state }) => state === 'running') ??
    own[0];
  const isItsExec =
    container && choice.exec && isNamed(container.id, [`/${container.fullName}`], choice.exec.name);
  const exec = isItsExec ? choice.exec : undefined;
  const path =
    image &&
    (file?.path ?? (container && models.length < 2 ? tracedPath(container, exec) : undefined));
  const live = useContainerFile(node, container?.id, path);
  const nameOf = (wanted: string | undefined) =>
    wanted === undefined
      ? (transfer?.name ?? build?.plan.tags.map(withTag)[0] ?? '')
      : imageName(
          images.find(({ Id }) => Id === wanted) ?? { Id: wanted, RepoTags: [], RepoDigests: [] },
        );
  const traced = { image, container, exec, path, live };
  return { ...choice, ...traced, node, models, error, related, stack, containers, nameOf };
}
