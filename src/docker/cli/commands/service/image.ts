/**
 * Digest pinning for a service's image before the spec is sent (moby: client/service_create.go). The client
 * queries the registry through the engine. If that fails, the spec keeps the tag and the user gets a warning.
 */
import { familiarImage, type Placement, type TaskSpec } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';

interface Distribution {
  readonly Descriptor: { readonly digest: string };
  readonly Platforms?: readonly { readonly architecture: string; readonly os: string }[];
}

const hasDigest = (image: string) => /@sha256:[0-9a-f]{64}$/.test(image);

/** `nginx` becomes `nginx:latest`. An invalid name is left for the daemon to reject. */
export function withTag(image: string): string {
  if (!/^[a-z0-9]/.test(image) || hasDigest(image)) return image;
  const name = familiarImage(image);
  return /:[^/]*$/.test(name) ? name : `${name}:latest`;
}

function digestWarning(image: string): string {
  return (
    `image ${image} could not be accessed on a registry to record\n` +
    `its digest. Each node will access ${image} independently,\n` +
    'possibly leading to different nodes running different\nversions of the image.\n'
  );
}

/** Updates the task's image in place. Returns the warning to print, or ''. */
export function* resolveImage(
  task: TaskSpec,
  askRegistry: boolean,
  headers: Readonly<Record<string, string>> = {},
): Sys<string> {
  const container = task.ContainerSpec!;
  container.Image = withTag(container.Image ?? '');
  if (!askRegistry) return '';
  const image = container.Image;
  let found: Distribution;
  try {
    found = yield* get<Distribution>(`/distribution/${image}/json`, { headers });
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    return digestWarning(image);
  }
  if (!hasDigest(image)) container.Image = `${image}@${found.Descriptor.digest}`;
  const platforms: NonNullable<Placement['Platforms']> = (found.Platforms ?? []).map((item) => ({
    Architecture: item.architecture.toLowerCase() === 'arm' ? '' : item.architecture,
    OS: item.os,
  }));
  if (platforms.length > 0) (task.Placement ??= {}).Platforms = platforms;
  return '';
}
