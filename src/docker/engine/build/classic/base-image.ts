/** The images that a Dockerfile names, either local or still to be pulled (moby `images/image_builder.go`). */
import {
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ImageReference,
} from '../../../../api/index.ts';
import type { Image } from '../../../content/index.ts';
import type { EngineCore } from '../../core.ts';
import { BuildFailure } from '../dockerfile/failure.ts';

export type BaseImage = { readonly image: Image } | { readonly reference: ImageReference };

export function findBase(core: EngineCore, name: string, forcePull: boolean): BaseImage {
  if (!forcePull) {
    const image = core.disk.images.find(name);
    if (!isApiError(image)) return { image };
  }
  const reference = parseReference(name, core);
  if (isReferenceError(reference)) throw new BuildFailure(reference.referenceError);
  if (reference.path === 'library/scratch') throw new BuildFailure("'scratch' is a reserved name");
  return { reference: withDefaultTag(reference) };
}
