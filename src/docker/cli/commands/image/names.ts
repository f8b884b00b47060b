/** Client-side validation of image references, done before the engine is called (docker/distribution). */
import { fullName as fullNameOf, isReferenceError, parseReference } from '../../../../api/index.ts';
import { CliError } from '../../errors.ts';
import { inRelease } from '../../release.ts';

/** Returns the error message for an invalid image reference, or undefined for a valid one. */
export function referenceError(name: string): string | undefined {
  const reference = parseReference(name, { inRelease });
  return isReferenceError(reference) ? reference.referenceError : undefined;
}

export function checkReference(name: string): void {
  const problem = referenceError(name);
  if (problem !== undefined) throw new CliError(problem);
}

export const hasTag = (name: string) => /:[^/:]*$/.test(name) || name.includes('@');

/** Expands `nginx` to `docker.io/library/nginx`, keeping any tag and digest. */
export function fullName(name: string): string {
  const reference = parseReference(name, { inRelease });
  if (isReferenceError(reference)) return name;
  const { tag, digest } = reference;
  const end = `${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}`;
  return `${fullNameOf(reference)}${end}`;
}
