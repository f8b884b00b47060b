/** `docker compose push` (docker/compose: pkg/compose/push.go). */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../index.ts';
import { JsonStream, open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { progressText, type WireMessage } from '../../message-display.ts';
import { registryAuth } from '../../registry-auth.ts';
import { withTag } from '../../commands/service/image.ts';
import type { Session } from './session.ts';
import { done, working } from '../../progress/index.ts';
import { humanSize } from '../../../../lib/go-compat/index.ts';

const FINISHED: readonly string[] = ['Pushed', 'Layer already exists'];

export function* pushServices(
  session: Session,
  { services }: Project,
  quiet: boolean,
  ignoreFailures: boolean,
): Sys<void> {
  const { reportsResources } = session.compose;
  const group = session.group();
  for (const { name, build, image } of Object.values(services)) {
    if (!build || !image) {
      yield* session.event({ id: name, status: 'done', text: 'Skipped' });
      continue;
    }
    for (const tag of [image, ...(build.tags ?? [])])
      group.go(
        (function* () {
          try {
            if (reportsResources) yield* session.event(working(tag, 'Pushing'));
            yield* pushImage(session, tag, quiet);
            if (reportsResources) yield* session.event(done(tag, 'Pushed'));
          } catch (error) {
            if (!(error instanceof CliError)) throw error;
            const status = ignoreFailures ? 'warning' : 'error';
            if (reportsResources) yield* session.event({ id: tag, status, text: error.message });
            else if (ignoreFailures) yield* session.say(`Pushing ${name}: ${error.message}`);
            if (!ignoreFailures) throw error;
          }
        })(),
      );
  }
  yield* group.wait();
}

function* pushImage(session: Session, image: string, quiet: boolean): Sys<void> {
  const reference = withTag(image);
  const mark = reference.lastIndexOf(':');
  const { fd } = yield* open('POST', `/images/${reference.slice(0, mark)}/push`, {
    query: { tag: reference.slice(mark + 1) },
    headers: yield* registryAuth(session.env, image),
  });
  const messages = new JsonStream(fd);
  for (let next = yield* messages.next<WireMessage>(); next; next = yield* messages.next()) {
    if (next.error !== undefined || next.errorDetail)
      throw new CliError(next.errorDetail?.message ?? next.error ?? '');
    const { id, status = '', progressDetail } = next;
    if (!id || quiet) continue;
    const { current = 0, total = 0 } = progressDetail ?? {};
    const isFinished = FINISHED.some((word) => status.startsWith(word));
    const words = session.compose.reportsResources
      ? { id, parent: image, text: sizeText(current, total) }
      : {
          id: `Pushing ${image}: ${id}`,
          text: status,
          statusText: total > 0 ? progressText({ current, total }, 200) : '',
        };
    yield* session.event({
      ...words,
      status: isFinished ? 'done' : 'working',
      current,
      total,
      percent: isFinished ? 100 : 0,
    });
  }
  yield* sys.close(fd);
}

function sizeText(current: number, total: number): string {
  if (current <= 0 && total <= 0) return '';
  const sent = humanSize(current).padStart(8);
  return total > 0 && total <= current ? `${sent}/${humanSize(total)}` : sent;
}
