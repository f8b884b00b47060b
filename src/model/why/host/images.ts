/** Images that are missing, refused or out of date. */
import type { EvidenceOf, ImageSummary, RegistryFailure } from '../../../api/index.ts';
import { baseOf, joinPath } from '../../../lib/go-compat/index.ts';
import { cause, link, type Finding } from '../finding.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { buildOfImage } from '../settings.ts';
import { changeFix } from './fixes.ts';
import { explainRemovedImage } from './retired.ts';
import { causeAt, hasContainer, inspect, statOf, type ContainerSite, type Site } from './site.ts';

export async function explainRegistry(site: Site, failure: RegistryFailure): Promise<Finding> {
  const { why, image } = failure;
  const removed = why === 'no-tag' ? await explainRemovedImage(site, image) : undefined;
  const isMissing = why === 'no-repository' || why === 'no-tag' || why === 'no-internet';
  const rules = why === 'no-repository' ? [otherLocalTag, containerName] : [];
  const mistaken = isMissing ? await firstOf([hiddenImage, ...rules], site, image) : undefined;
  return mistaken ?? removed ?? registryAnswer(site, failure);
}

const repository = (text: string) => text.replace(/:[^:/]*$/, '');

/** The image store that the daemon doesn't use has the image. */
export const hiddenImage = rule(
  'image in the other store',
  async ({ q, node }: Pick<Site, 'q' | 'node'>, image: string) =>
    (await q.json<boolean>(node, `/xray/hidden-image?name=${encodeURIComponent(image)}`))
      ? cause(
          link(
            { kind: 'image-in-other-store', image, node },
            node,
            "docker info -f '{{.DriverStatus}}'",
          ),
        )
      : undefined,
);

/** The node has an image with the same last name, under another tag or prefix. */
const otherLocalTag = rule('local image under another tag', async (site: Site, image: string) => {
  const images = (await site.q.json<ImageSummary[]>(site.node, '/images/json')) ?? [];
  const tags = images.flatMap(({ RepoTags }) => RepoTags ?? []);
  const local = tags.find((tag) => baseOf(repository(tag)) === baseOf(repository(image)));
  if (!local || tags.includes(image)) return undefined;
  return causeAt(site, { kind: 'other-local-tag', local, image }, 'docker images');
});

/** The node has a container with the image's name. */
const containerName = rule('container name for an image', async (site: Site, image: string) => {
  const name = repository(image);
  const isContainer = (await site.q.containers(site.node)).some(({ Names }) =>
    Names.includes(`/${name}`),
  );
  return isContainer
    ? causeAt(site, { kind: 'container-not-image', name }, 'docker ps -a')
    : undefined;
});

/** The daemon recorded why the registry refused the pull or the push. */
const registryAnswer = rule(
  'refused by the registry',
  (site: Site, { kind, why, image, mayExist }: RegistryFailure) => {
    if (mayExist && (why === 'no-repository' || why === 'no-tag'))
      return causeAt(site, { kind: 'registry-lacks', image }, `docker pull ${image}`);
    const isOfficial = kind === 'push-failed' && why === 'no-login' && !image.includes('/');
    return causeAt(site, { kind: `registry-${isOfficial ? 'other-account' : why}`, image });
  },
);

/** The daemon recorded that the registry answered without TLS. */
export const plainRegistry = rule(
  'registry without TLS',
  (site: Site, fact: EvidenceOf<'registry-plain'>['fact']) => causeAt(site, fact, 'docker info'),
);

/**
 * Whether a name now refers to other content. With the containerd image store, even a cached build has a new ID.
 */
async function isReplaced({ q, node }: Site, name: string, id: string): Promise<boolean> {
  const now = await q.image(node, name);
  const used = await q.image(node, id);
  const contentOf = (image: typeof now) => JSON.stringify([image?.RootFS, image?.Config]);
  return now !== undefined && now.Id !== id && contentOf(now) !== contentOf(used);
}

/** A container that lacks the user's latest changes. With `file`, only a change to that file counts. */
export async function explainStaleImage(site: Site, file?: string): Answer {
  if (!hasContainer(site)) return undefined;
  const { container, probe = `${inspect(container, 'Image')} | grep -qv ${container.Image}` } =
    site;
  const renewed = { ...site, probe };
  return (file ? undefined : await oldImage(renewed)) ?? notRebuilt(renewed, file);
}

/** The container's image name now refers to other content. */
const oldImage = rule('container older than its image', async (site: ContainerSite) => {
  const {
    name,
    Image: id,
    Config: { Image: image },
  } = site.container;
  if (!(await isReplaced(site, image, id))) return undefined;
  return causeAt(
    site,
    { kind: 'old-image', name, image },
    inspect(site.container, 'Image'),
    await changeFix(site, {}),
  );
});

/** A file of the image's build was modified after the build, and no mount supplies it. */
const notRebuilt = rule(
  'file changed since the build',
  async (site: ContainerSite, file: string | undefined): Answer => {
    const {
      Mounts,
      Config: { Image: image },
    } = site.container;
    const build = await buildOfImage(site.q, site.container);
    if (!build) return undefined;
    const paths = (file ? [file] : build.files).map((each) => joinPath(build.context, each));
    return firstFor(file ? paths : [...paths, build.path], async (path) => {
      const stat = await statOf(site, path);
      const isLive =
        path !== build.path && Mounts.some(({ Source }) => Source && path.startsWith(Source));
      if (stat?.type !== 'file' || stat.mtimeUs <= build.unixUs) return undefined;
      if (isLive || /compose.*\.ya?ml$/.test(path)) return undefined;
      const fixes = await changeFix(site, { rebuilds: true });
      return causeAt(
        site,
        { kind: 'not-rebuilt', path, image },
        `ls -l ${path}; docker images ${image}`,
        fixes,
      );
    });
  },
);
