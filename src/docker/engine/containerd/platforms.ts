/** The `platform` parameters of image routes, which hold JSON (moby `httputils.DecodePlatform`). */
import { isApiError, type ApiCall, type ApiError } from '../../../api/index.ts';
import { BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import { recordOf } from '../../../lib/base/index.ts';
import { decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import type { Image } from '../../content/index.ts';
import { normalised, platformMismatch } from '../build/dockerfile/platform.ts';
import { queryList } from '../containers/query-list.ts';
import type { ImageStore } from '../images/store.ts';

export function askedPlatforms(call: ApiCall, parameter = 'platform'): string[] | ApiError {
  if (!call.speaks('1.46') || !call.inRelease(BACKFILLS_LEGACY_FIELDS)) return [];
  const platforms: string[] = [];
  for (const text of queryList(call, parameter).filter(Boolean)) {
    const parsed = decodeWholeJson(text);
    if (isJsonFailure(parsed))
      return { status: 400, message: `failed to parse platform: ${parsed.message}` };
    const { os, architecture, variant } = recordOf(parsed.value);
    if (!os || !architecture)
      return { status: 400, message: 'both OS and Architecture must be provided' };
    platforms.push(
      normalised(
        [os, architecture, variant].filter((part) => part && typeof part === 'string').join('/'),
      ),
    );
  }
  return platforms;
}

/** Finds an image, or the platform of it that the request asks for. */
export function findVariant(store: ImageStore, call: ApiCall, name: string): Image | ApiError {
  const platforms = askedPlatforms(call);
  if (isApiError(platforms)) return platforms;
  const image = store.find(name);
  if (isApiError(image)) return image;
  const [platform = ''] = platforms;
  if (store.keepsContent) return store.variantFor(image, platform, name);
  const message = platformMismatch(name, image, platform);
  return message === undefined ? image : { status: 404, message };
}
