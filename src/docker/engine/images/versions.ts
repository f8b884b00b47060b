/**
 * Image responses for each API version (moby `api/server/router/image/image_routes.go`,
 * `inspect_response.go`). Deprecated fields are omitted, and newer fields are hidden from older clients.
 */
import type { ApiCall, ImageSummary } from '../../../api/index.ts';
import type { ContainerConfig } from '../../content/index.ts';
import {
  IMAGE_CONFIG_IS_OCI,
  INCLUDES_EMPTY_CONTAINER,
  BACKFILLS_LEGACY_FIELDS,
} from '../../../api/versions/index.ts';
import { sortedConfig, ociConfig, sortedDeeply } from '../go-order.ts';

/** An item of `GET /images/json` or of `/system/df`. */
export function summaryFor(call: ApiCall, summary: ImageSummary): Partial<ImageSummary> {
  if (!call.speaks('1.44')) return summary;
  const { VirtualSize: _size, ...shown } = summary;
  return shown;
}

/** An item of the image list. Before API 1.43, an image with neither tags nor digests is named `<none>`. */
export function listedFor(call: ApiCall, summary: ImageSummary): Partial<ImageSummary> {
  const { RepoTags: tags, RepoDigests: digests } = summary;
  const isNameless = tags === null && digests === null;
  const none = { RepoTags: ['<none>:<none>'], RepoDigests: ['<none>@<none>'] };
  return {
    ...summaryFor(call, summary),
    ...(call.speaks('1.51') ? {} : { Containers: -1 }),
    ...(call.speaks('1.42') && call.query.has('shared-size') ? {} : { SharedSize: -1 }),
    ...(call.speaks('1.43') ? { RepoTags: tags ?? [], RepoDigests: digests ?? [] } : {}),
    ...(isNameless && !call.speaks('1.43') ? none : {}),
  };
}

/**
 * The image config fields that `docker inspect` shows even when they are empty. Clients of API 1.50 and
 * later get those under '1.50'. Older clients also get those under '1.24'.
 */
const CONFIG_FIELDS = {
  '1.50': {
    Cmd: null,
    Entrypoint: null,
    Env: null,
    Labels: null,
    OnBuild: null,
    User: '',
    Volumes: null,
    WorkingDir: '',
  },
  '1.24': {
    AttachStderr: false,
    AttachStdin: false,
    AttachStdout: false,
    Domainname: '',
    Hostname: '',
    Image: '',
    OpenStdin: false,
    StdinOnce: false,
    Tty: false,
  },
};

/**
 * Adapts the response of `GET /images/{name}/json` to the client's API version. `config` is the image's own
 * config.
 */
export function inspectedFor(
  call: ApiCall,
  shown: Readonly<Record<string, unknown>>,
  config: ContainerConfig,
): Record<string, unknown> {
  const image: Record<string, unknown> = { ...shown };
  if (call.speaks('1.44')) delete image['VirtualSize'];
  if (!call.speaks('1.48')) delete image['Descriptor'];
  if (call.speaks('1.45')) delete image['ContainerConfig'];
  const backfills = call.inRelease(BACKFILLS_LEGACY_FIELDS);
  const isEmpty =
    image['Container'] === '' && !backfills && !call.inRelease(INCLUDES_EMPTY_CONTAINER);
  if (call.speaks('1.45') || isEmpty) delete image['Container'];
  if (!call.inRelease(IMAGE_CONFIG_IS_OCI)) return image;
  if (call.speaks('1.52')) {
    for (const name of ['Parent', 'Comment', 'DockerVersion', 'Author'])
      if (image[name] === '') delete image[name];
    image['Config'] = ociConfig(config);
    return image['Parent'] || image['DockerVersion']
      ? (sortedDeeply(image) as typeof image)
      : image;
  }
  const legacy = {
    ...CONFIG_FIELDS['1.50'],
    ...(call.speaks('1.50') ? {} : CONFIG_FIELDS['1.24']),
  };
  delete image['Config'];
  image['Config'] = sortedConfig(config, legacy);
  return backfills ? (sortedDeeply(image) as typeof image) : image;
}
