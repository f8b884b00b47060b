/** Reader for the groups and targets of HCL and JSON bake files. */
import { compareText, goQuote } from '../../../lib/go-compat/index.ts';
import {
  Evaluation,
  HclError,
  NO_SCOPE,
  asText,
  isList,
  isMap,
  type Block,
  type Body,
  type HclValue,
  type Scope,
  type Surroundings,
  type Variable,
} from './hcl/index.ts';
import {
  isFieldName,
  merge,
  readField,
  type FieldName,
  type FieldValue,
  type Target,
} from './target.ts';

export interface Group {
  readonly name: string;
  readonly description: string;
  readonly targets: readonly string[];
}
export interface BakeConfig {
  readonly groups: readonly Group[];
  readonly targets: readonly Target[];
  readonly variables: readonly Variable[];
}

/** Attributes of a target block that control how targets are generated, as opposed to build settings. */
const OTHER = ['inherits', 'name', 'matrix'];

export function readHcl(files: readonly Body[], around: Surroundings): BakeConfig {
  const evaluation = new Evaluation(files, around);
  const variables = evaluation.allVariables();
  const groups: Group[] = [];
  const targets: Target[] = [];
  for (const block of files.flatMap(({ blocks }) => blocks)) {
    if (['variable', 'function'].includes(block.type)) continue;
    if (block.type !== 'group' && block.type !== 'target') {
      const why = `Blocks of type ${goQuote(block.type)} are not expected here.`;
      throw new HclError('Unsupported block type', why, block.span);
    }
    const [name = ''] = block.labels;
    checkName(name, block);
    if (block.type === 'group') groups.push(readGroup(name, block, evaluation));
    else {
      const made = readTargets(name, block, evaluation);
      targets.push(...made);
      // If a `matrix` expands the block into targets with other names, add a group of them under the block's
      // name.
      const names = made.map((target) => target.name);
      if (names.length !== 1 || names[0] !== name)
        groups.push({ name, description: '', targets: names });
    }
  }
  return { groups: mergedGroups(groups), targets: mergedTargets(targets), variables };
}

function checkName(name: string, { labelSpan }: Block): void {
  if (!/^[\w-]+$/.test(name))
    throw new HclError('Invalid name', 'only "[a-zA-Z0-9_-]+" are allowed', labelSpan);
}

function mergedGroups(groups: readonly Group[]): Group[] {
  return [...new Map(groups.map((group) => [group.name, group])).values()];
}

export function mergedTargets(targets: readonly Target[]): Target[] {
  const found = new Map<string, Target>();
  for (const target of targets) {
    const before = found.get(target.name);
    const { name, inherits, fields } = target;
    const all = before && {
      name,
      inherits: [...before.inherits, ...inherits],
      fields: merge(before.fields, fields),
    };
    found.set(name, all ?? target);
  }
  return [...found.values()];
}

function readGroup(name: string, { body }: Block, evaluation: Evaluation): Group {
  for (const attribute of body.attributes.values())
    if (!['targets', 'description'].includes(attribute.name)) throw unexpected(attribute);
  const targets = body.attributes.get('targets');
  if (!targets) {
    const why = 'The argument "targets" is required, but no definition was found.';
    throw new HclError('Missing required argument', why, { ...body.span, to: body.span.from });
  }
  const description = body.attributes.get('description');
  return {
    name,
    description: description ? (asText(evaluation.value(description.value, NO_SCOPE)) ?? '') : '',
    targets: names(evaluation.value(targets.value, NO_SCOPE), targets),
  };
}

type Attribute = Body['attributes'] extends ReadonlyMap<string, infer T> ? T : never;

function unexpected({ name, span }: Attribute): HclError {
  const why = `An argument named ${goQuote(name)} is not expected here.`;
  return new HclError('Unsupported argument', why, span);
}

function unsuitable(type: string, { value }: Attribute): HclError {
  return new HclError('Unsuitable value type', `Unsuitable value: ${type} required`, value.span);
}

function names(value: HclValue, attribute: Attribute): string[] {
  if (!isList(value)) throw unsuitable('list of string', attribute);
  return [...new Set(value.map((item) => asText(item) ?? ''))];
}

/** Returns one target, or one per combination of its `matrix`. */
function readTargets(label: string, block: Block, evaluation: Evaluation): Target[] {
  const { attributes } = block.body;
  const name = attributes.get('name');
  const matrix = attributes.get('matrix');
  if (name && !matrix) throw new HclError('Invalid name', 'name requires matrix', block.labelSpan);
  const scopes = matrix ? choices(matrix, evaluation) : [NO_SCOPE];
  const found = scopes.map((scope) => {
    const own = name ? (asText(evaluation.value(name.value, scope)) ?? '') : label;
    checkName(own, block);
    return readTarget(own, attributes, evaluation, scope);
  });
  const twice = found.find(
    (target, at) => found.findIndex((each) => each.name === target.name) < at,
  );
  if (twice)
    throw new HclError('Invalid name', `duplicate name ${goQuote(twice.name)}`, block.labelSpan);
  return found;
}

function choices(matrix: Attribute, evaluation: Evaluation): Scope[] {
  const value = evaluation.value(matrix.value, NO_SCOPE);
  if (!isMap(value)) throw new HclError('Invalid name', 'matrix must be a map', matrix.span);
  const entries = [...value].toSorted(([one], [other]) => compareText(one, other));
  return entries.reduce<Scope[]>(
    (scopes, [key, items]) => {
      if (!isList(items))
        throw new HclError('Invalid name', 'matrix values must be a list', matrix.span);
      return items.flatMap((item) => scopes.map((scope) => new Map(scope).set(key, item)));
    },
    [NO_SCOPE],
  );
}

function readTarget(
  name: string,
  attributes: Body['attributes'],
  evaluation: Evaluation,
  scope: Scope,
): Target {
  const fields = new Map<FieldName, FieldValue>();
  for (const attribute of attributes.values()) {
    if (OTHER.includes(attribute.name)) continue;
    if (!isFieldName(attribute.name)) throw unexpected(attribute);
    const read = readField(attribute.name, evaluation.value(attribute.value, scope));
    if ('expected' in read) throw unsuitable(read.expected, attribute);
    if (read.value !== undefined) fields.set(attribute.name, read.value);
  }
  const inherits = attributes.get('inherits');
  return {
    name,
    fields,
    inherits: inherits ? names(evaluation.value(inherits.value, scope), inherits) : [],
  };
}
