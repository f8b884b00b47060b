/**
 * What PostgreSQL's functions take. A call that fits none of the lines of its function does not exist for it.
 * One letter an argument; what stands behind `?` may be left out, `*` repeats the last one.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { kindOf } from './kinds.ts';

/** Letters of types, and what may stand in their place without a cast. */
const LETTERS: Readonly<Record<string, readonly [type: string, fits: RegExp]>> = wordTable({
  t: ['text', /^(text|character|name|regclass|unknown|.*-enum)/],
  i: ['integer', /^(smallint|integer|unknown)$/],
  l: ['bigint', /^(smallint|integer|bigint|unknown)$/],
  e: ['numeric', /^(smallint|integer|bigint|numeric.*|unknown)$/],
  f: ['double precision', /^(smallint|integer|bigint|numeric.*|real|double precision|unknown)$/],
  B: ['boolean', /^(boolean|unknown)$/],
  b: ['bytea', /^(bytea|unknown)$/],
  s: ['timestamp without time zone', /^(date|timestamp without.*|unknown)$/],
  z: ['timestamp with time zone', /^(date|timestamp.*|unknown)$/],
  v: ['interval', /^(interval.*|time without.*|unknown)$/],
  j: ['json', /^(json|unknown)$/],
  J: ['jsonb', /^(jsonb|unknown)$/],
  L: ['list', /(\[\]|^unknown)$/],
  a: ['any', /^/],
});

const LINES = `
upper:t lower:t initcap:t length:t,b char_length:t character_length:t reverse:t left:ti right:ti
repeat:ti lpad:ti?t rpad:ti?t ltrim:t?t rtrim:t?t btrim:t?t trim:t?t replace:ttt translate:ttt
substr:ti?i,b substring:ti?i,tt,ttt,bi?i position:tt,bb strpos:tt split_part:tti ascii:t chr:i
starts_with:tt md5:t,b quote_ident:t quote_literal:t,a regexp_replace:ttt?t regexp_matches:tt?t
regexp_match:tt?t regexp_split_to_array:tt?t regexp_split_to_table:tt?t string_to_array:tt?t
octet_length:t,b bit_length:t,b overlay:ttii encode:bt decode:tt to_hex:i,l array_to_string:Lt?t
abs:i,l,f,e sign:f,e ceil:f,e ceiling:f,e floor:f,e round:f,e,ei trunc:f,e,ei sqrt:f,e cbrt:f
exp:f,e ln:f,e log:f,e,ee log10:f,e power:ff,ee pow:ff,ee mod:ii,ll,ee degrees:f radians:f sin:f
cos:f tan:f asin:f acos:f atan:f atan2:ff gcd:ii,ll lcm:ii,ll factorial:l div:ee
width_bucket:ffii array_length:Li cardinality:L array_append:La array_prepend:aL array_cat:LL
array_remove:La array_position:La array_replace:Laa unnest:L array_upper:Li array_lower:Li
array_ndims:L array_dims:L date_trunc:ts,tz,tv date_part:ts,tz,tv age:s?s,z?z
to_char:st,zt,vt,it,lt,et,ft to_date:tt to_timestamp:f,tt to_number:tt make_date:iii
make_time:iif make_timestamp:iiiiif pg_size_pretty:l,e pg_sleep:f nextval:t currval:t
setval:tl?B justify_days:v justify_hours:v json_array_length:j jsonb_array_length:J
json_typeof:j jsonb_typeof:J jsonb_pretty:J jsonb_set:JLJ?B jsonb_insert:JLJ?B
jsonb_strip_nulls:J json_strip_nulls:j row_to_json:a
`;

interface Signature {
  readonly letters: string;
  readonly least: number;
}
const SIGNATURES = new Map(
  LINES.trim()
    .split(/\s+/)
    .map((line): [string, readonly Signature[]] => {
      const [name = '', lists = ''] = line.split(':');
      const signatures = lists.split(',').map((list) => ({
        letters: list.replace('?', ''),
        least: list.includes('?') ? list.indexOf('?') : list.length,
      }));
      return [name, signatures];
    }),
);

/** Types of arguments as the function takes them; undefined for a call that fits none of its lines. */
export function taken(name: string, types: readonly string[]): readonly string[] | undefined {
  const signatures = SIGNATURES.get(name);
  if (!signatures) return types;
  const fits = signatures.filter(
    ({ letters, least }) =>
      types.length >= least &&
      types.length <= letters.length &&
      types.every((type, i) => LETTERS[letters[i]!]![1].test(type)),
  );
  const exact = ({ letters }: Signature) =>
    types.filter((type, i) => type === LETTERS[letters[i]!]![0]).length;
  const [first] = fits;
  if (!first) return undefined;
  const best = fits.reduce((a, b) => (exact(b) > exact(a) ? b : a), first);
  return types.map((type, i) => meant(type, LETTERS[best.letters[i]!]![0]));
}

/** A type stays itself where the function takes its whole kind. */
function meant(type: string, wanted: string): string {
  if (wanted === 'any' || wanted === 'list') return type;
  const isKept = type !== 'unknown' && kindOf(type) === kindOf(wanted) && kindOf(type) !== 'whole';
  return isKept ? type : wanted;
}
