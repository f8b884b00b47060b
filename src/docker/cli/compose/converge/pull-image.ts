/** Pull of a service's image, with a progress line per layer below the service's line (pkg/compose/pull.go). */
import { BUILDABLE } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { get, JsonStream, open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { progressText, type WireMessage } from '../../message-display.ts';
import { registryAuth } from '../../registry-auth.ts';
import { warning, type Event } from '../../progress/index.ts';
import { withTag } from '../../commands/service/image.ts';
import type { Session } from './session.ts';
import { Cancelled } from '../../threads.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';

const FINISHED: readonly string[] = ['Download complete', 'Already exists', 'Pull complete'];
const COUNTED: readonly string[] = ['Downloading', 'Extracting', 'Verifying Checksum'];

/** Pulls a service's image and returns the image ID. */
export function* pullImage(
  session: Session,
  project: Project,
  { name, image = '', platform, build }: ServiceConfig,
  quiet: boolean,
): Sys<string> {
  const { reportsResources } = session.compose;
  const id = reportsResources ? `Image ${image}` : name;
  yield* session.event({ id, status: 'working', text: 'Pulling' });
  const reference = withTag(image);
  const mark = reference.includes('@') ? reference.indexOf('@') : reference.lastIndexOf(':');
  let fd: number;
  try {
    ({ fd } = yield* open('POST', '/images/create', {
      query: {
        fromImage: reference.slice(0, mark),
        tag: reference.slice(mark + 1),
        [BUILDABLE]: build && '1',
        platform: (platform ?? project.environment['DOCKER_DEFAULT_PLATFORM']) || undefined,
      },
      headers: yield* registryAuth(session.env, image),
    }));
  } catch (error) {
    if (reportsResources && error instanceof Cancelled)
      yield* session.event(warning(id, 'Interrupted'));
    if (!(error instanceof CliError)) throw error;
    const statusText = error.message.replace(/^Error response from daemon: /, '');
    const [status, text] = build
      ? (['warning', 'Warning'] as const)
      : (['error', 'Error'] as const);
    yield* session.event(
      reportsResources && build ? warning(id, statusText) : { id, status, text, statusText },
    );
    throw error;
  }
  const messages = new JsonStream(fd);
  for (let next = yield* messages.next<WireMessage>(); next; next = yield* messages.next()) {
    if (next.error !== undefined || next.errorDetail)
      throw new CliError(next.errorDetail?.message ?? next.error ?? '');
    const event = quiet ? undefined : layerEvent(id, next, reportsResources);
    if (event) yield* session.event(event);
  }
  yield* sys.close(fd);
  yield* session.event({ id, status: 'done', text: 'Pulled' });
  return (yield* get<{ Id: string }>(`/images/${image}/json`)).Id;
}

function layerEvent(
  parent: string,
  { id, status = '', progressDetail }: WireMessage,
  showsSize: boolean,
): Event | undefined {
  if (!id || !progressDetail) return undefined;
  const { current = 0, total = 0 } = progressDetail;
  const isFinished = FINISHED.includes(status);
  const isCounted = COUNTED.includes(status);
  return {
    id,
    parent,
    text: status,
    status: isFinished ? 'done' : 'working',
    statusText: showsSize
      ? humanSize(current)
      : progressText({ ...progressDetail, current, total }, BAR_WIDTH),
    ...(isCounted ? { current, total } : {}),
    percent: isFinished ? 100 : isCounted && total > 0 ? Math.trunc((current * 100) / total) : 0,
  };
}

/** The terminal width to assume when the real one is unknown. It is wide enough for a progress bar. */
const BAR_WIDTH = 200;
