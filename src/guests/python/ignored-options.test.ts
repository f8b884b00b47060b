/** An option that a constructor only stores looks as if it were read, so it must be listed to get a notice. */
import { expect, test } from 'vitest';
import { unreadParameters } from './ignored-options.ts';
import PACKAGES from './packages/texts.json' with { type: 'json' };
import { parsePython } from './parser.ts';
import LIBRARY from './texts.json' with { type: 'json' };
import type { Expr, Stmt } from './tree.ts';

/** Attributes that are there for the program to read, or that only tune performance. */
const DATA = `
  BadPayload.original_error BadTimeSignature.date_signed Column.doc
  DBAPIError.connection_invalidated Example.indent FileStorage.name FrameSummary.locals
  FrameSummary.lookup_line FunctionTestCase.description JSONEncoder.check_circular LogRecord.func
  ModuleSpec.loader_state Node.end_mark Policy.name Route.include_in_schema
  TypeAliasType.type_params ValidationError.data WarningMessage.file
  WarningMessage.source _Variable.bound _Variable.default`;

function nodesOf(tree: unknown, found: (Expr | Stmt)[] = []): (Expr | Stmt)[] {
  if (typeof tree !== 'object' || tree === null) return found;
  if ('t' in tree) found.push(tree as Expr);
  for (const child of Object.values(tree)) nodesOf(child, found);
  return found;
}

const itemsOf = (x: Expr) => (x.t === 'tuple' ? x.items : [x]);
const assignmentsIn = (tree: unknown) =>
  nodesOf(tree).flatMap((s) =>
    s.t === 'assign'
      ? itemsOf(s.targets[0]!).map((target, i) => ({ target, value: itemsOf(s.value)[i] }))
      : [],
  );

/** The options of constructors that go into an attribute which no code in `texts` reads. */
function swallowedIn(texts: readonly string[]): string[] {
  const body = texts.flatMap((text) => parsePython(text, Infinity));
  const written = new Set<unknown>(assignmentsIn(body).map(({ target }) => target));
  const nodes = nodesOf(body);
  const read = new Set(
    nodes.map((x) => (x.t === 'attr' && !written.has(x) ? x.name : x.t === 'const' && x.value)),
  );
  return nodes.flatMap((owner) => {
    if (owner.t !== 'class') return [];
    const init = owner.body.find((s) => s.t === 'def' && s.name === '__init__');
    if (init?.t !== 'def') return [];
    const stores = assignmentsIn(init.body).filter(
      ({ target }) => target.t === 'attr' && !read.has(target.name),
    );
    const uses = nodesOf(init.body).filter(
      (x) => x.t === 'name' && !stores.some(({ value }) => value === x),
    );
    const reported = unreadParameters(`${owner.name}.__init__`, init.params, init.body);
    return unreadParameters('', init.params, uses)
      .filter((name) => !reported.includes(name))
      .map((name) => `${owner.name}.${name}`);
  });
}

test('options that are only stored are reported', () => {
  const groups = new Map<string, string[]>();
  for (const [file, text] of Object.entries<string>({ ...LIBRARY, ...PACKAGES })) {
    const group = /^packages\/[^/]+/.exec(file)?.[0] ?? file;
    if (file.endsWith('.py')) groups.set(group, [...(groups.get(group) ?? []), text]);
  }
  expect([...groups.values()].flatMap(swallowedIn).sort().join(' ')).toBe(
    DATA.trim().split(/\s+/).join(' '),
  );
});
