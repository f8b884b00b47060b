/** Results, notices and settings as messages. */
import type { Outcome } from '../sql/execute.ts';
import { instantOf, instantText } from '../sql/dates.ts';
import type { ResultSet } from '../sql/scope.ts';
import type { SqlValue } from '../sql/statements.ts';
import { shownText } from '../sql/text-of.ts';
import { offsetOf } from '../sql/time-zones.ts';
import type { Notice } from '../sql/work.ts';
import { dataRow, message, noticeMessage, rowDescription } from './protocol.ts';
import type { Settings } from './settings.ts';

export const done = (tag: string) => message('C', `${tag}\0`);

export const noticesReply = (notices: readonly Notice[]) =>
  notices
    .map(({ text, detail, level = 'NOTICE', hint }) =>
      noticeMessage({
        S: level,
        C: '00000',
        M: text,
        ...(detail !== undefined && { D: detail }),
        ...(hint !== undefined && { H: hint }),
      }),
    )
    .join('');

/** Instants are shown by the clocks of the session's zone. */
function zoned(value: SqlValue, zone: string): string {
  const at = instantOf(String(value));
  if (at === undefined || Math.abs(at) > 8e18) return String(value);
  const offset = offsetOf(zone, at);
  const minutes = Math.round(Math.abs(offset) / 60_000_000);
  const rest = minutes % 60 === 0 ? '' : `:${String(minutes % 60).padStart(2, '0')}`;
  const hours = String(Math.floor(minutes / 60)).padStart(2, '0');
  return `${instantText(at + offset)}${offset < 0 ? '-' : '+'}${hours}${rest}`;
}

export function rowsReply({ columns, rows }: ResultSet, settings: Settings = {}): string {
  const zone = settings['timezone'];
  const isUtc = zone === undefined || /^(etc\/)?(utc|gmt|default|local)$/i.test(zone);
  const lines = rows.map((row) =>
    dataRow(
      row.map((value, i) => {
        const type = columns[i]?.type ?? 'text';
        if (value === null) return null;
        if (!isUtc && type === 'timestamp with time zone') return zoned(value, zone);
        return type === 'void' ? '' : shownText(value, type);
      }),
    ),
  );
  return rowDescription(columns) + lines.join('');
}

export const replyTo = ({ result, tag, notices = [] }: Outcome, settings: Settings) =>
  `${noticesReply(notices)}${result ? rowsReply(result, settings) : ''}${done(tag)}`;

/** `SHOW name` */
export const oneValue = (name: string, value: string) =>
  rowsReply({ columns: [{ name, type: 'text' }], rows: [[value]] }) + done('SHOW');
