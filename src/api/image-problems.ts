/** Lookups of images in the table of retired software (retired.ts). */
import { compareVersions } from './api-version.ts';
import { originalOf, publicRepository } from './image-mirrors.ts';
import { isReferenceError, parseReference } from './reference.ts';
import { PINNED_CLIENTS, REMOVED_IMAGES } from './retired.ts';
import { API, IS_CURRENT, releaseOf, valueIn } from './versions/index.ts';

type ImageProblem = {
  /** The image to use instead. */
  readonly replacement: string;
  /** The month of the change, such as `2025-08`, if it's known. */
  readonly since?: string;
  readonly source: string;
} & (
  | { readonly kind: 'removed' }
  | {
      /** The image can be pulled, but the engine rejects its API requests. */
      readonly kind: 'api-too-old';
      readonly api: string;
      readonly minimum: string;
      /** The environment variable that overrides `api`, if the program reads one. */
      readonly variable?: string;
    }
);

function rowOf<Row extends (typeof REMOVED_IMAGES)[number]>(
  table: readonly Row[],
  repository: string,
  tag: string,
): Omit<Row, 'images'> | undefined {
  const name = `${originalOf(repository)}:${tag}`;
  // The publisher's copy on another registry may outlast a repository.
  const isCopy = originalOf(repository) !== repository;
  const row = table.find(({ images, isWhole }) => images.test(name) && !(isWhole && isCopy));
  if (!row) return undefined;
  const { images, ...facts } = row;
  return { ...facts, replacement: name.replace(images, row.replacement) };
}

/** The removal of a tag, such as `8` of `library/java`. */
export const removalOf = (repository: string, tag: string) =>
  rowOf(REMOVED_IMAGES, repository, tag);

/** The API version that an image's program insists on. */
export const pinnedClientOf = (repository: string, tag: string) =>
  rowOf(PINNED_CLIENTS, repository, tag);

/**
 * The known reason why an image can't be pulled or can't work on an engine such as `29.7.2`. Undefined doesn't
 * mean that the image exists.
 */
export function imageProblem(image: string, engineVersion: string): ImageProblem | undefined {
  const reference = parseReference(image);
  if (isReferenceError(reference)) return undefined;
  const release = releaseOf(engineVersion);
  const repository = publicRepository(reference);
  const tag = reference.tag ?? 'latest';
  const removal = removalOf(repository, tag);
  // A digest still resolves after its tag is deleted.
  const isDeleted = removal && (removal.isWhole || reference.digest === undefined);
  if (isDeleted && valueIn(release, IS_CURRENT)) return { kind: 'removed', ...removal };
  const client = pinnedClientOf(repository, tag);
  const { minimum } = valueIn(release, API);
  if (client && compareVersions(client.api, minimum) < 0)
    return { kind: 'api-too-old', minimum, ...client };
  return undefined;
}
