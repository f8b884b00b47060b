/** HCL's JSON syntax, in which strings are templates (hashicorp/hcl `json`). */
import { decodeGoJson } from '../../../../lib/base/index.ts';
import { parseTemplate } from './parser.ts';
import { HclError, type Attribute, type Block, type Body, type Expression } from './syntax.ts';
import type { SourceText, Span } from './syntax.ts';

const BLOCKS = ['group', 'target', 'variable', 'function'];

type Json = Readonly<Record<string, unknown>>;
const isObject = (value: unknown): value is Json =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export function parseHclJson(source: SourceText): Body {
  const span: Span = { source, from: 0, to: source.text.length };
  const file = decodeGoJson(source.text);
  if (!isObject(file))
    throw new HclError('Invalid JSON', 'A JSON object is required at the root of the file.', span);
  const blocks: Block[] = [];
  const attributes = new Map<string, Attribute>();
  for (const [type, value] of Object.entries(file)) {
    if (!BLOCKS.includes(type) || !isObject(value)) {
      attributes.set(type, { name: type, value: expression(value, span), span });
      continue;
    }
    for (const [label, content] of Object.entries(value))
      for (const body of Array.isArray(content) ? (content as unknown[]) : [content])
        blocks.push({ type, labels: [label], body: bodyOf(body, span), span, labelSpan: span });
  }
  return { attributes, blocks, span };
}

function bodyOf(value: unknown, span: Span): Body {
  const entries = Object.entries(isObject(value) ? value : {});
  const attributes = new Map(
    entries.map(([name, own]) => [name, { name, value: expression(own, span), span }]),
  );
  return { attributes, blocks: [], span };
}

/** Converts a JSON value to an expression. Its nesting depth was already checked during parsing. */
function expression(value: unknown, span: Span): Expression {
  if (typeof value === 'string')
    return parseTemplate({ name: span.source.name, text: value }, span);
  if (Array.isArray(value))
    return {
      kind: 'list',
      items: (value as unknown[]).map((item) => expression(item, span)),
      span,
    };
  if (!isObject(value)) return { kind: 'value', value: value as null | boolean | number, span };
  const items = Object.entries(value).map(
    ([key, own]) => [expression(key, span), expression(own, span)] as const,
  );
  return { kind: 'object', items, span };
}
