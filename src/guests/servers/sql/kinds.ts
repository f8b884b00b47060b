/** What kinds of types there are. */

export type Kind =
  | 'unknown'
  | 'whole'
  | 'exact'
  | 'float'
  | 'text'
  | 'truth'
  | 'instant'
  | 'time'
  | 'span'
  | 'json'
  | 'list'
  | 'other';

const KINDS: readonly (readonly [RegExp, Kind])[] = [
  [/\[\]$/, 'list'],
  [/^unknown$/, 'unknown'],
  [/^(smallint|integer|bigint|oid)$/, 'whole'],
  [/^numeric/, 'exact'],
  [/^(real|double precision)$/, 'float'],
  [/^(text|character|enum\(|set\(|name$)/, 'text'],
  [/^boolean$/, 'truth'],
  [/^(date$|timestamp)/, 'instant'],
  [/^time /, 'time'],
  [/^interval/, 'span'],
  [/^jsonb?$/, 'json'],
];
const known = new Map<string, Kind>();

export function kindOf(type: string): Kind {
  let kind = known.get(type);
  if (kind === undefined) {
    kind = KINDS.find(([pattern]) => pattern.test(type))?.[1] ?? 'other';
    // Names of types come from outside.
    if (known.size < 1000) known.set(type, kind);
  }
  return kind;
}
export const isNumber = (type: string) => /^(whole|exact|float)$/.test(kindOf(type));
export const isText = (type: string) => /^(text|unknown)$/.test(kindOf(type));
