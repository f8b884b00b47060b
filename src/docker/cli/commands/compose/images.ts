/** `docker compose images` (docker/compose: cmd/compose/images.go). */
import { compareText, humanDuration, humanSize } from '../../../../lib/go-compat/index.ts';
import {
  familiarString,
  isReferenceError,
  parseReference,
  withDefaultTag,
} from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { ifPossible } from '../../errors.ts';
import { get } from '../../client.ts';
import {
  listContainers,
  nameOf,
  projectFilter,
  serviceOf,
  type Container,
} from '../../compose/converge/containers.ts';
import { secondsOf, shortId } from '../../format/text.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { composeCommand } from './define.ts';
import { printList } from './print-list.ts';
import { COMPOSE } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

export const composeImages = composeCommand({
  name: 'images',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'List images used by the created containers',
  completes: ['compose-service'],
  flags: [
    {
      name: 'format',
      type: 'string',
      help: 'Format the output. Values: [table | json]',
      preset: 'table',
    },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Only display IDs' },
  ],
  *run(session) {
    const { args, flags } = session;
    const { datesByCreation } = session.compose;
    const project = yield* session.projectName();
    const found = yield* listContainers([projectFilter(project)], true);
    const rows: Row[] = [];
    for (const container of found) {
      if (args.length > 0 && !args.includes(serviceOf(container))) continue;
      const image = datesByCreation
        ? yield* platformImage(container)
        : yield* get<Inspected>(`/images/${container.Image}/json`);
      rows.push({ container: nameOf(container), ...splitName(container.Image), image });
    }
    rows.sort((a, b) => compareText(a.container, b.container));
    if (flags.bool('quiet')) {
      const ids = new Set(rows.map(({ image }) => image.Id.replace(/^.*:/, '')));
      yield* out([...ids].map((id) => `${id}\n`).join(''));
      return;
    }
    const list = rows.length === 0 ? null : rows.map(asJson);
    yield* printList(flags.text('format'), list, cellsOf(rows, yield* nowSeconds()));
  },
});

interface Inspected {
  readonly Id: string;
  readonly Os: string;
  readonly Architecture: string;
  readonly Variant?: string;
  readonly Size: number;
  readonly Created: string;
  readonly Metadata?: { readonly LastTagTime?: string };
}

interface Row {
  readonly container: string;
  readonly repository: string;
  readonly tag: string;
  readonly image: Inspected;
}

/** Inspects the platform that a container runs. A rebuild may have deleted its image. */
function* platformImage(
  container: Container & { ImageManifestDescriptor?: { platform?: object } },
): Sys<Inspected> {
  const path = `/images/${container.Image}/json`;
  const image = yield* ifPossible(get<Inspected>(path));
  if (!image) return { Id: container.ImageID, Os: '', Architecture: '', Size: 0, Created: '' };
  const platform = container.ImageManifestDescriptor?.platform;
  if (!platform) return image;
  const query = { platform: JSON.stringify(platform) };
  return { ...(yield* get<Inspected>(path, { query })), Id: image.Id };
}

/** Splits an image name into repository and tag. Both are '' if the image is given by ID. */
function splitName(image: string): Pick<Row, 'repository' | 'tag'> {
  const reference = /^(sha256:)?[0-9a-f]{12,64}$/.test(image) ? undefined : parseReference(image);
  if (!reference || isReferenceError(reference)) return { repository: '', tag: '' };
  const name = familiarString(withDefaultTag(reference));
  const [, repository = name, tag = ''] = /^(.*?)(?::([^/@]*))?(?:@.*)?$/.exec(name) ?? [];
  return { repository, tag };
}

const platformOf = ({ Os, Architecture, Variant }: Inspected) =>
  Os === '' ? 'unknown' : [Os, Architecture, ...(Variant ? [Variant] : [])].join('/');

const asJson = ({ container, repository, tag, image }: Row) => ({
  ID: image.Id,
  ContainerName: container,
  Repository: repository,
  Tag: tag,
  Platform: platformOf(image),
  Size: image.Size,
  ...timesOf(image),
});

/** The times for JSON output. If an image has no tag time, Compose 2 uses its creation time instead. */
function timesOf({ Metadata, Created }: Inspected) {
  const time = Metadata?.LastTagTime;
  const LastTagTime = !time || time.startsWith('0001-') ? undefined : time;
  return inRelease(COMPOSE).datesByCreation
    ? { Created: Created || undefined, LastTagTime }
    : { LastTagTime: LastTagTime ?? Created };
}

/** Go's maximum duration, in seconds. */
const LONGEST = 2 ** 63 / 1e9;

/**
 * Formats an image's age. Compose 2 counts from the last tagging, and for a pulled image, which has no tag
 * time, shows Go's maximum duration: 292 years ago.
 */
function age({ Metadata, Created }: Inspected, now: number): string {
  if (inRelease(COMPOSE).datesByCreation)
    return Created ? `${humanDuration(now - secondsOf(Created))} ago` : 'N/A';
  const time = Metadata?.LastTagTime ?? '';
  const isNever = time === '' || time.startsWith('0001-');
  return `${humanDuration(isNever ? LONGEST : now - secondsOf(time))} ago`;
}

function cellsOf(rows: readonly Row[], now: number): string[][] {
  const cells = rows.map(({ container, repository, tag, image }) => [
    container,
    repository || '<none>',
    tag || '<none>',
    platformOf(image),
    shortId(image.Id),
    humanSize(image.Size, 3),
    age(image, now),
  ]);
  const head = ['CONTAINER', 'REPOSITORY', 'TAG', 'PLATFORM', 'IMAGE ID', 'SIZE', 'CREATED'];
  return [head, ...cells];
}
