/**
 * Image details in the containerd image store (moby `daemon/containerd/image_inspect.go`, `image_identity.go`).
 */
import { familiarString, isApiError, queryBool, type ApiCall } from '../../../api/index.ts';
import { decodeGoJson } from '../../../lib/base/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import type { Image } from '../../content/index.ts';
import { queryList } from '../containers/query-list.ts';
import type { EngineDisk } from '../core.ts';
import { manifestsOf, platformDescriptor } from '../images/descriptors.ts';
import { packedBytes, type ImageStore } from '../images/store.ts';
import { ATTESTS, childrenOf, describe, manifestOf, textIn } from './content.ts';
import { findVariant } from './platforms.ts';

/** The build that made an image, and the repositories that it was pulled from or pushed to. */
function identityOf(store: ImageStore, id: string): object | undefined {
  const build = store.builds.get(id);
  const sources = new Set(store.sourcesOf(id).map((source) => source.replace(/:\d+\//, '/')));
  if (!build && sources.size === 0) return undefined;
  const pulls = [...sources].sort().map((source) => ({ Repository: source }));
  return { ...(pulls.length > 0 && { Pull: pulls }), ...(build && { Build: [build] }) };
}

/** The fields of `docker image inspect` that differ from overlay2's. */
export function contentDetails(
  { images, containers }: EngineDisk,
  call: ApiCall,
  image: Image,
): object {
  const index = images.indexes.get(image.id);
  const chosen = index && call.query.get('platform') ? platformDescriptor(image) : undefined;
  const taggedUs = images.lastTagged(image.id);
  const hasManifests = call.speaks('1.48') && queryBool(call, 'manifests');
  return {
    RepoTags: images.namesOf(image.id).map(familiarString),
    Container: '',
    ContainerConfig: null,
    DockerVersion: '',
    Size: packedBytes(image) + (index ? describe(index.text).size : 0),
    Metadata: { LastTagTime: taggedUs === undefined ? image.created : formatTime(taggedUs) },
    ...(chosen && { Id: chosen.digest, Descriptor: chosen }),
    ...(call.speaks('1.52') && { GraphDriver: undefined }),
    ...(hasManifests && { Manifests: manifestsOf(images, image, [...containers.values()]) }),
    ...(call.speaks('1.53') && { Identity: identityOf(images, image.id) }),
  };
}

/** Handles `GET /images/{name}/attestations`. */
export function answerAttestations(store: ImageStore, call: ApiCall, name: string): void {
  const image = findVariant(store, call, name);
  if (isApiError(image)) return call.fail(image);
  const index = store.indexes.get(image.id);
  if (!index) return call.json(200, []);
  const types = queryList(call, 'type').filter(Boolean);
  const statements = childrenOf(index.text)
    .filter(({ annotations }) => annotations?.[ATTESTS] === manifestOf(image).digest)
    .flatMap(({ digest }) => childrenOf(textIn(index, digest) ?? ''))
    .flatMap((layer) => {
      const type = layer.annotations?.['in-toto.io/predicate-type'];
      if (!type || (types.length > 0 && !types.includes(type))) return [];
      const text = queryBool(call, 'statement') ? textIn(index, layer.digest) : undefined;
      return [
        { Descriptor: layer, PredicateType: type, ...(text && { Statement: decodeGoJson(text) }) },
      ];
    });
  call.json(200, statements);
}
