/** `docker buildx bake --print` and `--list`. */
import {
  compareText,
  marshalJson,
  sortedByBytes,
  tabulate,
  type GoOutput,
} from '../../../lib/go-compat/index.ts';
import type { Baking } from './config.ts';
import type { Variable } from './hcl/index.ts';
import type { BakeConfig, Group } from './read-hcl.ts';
import {
  FIELDS,
  textOf,
  type Entry,
  type FieldName,
  type FieldValue,
  type Fields,
} from './target.ts';

/** Fields in which `${` is escaped, because it would be interpolated when the output is read back. */
const ESCAPED: readonly FieldName[] = [
  ...(['annotations', 'dockerfile-inline', 'labels', 'args', 'extra-hosts'] as const),
];
const escape = (text: string) => text.replaceAll(/[$%](?=\{)/g, (sign) => sign + sign);

function entryOutput(name: FieldName, entry: Entry): GoOutput {
  const text = (key: string) => [key, entry.get(key) ?? ''] as const;
  if (name === 'secret')
    return new Map(['id', 'src', 'env'].map(text).filter(([, value]) => value !== ''));
  if (name === 'ssh') {
    const paths = entry.get('paths');
    return new Map<string, GoOutput>([
      text('id'),
      ...(paths === undefined ? [] : [['paths', paths.split(',')] as const]),
    ]);
  }
  if (name !== 'attest') return sortedByBytes(entry);
  const isDisabled = entry.get('disabled') === 'true';
  return sortedByBytes(
    [...entry].flatMap(([key, value]): [string, GoOutput][] =>
      key === 'disabled' ? (isDisabled ? [[key, true]] : []) : [[key, value]],
    ),
  );
}

function fieldOutput(name: FieldName, value: FieldValue): GoOutput {
  const own = ESCAPED.includes(name) ? escape : (text: string) => text;
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string') return own(value);
  if (value instanceof Map)
    return sortedByBytes([...(value as Entry)].map(([key, text]) => [key, own(text)]));
  return (value as readonly (string | Entry)[]).map((item) =>
    typeof item === 'string' ? own(item) : entryOutput(name, item),
  );
}

const isEmpty = (value: FieldValue): boolean =>
  typeof value === 'object' && ('size' in value ? value.size : value.length) === 0;

export function targetOutput(fields: Fields): GoOutput {
  const out = new Map<string, GoOutput>();
  for (const name of Object.keys(FIELDS) as FieldName[]) {
    const value = fields.get(name);
    if (value !== undefined && !isEmpty(value)) out.set(name, fieldOutput(name, value));
  }
  return out;
}

function groupOutput({ description, targets }: Group): GoOutput {
  const out = new Map<string, GoOutput>([['targets', targets]]);
  return description === '' ? out : new Map([['description', description], ...out]);
}

export function bakingJson({ groups, targets }: Baking): string {
  const all = <T>(items: ReadonlyMap<string, T>, print: (item: T) => GoOutput) =>
    sortedByBytes([...items].map(([name, item]) => [name, print(item)]));
  const out = new Map<string, GoOutput>([
    ['group', all(groups, groupOutput)],
    ['target', all(targets, targetOutput)],
  ]);
  return marshalJson(out, '  ');
}

interface Listed {
  readonly name: string;
  readonly description: string;
  readonly isGroup: boolean;
}

export function targetList({ groups, targets }: BakeConfig, isJson: boolean): string {
  const list: Listed[] = targets.map(({ name, fields }) => ({
    name,
    description: textOf(fields, 'description'),
    isGroup: false,
  }));
  for (const { name, description, targets: names } of groups) {
    const inner = names.toSorted(compareText).join(', ');
    const both = description === '' ? inner : `${description} (${inner})`;
    list.push({ name, description: inner === '' ? description : both, isGroup: true });
  }
  const shown = list
    .filter(({ name }) => !name.startsWith('_'))
    .toSorted((one, other) => compareText(one.name, other.name));
  if (!isJson)
    return table(
      ['TARGET', 'DESCRIPTION'],
      shown.map((each) => [each.name, each.description]),
    );
  const outputs = shown.map(
    ({ name, description, isGroup }) =>
      new Map<string, GoOutput>([
        ['name', name],
        ...(description === '' ? [] : [['description', description] as const]),
        ...(isGroup ? [['group', true] as const] : []),
      ]),
  );
  return `${marshalJson(outputs, '  ')}\n`;
}

export function variableList(variables: readonly Variable[], isJson: boolean): string {
  if (!isJson)
    return table(
      ['VARIABLE', 'TYPE', 'VALUE', 'DESCRIPTION'],
      variables.map(({ name, type, value = '<null>', description }) => [
        name,
        type,
        value,
        description,
      ]),
    );
  const outputs = variables.map(({ name, description, type, value }) => {
    const entries = Object.entries({ name, description, type });
    const given = entries.filter(([key, text]) => key === 'name' || text !== '');
    return new Map([...given, ...(value === undefined ? [] : [['value', value] as const])]);
  });
  return `${marshalJson(outputs, '  ')}\n`;
}

/** Formats a table with columns aligned to tab stops. */
function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return tabulate([head, ...rows].map((row) => `${row.join('\t')}\n`).join(''), 1, 1, 8);
}
