/** The `/images` and `/distribution` API routes (moby `api/server/router/image`, `distribution`). */
import { english } from '../../../lib/base/index.ts';
import {
  familiarString,
  filterValues,
  isApiError,
  isDigest,
  isFilters,
  isReferenceError,
  isTag,
  queryFilters,
  parseReference,
  queryBool,
  route,
  unknownFilter,
  withDefaultTag,
  BUILDABLE,
  familiarName,
  type ApiCall,
  type ApiError,
  type Filters,
  type ImageReference,
  type ReferenceReader,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import type { Image } from '../../content/index.ts';
import {
  IMAGE_NOT_INSPECTED,
  MORE_IMAGE_FILTERS,
  TAGS_STRICTLY,
} from '../../../api/versions/index.ts';
import { giveName, nameOf } from '../containers/commit.ts'; // deferred
import type { EngineCore } from '../core.ts';
import { untilFilter } from '../system/time-filter.ts';
import { importFromRequest } from './import-routes.ts'; // deferred
import { basicAuth, credentialsOf } from '../registry/credentials.ts';
import { platformMismatch, refusePlatform, normalised } from '../build/dockerfile/platform.ts';
import { descriptorOf, manifestsOf } from './descriptors.ts'; // deferred
import type { PullWatcher } from './pulling.ts';
import { ImageRemover } from './remove.ts'; // deferred
import { ManifestRemover, type ImageUser } from './remove-manifest.ts'; // deferred
import { answerAttestations, contentDetails } from '../containerd/inspect.ts'; // deferred
import { listContent } from '../containerd/list.ts';
import { askedPlatforms, findVariant } from '../containerd/platforms.ts'; // deferred
import { pruneContent, removePlatforms } from '../containerd/prune.ts'; // deferred
import { ambiguousName } from './store.ts';
import { withUsage } from './usage.ts';
import { inspectedFor, listedFor } from './versions.ts';
import { IMAGE_FILTERS, imageHistory, inspectImage, listImages } from './view.ts';

/**
 * Streams a pull's progress to one client. An error before the first line is sent as a plain error response.
 */
class PullStream implements PullWatcher {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private begun = false;
  private readonly cause: number;
  constructor(core: EngineCore, call: ApiCall) {
    this.core = core;
    this.call = call;
    this.cause = core.runtime.cause;
  }
  pullLayer(reference: ImageReference, layer: string, isDone: boolean): void {
    const event = { kind: 'pulled', image: familiarString(reference), layer, isDone } as const;
    const record = { kind: 'command', pid: 0, event } as const;
    this.core.runtime.report(record, this.cause);
  }
  pullLine(line: Readonly<Record<string, unknown>>): void {
    if (!this.begun) this.call.begin(200, { 'Content-Type': 'application/json' });
    this.begun = true;
    this.call.write(`${JSON.stringify(line)}\r\n`);
  }
  pullDone(result: Image | ApiError): void {
    if (!isApiError(result)) {
      if (!this.core.disk.images.keepsContent) this.warnOfPlatform();
      return this.call.end();
    }
    if (!this.begun) return this.call.fail(result);
    const message = this.call.sentence(result.message);
    this.call.write(`${JSON.stringify({ errorDetail: { message }, error: message })}\r\n`);
    this.call.end();
  }

  /**
   * Warns if the pulled image doesn't match the requested platform. The pull itself succeeds, because a
   * single-platform image is accepted for any platform. Docker 20.10 ignores the request's `tag` parameter when
   * it looks up the image for this check.
   */
  private warnOfPlatform(): void {
    const { call } = this;
    const text = call.query.get('fromImage') ?? '';
    const whole = pullReference(text, call.query.get('tag') ?? '', call);
    const name = call.inRelease(TAGS_STRICTLY) && !isApiError(whole) ? familiarString(whole) : text;
    const image = this.core.disk.images.find(name);
    if (isApiError(image)) return;
    const mismatch = platformMismatch(name, image, call.query.get('platform') ?? '');
    if (mismatch !== undefined) this.pullLine({ status: `WARNING: ${call.sentence(mismatch)}` });
  }
}

/** Combines `fromImage` and `tag` into one reference. */
export function pullReference(
  image: string,
  tag: string,
  reader?: ReferenceReader,
): ImageReference | ApiError {
  const reference = parseReference(image.replace(/:$/, ''), reader);
  if (isReferenceError(reference)) return { status: 400, message: reference.referenceError };
  if (tag === '') return reference;
  if (isDigest(tag)) return { ...reference, tag: undefined, digest: tag };
  if (!isTag(tag)) return { status: 400, message: 'invalid tag format' };
  return { ...reference, tag };
}

function pull(core: EngineCore, call: ApiCall): void {
  const image = call.query.get('fromImage') ?? '';
  const platform = call.query.get('platform') ?? '';
  const refusal = platform === '' ? undefined : refusePlatform(platform);
  if (refusal !== undefined) return call.fail({ status: 400, message: refusal });
  if (image === '') return importFromRequest(core, call);
  const reference = pullReference(image, call.query.get('tag') ?? '', call);
  if ('status' in reference) return call.fail(reference);
  const { keepsContent } = core.disk.images;
  const isPushed = !core.puller.isData(reference) || core.disk.hub.find(reference) !== undefined;
  const isForeign =
    /arm|aarch|ppc|s390|riscv/.test(platform) || /(^|\/)(arm\d\dv\d|ppc64le|s390x)\//.test(image);
  if (isForeign && !(keepsContent && isPushed))
    core.runtime.notice(
      'pull --platform',
      english`The simulated Docker Hub has only amd64 variants of its images. To get an image for another architecture, use docker build --platform.`,
    );
  const auth = basicAuth(credentialsOf(call));
  if (call.query.has(BUILDABLE)) core.puller.buildable.add(familiarName(reference));
  if (reference.tag === undefined && reference.digest === undefined)
    core.puller.pullAll(reference, new PullStream(core, call), auth);
  else
    core.puller.pull(
      reference,
      new PullStream(core, call),
      auth,
      false,
      keepsContent && platform ? normalised(platform) : undefined,
    );
}

/** Supports the legacy `filter` parameter, which predates multiple filters. */
function withName(call: ApiCall, filters: Filters): Filters {
  const name = call.speaks('1.41') ? '' : (call.query.get('filter') ?? '');
  if (name === '') return filters;
  return new Map([...filters, ['reference', [...filterValues(filters, 'reference'), name]]]);
}

function list(core: EngineCore, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const unknown = unknownFilter(filters, [
    ...IMAGE_FILTERS,
    ...(core.disk.images.keepsContent ? ['label!'] : []),
    ...call.inRelease(MORE_IMAGE_FILTERS),
  ]);
  if (unknown) return call.fail(unknown);
  const until = untilFilter(filters, core.unixUs);
  if (typeof until === 'object') return call.fail({ status: 500, ...until });
  const { disk } = core;
  const all = queryBool(call, 'all');
  if (call.speaks('1.54') && queryBool(call, 'identity') && !queryBool(call, 'manifests'))
    return call.fail({
      status: 400,
      message: 'conflicting options: identity requires manifests=1',
    });
  const images = disk.images.keepsContent
    ? listContent(disk, filters, all, until)
    : listImages(disk.images, withName(call, filters), all, until);
  if (isApiError(images)) return call.fail(images);
  call.json(
    200,
    (disk.images.keepsContent ? images : withUsage(core, images)).map((summary) => ({
      ...listedFor(call, summary),
      ...blobsFor(core, call, summary.Id),
    })),
  );
}

/** Extra fields that the containerd image store adds to a list item. */
function blobsFor({ disk }: EngineCore, call: ApiCall, id: string): object {
  const image = disk.images.images.get(id);
  if (!image || !disk.usesSnapshots || !call.speaks('1.48')) return { Descriptor: undefined };
  const containers = [...disk.containers.values()];
  return {
    Descriptor: descriptorOf(disk.images, image),
    ...(queryBool(call, 'manifests')
      ? { Manifests: manifestsOf(disk.images, image, containers) }
      : {}),
  };
}

function inspect(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const { disk } = core;
  const image = findVariant(disk.images, call, name);
  if (!isApiError(image)) {
    const shown = {
      ...inspectImage(disk.images, image),
      ...(disk.images.keepsContent && contentDetails(disk, call, image)),
    };
    return call.json(200, inspectedFor(call, shown, image.config));
  }
  const { status, message } = image;
  call.fail({ status, message: call.inRelease(IMAGE_NOT_INSPECTED)(name, message) });
}

function history(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const image = findVariant(core.disk.images, call, name);
  if (isApiError(image)) call.fail(image);
  else call.json(200, imageHistory(core.disk.images, image));
}

function tag(core: EngineCore, call: ApiCall, params: RouteParams): void {
  if (call.inRelease(TAGS_STRICTLY)) return tagStrictly(core, call, params);
  const image = core.disk.images.find(params['name'] ?? '');
  if (isApiError(image)) return call.fail(image);
  const reference = parseReference(call.query.get('repo') ?? '', call);
  if (isReferenceError(reference))
    return call.fail({ status: 500, message: reference.referenceError });
  if (reference.digest !== undefined)
    return call.fail({
      status: 400,
      message: 'refusing to create a tag with a digest reference',
    });
  const ambiguous = ambiguousName(reference);
  if (ambiguous !== undefined) return call.fail({ status: 500, message: ambiguous });
  const wanted = call.query.get('tag') ?? '';
  if (wanted !== '' && !isTag(wanted))
    return call.fail({ status: 500, message: 'invalid tag format' });
  const named = withDefaultTag(wanted === '' ? reference : { ...reference, tag: wanted });
  core.disk.images.setName(named, image.id);
  core.disk.images.noteTagged(image.id, core.unixUs);
  // The event shows the name as the client sent it. The CLI always includes the tag, but other clients may
  // not.
  const said = wanted === '' ? reference : named;
  const attributes = { ...image.config.Labels, name: familiarString(said) };
  core.events.publish('image', 'tag', image.id, attributes);
  call.empty(201);
}

/**
 * Tags an image, validating the new name before looking up the image. An empty name succeeds without tagging
 * anything.
 */
function tagStrictly(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const reference = nameOf(call.query.get('repo') ?? '', call.query.get('tag') ?? '', call);
  if (!reference) return call.empty(200);
  if (isApiError(reference)) return call.fail(reference);
  const ambiguous = ambiguousName(reference);
  if (ambiguous !== undefined) return call.fail({ status: 400, message: ambiguous });
  const image = core.disk.images.find(name);
  if (isApiError(image)) return call.fail({ ...image, status: 404 });
  giveName(core, image, reference);
  call.empty(201);
}

export function imageUsers(core: EngineCore): ImageUser[] {
  return [...core.disk.containers.values()].map((container) => ({
    id: container.id,
    imageId: container.imageId,
    running: container.isRunning,
  }));
}

function removerOf(core: EngineCore): ImageRemover {
  const { images, buildCache } = core.disk;
  return new ImageRemover(images, core.events, imageUsers(core), buildCache.heldChains());
}

function remove(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  if (name.trim() === '') return call.fail({ status: 400, message: 'image name cannot be blank' });
  const force = queryBool(call, 'force');
  const prune = !queryBool(call, 'noprune');
  const { images } = core.disk;
  const platforms = askedPlatforms(call, 'platforms');
  if (isApiError(platforms)) return call.fail(platforms);
  if (platforms.length > 0 && !images.keepsContent)
    return call.fail({ status: 501, message: 'not simulated: removing a platform with overlay2' });
  const removed =
    platforms.length > 0
      ? removePlatforms(images, name, platforms, force)
      : images.keepsManifests
        ? new ManifestRemover(images, core.events, imageUsers(core)).remove(name, force, prune)
        : removerOf(core).remove(name, force, prune);
  if (isApiError(removed)) call.fail(removed);
  else call.json(200, removed);
}

function prune(core: EngineCore, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const unknown = unknownFilter(filters, ['dangling', 'label', 'label!', 'until']);
  if (unknown) return call.fail(unknown);
  const until = untilFilter(filters, core.unixUs);
  if (typeof until === 'object') return call.fail({ status: 500, ...until });
  const { keepsContent } = core.disk.images;
  const report = keepsContent
    ? pruneContent(core, filters, until)
    : removerOf(core).prune(filters, until);
  if (isApiError(report)) return call.fail(report);
  const { removed, bytes } = report;
  if (!keepsContent) core.events.publish('image', 'prune', '', { reclaimed: String(bytes) });
  call.json(200, { ImagesDeleted: removed.length > 0 ? removed : null, SpaceReclaimed: bytes });
}

function attestations(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  if (call.speaks('1.55')) answerAttestations(core.disk.images, call, name);
  else
    call.fail({
      status: 400,
      message: 'GET /images/{name:.*}/attestations requires minimum API version 1.55',
    });
}

export const IMAGE_ROUTES: Router<EngineCore> = [
  route('GET /images/json', list),
  route('GET /images/{name:.*}/history', history),
  route('GET /images/{name:.*}/json', inspect),
  { ...route('GET /images/{name:.*}/attestations', attestations), since: '1.55' },
  route('POST /images/create', pull),
  route('POST /images/{name:.*}/tag', tag),
  route('POST /images/prune', prune),
  route('DELETE /images/{name:.*}', remove),
];
