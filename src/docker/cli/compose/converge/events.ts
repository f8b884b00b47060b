/**
 * `docker compose events`: one line per event, without Compose's own labels (docker/compose:
 * pkg/compose/events.go).
 */
import { compareText, goJson } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { JsonStream } from '../../client.ts';
import { err, line } from '../../invocation.ts';
import { LABEL } from './labels.ts';
import { interrupted } from './session.ts';

/** A message of `GET /events`. */
export interface EngineEvent {
  readonly Type: string;
  readonly Action: string;
  readonly time: number;
  readonly timeNano: number;
  readonly Actor: { readonly ID: string; readonly Attributes: Readonly<Record<string, string>> };
}

export function* showEvents(
  given: JsonStream,
  services: readonly string[],
  asJson: boolean,
): Sys<number> {
  let stream = given;
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  for (;;) {
    stream = yield* sys.turn('compose-events', stream);
    const event = yield* sys.attempt(stream.next<EngineEvent>(), 'EINTR');
    if (event instanceof SysError) return yield* interrupted();
    // Real Compose treats the end of the stream as an error, even after `--until`.
    if (!event) {
      yield* err('EOF\n');
      return 1;
    }
    const { Type, Action, Actor } = event;
    if (Type !== 'container' || Actor.Attributes[LABEL.oneOff] === 'True') continue;
    const service = Actor.Attributes[LABEL.service] ?? '';
    if (services.length > 0 && !services.includes(service)) continue;
    const attributes = Object.fromEntries(
      Object.entries(Actor.Attributes)
        .filter(([key]) => !key.startsWith('com.docker.compose.'))
        .sort(([a], [b]) => compareText(a, b)),
    );
    const micros = Math.floor(event.timeNano / 1000);
    yield* line(
      asJson
        ? goJson({
            action: Action,
            attributes,
            id: Actor.ID,
            service,
            time: timeText(micros, 'T').replace(/\.?0+$/, '') + 'Z',
            type: 'container',
          })
        : `${timeText(micros, ' ')} container ${Action} ${Actor.ID} (${Object.entries(attributes)
            .map((pair) => pair.join('='))
            .join(', ')})\n`,
    );
  }
}

function timeText(unixUs: number, between: string): string {
  const text = new Date(unixUs / 1000).toISOString().slice(0, 19).replace('T', between);
  return `${text}.${String(unixUs % 1e6).padStart(6, '0')}`;
}
