/** `docker events`. */
import { HAS_LEGACY_EVENT_FIELDS } from '../../../../api/versions/index.ts';
import { wordTable } from '../../../../lib/base/index.ts';
import { templateOf } from '../../format/list-format.ts';
import { readJson } from '../../json.ts';
import {
  NO_FIELD,
  type Template,
  TemplateError,
  compareText,
} from '../../../../lib/go-compat/index.ts';
import { sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { JsonStream, encodeFilters, open } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { nowSeconds, out } from '../../invocation.ts';
import { parseTime } from '../../times.ts';
import { LooseStruct } from '../../typed.ts';
import { clientTemplate } from '../../format/template.ts';
import { inRelease } from '../../release.ts';

interface EventMessage {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: {
    readonly ID: string;
    readonly Attributes: Readonly<Record<string, string>> | null;
  };
  readonly time: number;
  readonly timeNano: number;
}

/** Formats an event's time as `2026-11-23T21:33:51.786712354Z`, always with nine fractional digits. */
function stamp(event: EventMessage, text: string): string {
  const seconds = new Date(event.time * 1000).toISOString().slice(0, 19);
  // `timeNano` exceeds a JavaScript number's precision, so read it from the raw JSON text.
  const nanos = /"timeNano":(\d+)/.exec(text)?.[1] ?? '';
  return `${seconds}.${nanos.slice(-9).padStart(9, '0')}Z`;
}

function eventLine(event: EventMessage, text: string): string {
  const head = `${stamp(event, text)} ${event.Type} ${event.Action} ${event.Actor.ID}`;
  const attributes = event.Actor.Attributes ?? {};
  const keys = Object.keys(attributes).sort(compareText);
  if (keys.length === 0) return `${head}\n`;
  return `${head} (${keys.map((key) => `${key}=${attributes[key]!}`).join(', ')})\n`;
}

/** Maps an event's Go field names, which templates use, to their JSON keys where those start in lowercase. */
const SMALL: Readonly<Record<string, string>> = wordTable({
  Status: 'status',
  ID: 'id',
  From: 'from',
  Scope: 'scope',
  Time: 'time',
  TimeNano: 'timeNano',
});

class Message extends LooseStruct {
  override get(name: string): unknown {
    if (['Status', 'ID', 'From'].includes(name) && !inRelease(HAS_LEGACY_EVENT_FIELDS))
      return NO_FIELD;
    const small = SMALL[name];
    if (small === undefined) return super.get(name);
    const value = super.get(small);
    return value === NO_FIELD ? '' : value;
  }
}

const EMPTY = { Type: '', Action: '', Actor: { ID: '', Attributes: {} } };

export const systemEvents: Command = {
  kind: 'command',
  name: 'events',
  usage: '[OPTIONS]',
  summary: 'Get real time events from the server',
  flags: [
    {
      name: 'filter',
      short: 'f',
      type: 'filter',
      help: 'Filter output based on conditions provided',
    },
    { name: 'format', type: 'string', help: 'Format the output using the given Go template' },
    { name: 'since', type: 'string', help: 'Show all events created since timestamp' },
    { name: 'until', type: 'string', help: 'Stream events until this timestamp' },
  ],
  args: noArgs,
  *run({ flags }) {
    const format = flags.text('format');
    let template: Template | undefined;
    try {
      if (format !== '') template = clientTemplate(templateOf(format));
      // Run the template on an empty message, so that an invalid field is reported before any event arrives.
      template?.run(new Message('*events.Message', EMPTY));
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      throw new CliError(`Error parsing format: ${error.message}`, 64);
    }
    const now = yield* nowSeconds();
    const opened = yield* open('GET', '/events', {
      query: {
        since: flags.text('since') ? parseTime(flags.text('since'), now) : undefined,
        until: flags.text('until') ? parseTime(flags.text('until'), now) : undefined,
        filters: encodeFilters(flags.list<[string, string]>('filter')),
      },
    });
    let stream = new JsonStream(opened.fd);
    for (;;) {
      stream = yield* sys.turn('events', stream);
      const text = yield* stream.nextText();
      if (text === undefined) return;
      const event = readJson<EventMessage>(text);
      if (!template) {
        yield* out(eventLine(event, text));
        continue;
      }
      const data = new Message('*events.Message', event as unknown as Record<string, unknown>);
      try {
        yield* out(`${template.run(data)}\n`);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        throw new CliError(error.message);
      }
    }
  },
};
