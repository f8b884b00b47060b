/** The schemas of both loaders in one form, which says what may be written where. */
import type { ComposeInput } from '../../../api/index.ts';
import { COMPOSE_SPEC, type ComposeRule } from '../../../docker/cli/compose/loader.ts';
import { STACK_SCHEMA, type StackRule } from '../../../docker/cli/stack/loader.ts';
import { oncePer } from '../../../lib/base/index.ts';
import { lineage, rowsAt, type Rows } from './rows.ts';

/** A value's alternatives, merged. */
export interface Shape {
  readonly takesScalar: boolean;
  readonly takesNull: boolean;
  /** Set if it takes a list. */
  readonly items?: Shape | undefined;
  /** Set if it takes a mapping. */
  readonly fields?: ReadonlyMap<string, Shape> | undefined;
  /** The values of keys that the user chooses. */
  readonly named?: Shape | undefined;
  readonly required?: readonly string[] | undefined;
  /** The only values that it takes. */
  readonly words?: readonly string[] | undefined;
}

const ANY: Shape = {
  takesScalar: true,
  takesNull: true,
  fields: new Map(),
  get items() {
    return ANY;
  },
  get named() {
    return ANY;
  },
};

type Rule = ComposeRule | StackRule;

function namedIn(rule: Rule): Rule | undefined {
  const { items, patterns = [] } = rule as Pick<ComposeRule, 'items' | 'patterns'>;
  return items ?? patterns.find(([pattern]) => pattern.source !== '^x-')?.[1];
}

/** Only one of the schemas says which mappings are closed, and only the other which are open. */
const isClosed = (rule: Rule) =>
  'isClosed' in rule || (rule.fields && !('open' in rule || 'openSince' in rule));

const shapeOf = oncePer((rule: Rule): Shape => {
  const rules: readonly Rule[] = rule.oneOf ?? [rule];
  if (rules.some(({ types = [] }) => types.length === 0)) return ANY;
  const types = rules.flatMap((each): readonly string[] => each.types ?? []);
  const of = (type: string) => rules.find((each) => each.types?.some((own) => own === type));
  const list = of('array');
  const mapping = of('object');
  const named = mapping && namedIn(mapping);
  const fields = Object.entries<Rule>(mapping?.fields ?? {});
  return {
    takesScalar: types.some((type) => !['array', 'object', 'null'].includes(type)),
    takesNull: types.includes('null'),
    items: list && (list.items ? shapeOf(list.items) : ANY),
    fields: mapping && new Map(fields.map(([key, each]) => [key, shapeOf(each)])),
    named: named ? shapeOf(named) : mapping && !isClosed(mapping) ? ANY : undefined,
    required: mapping?.required,
    words: of('string')?.values,
  };
});

export const schemaOf = (loader: ComposeInput['loader']): Shape =>
  shapeOf(loader === 'stack' ? STACK_SCHEMA : COMPOSE_SPEC);

/** Undefined if the key isn't allowed there. */
export const shapeUnder = (shape: Shape | undefined, key: string): Shape | undefined =>
  shape?.fields?.get(key) ?? shape?.named ?? (key.startsWith('x-') ? ANY : undefined);

export const isFree = (shape: Shape | undefined): boolean => shape === ANY;

/** The shape of the mapping or list that a row's children are in. The top level is row -1. */
export function shapeInside(schema: Shape, rows: Rows, at: number): Shape | undefined {
  let shape: Shape | undefined = schema;
  for (const { isItem, key } of rowsAt(rows, lineage(rows, at)).reverse()) {
    // The rows below `- key: value` are further keys of the same item.
    shape = isItem ? shape?.items : shapeUnder(shape, key ?? '');
  }
  return shape;
}
