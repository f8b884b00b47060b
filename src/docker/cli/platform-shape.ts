/** The Go struct of an OCI platform, for templates. */
import { FORMATS_PLATFORM } from '../../api/versions/index.ts';
import { inRelease } from './release.ts';
import { TypedStruct } from './typed.ts';

export const OCI_PLATFORM = {
  Architecture: 's architecture',
  OS: 's os',
  OSVersion: 's os.version',
  OSFeatures: 'l os.features',
  Variant: 's variant',
};

/** The value of `.Platform` in `docker ps`. */
export function printedPlatform(platform: object | undefined): object | null {
  if (!platform || !inRelease(FORMATS_PLATFORM)) return platform ?? null;
  const shapes = { PrintedPlatform: OCI_PLATFORM };
  return new TypedStruct(shapes, '*formatter.Platform', 'PrintedPlatform', { ...platform });
}
