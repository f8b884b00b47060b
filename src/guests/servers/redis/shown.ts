/** Answers as redis-cli prints them: numbered and quoted on a terminal, plain elsewhere. */
import { wordTable } from '../../../lib/base/index.ts';
import { NO_LIST, type Reply } from './replies.ts';

export type Style = 'terminal' | 'raw' | 'csv';

export function shown(reply: Reply, style: Style): string {
  if (style === 'terminal') return numbered(reply, '');
  return `${style === 'raw' ? plain(reply) : separated(reply)}\n`;
}

function numbered(reply: Reply, indent: string): string {
  if (reply === null || reply === NO_LIST) return '(nil)\n';
  if (typeof reply === 'string') return `${quoted(reply)}\n`;
  if (typeof reply === 'number') return `(integer) ${reply}\n`;
  if ('status' in reply) return `${reply.status}\n`;
  if ('error' in reply) return `(error) ${reply.error}\n`;
  const items = reply as readonly Reply[];
  if (items.length === 0) return '(empty array)\n';
  const width = String(items.length).length;
  const inner = indent + ' '.repeat(width + 2);
  return items
    .map((item, i) => {
      const number = String(i + 1).padStart(width);
      return `${i === 0 ? '' : indent}${number}) ${numbered(item, inner)}`;
    })
    .join('');
}

function plain(reply: Reply): string {
  if (reply === null || reply === NO_LIST) return '';
  if (typeof reply === 'string') return reply;
  if (typeof reply === 'number') return String(reply);
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `${reply.error}\n`;
  return (reply as readonly Reply[]).map(plain).join('\n');
}

function separated(reply: Reply): string {
  if (reply === null || reply === NO_LIST) return 'NULL';
  if (typeof reply === 'string') return quoted(reply);
  if (typeof reply === 'number') return String(reply);
  if ('status' in reply) return quoted(reply.status);
  if ('error' in reply) return `ERROR,${quoted(reply.error)}`;
  return (reply as readonly Reply[]).map(separated).join(',');
}

const NAMES: Readonly<Record<string, string>> = wordTable({
  '\\': '\\\\',
  '"': '\\"',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\x07': '\\a',
  '\b': '\\b',
});
const escaped = (letter: string) =>
  NAMES[letter] ?? `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`;

/** What is not plain is written as its bytes. */
export const quoted = (text: string): string => `"${text.replace(/[\\"]|[^ -~]/g, escaped)}"`;
