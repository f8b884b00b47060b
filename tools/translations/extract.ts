/** Finds the marked messages in the source, and writes each in ICU MessageFormat. */
import type { Node, TaggedTemplateExpression as Tagged } from 'oxc-parser';
import { keyOf, pluralKeyOf } from '../../src/i18n/keys.ts';
import type { Passage } from '../../src/i18n/po.ts';
import { lineAt, nameOf, walk, type Source } from './syntax.ts';

export interface SourceMessage extends Passage {
  readonly key: string;
  readonly isStored: boolean;
}

const textsOf = ({ quasi }: Tagged) => quasi.quasis.map(({ value }) => value.cooked!);
const isForm = (node: Node | undefined): node is Tagged =>
  node?.type === 'TaggedTemplateExpression' && nameOf(node) === 'form';

/** ICU quotes its special characters with apostrophes. */
function escaped(text: string, isPlural: boolean): string {
  return text
    .replace(/'(?=['{}#]|$)|(?<=['{}#])'/g, "''")
    .replace(isPlural ? /[{}#]+/g : /[{}]+/g, "'$&'");
}

/** A name that tells the translator what a value is. */
function hintOf(node: Node): string {
  if (node.type === 'BinaryExpression' || node.type === 'LogicalExpression')
    return hintOf(node.left);
  if (node.type === 'CallExpression') {
    const { callee, arguments: given } = node;
    const isMethod = callee.type === 'MemberExpression' && nameOf(callee.object) !== 'Math';
    if (isMethod) return hintOf(callee.object);
    if (given[0] && /^(format|translated|Number|String|round|ceil|floor)/.test(nameOf(node)))
      return hintOf(given[0]);
  }
  const name = nameOf(node).replace(/^length$/, 'count');
  return /^[a-z]\w*$/i.test(name) ? name : 'value';
}

function messageOf(node: Node, text: string): SourceMessage | undefined {
  const names = new Map<string, string>();
  const notes: string[] = [];
  const name = (value: Node) => {
    const code = text.slice(value.start, value.end).replace(/\s+/g, ' ');
    if (!names.has(code)) {
      let free = hintOf(value);
      for (let n = 2; [...names.values()].includes(free); n++) free = hintOf(value) + n;
      names.set(code, free);
      if (/[<`?]/.test(code)) notes.push(`{${free}}: ${code.slice(0, 100)}`);
    }
    return names.get(code)!;
  };
  const icu = (tagged: Tagged) =>
    textsOf(tagged)
      .map((each) => escaped(each, isForm(tagged)))
      .reduce((whole, each, i) => `${whole}{${name(tagged.quasi.expressions[i - 1]!)}}${each}`);

  if (node.type === 'CallExpression' && nameOf(node) === 'plural') {
    const [count, one, other] = node.arguments;
    if (!isForm(one) || !isForm(other)) return undefined;
    const source = `{${name(count!)}, plural, one {${icu(one)}} other {${icu(other)}}}`;
    return { key: pluralKeyOf(textsOf(one), textsOf(other)), source, notes, isStored: false };
  }
  if (node.type !== 'TaggedTemplateExpression') return undefined;
  if (!/^(t|rich|english|inContext)$/.test(nameOf(node))) return undefined;
  const context = node.tag.type === 'CallExpression' ? nameOf(node.tag.arguments[0]) : undefined;
  const isStored = nameOf(node) === 'english';
  return { key: keyOf(textsOf(node), context), source: icu(node), context, notes, isStored };
}

export function extract(sources: readonly Source[]): SourceMessage[] {
  const messages = new Map<string, SourceMessage>();
  for (const { file, text } of sources) {
    if (!/\b(t|rich|form|english)`|inContext\(/.test(text)) continue;
    const lines = text.split('\n');
    walk({ file, text }, (node, [parent]) => {
      if (isForm(node) && nameOf(parent) !== 'plural')
        throw new Error(`${file}:${lineAt(text, node.start)}: A form belongs directly in plural()`);
      const message = messageOf(node, text);
      if (!message) return;
      const first = messages.get(message.key) ?? message;
      const note = lines[lineAt(text, node.start) - 2]?.match(/(?<=translators: )[^*]+/) ?? [];
      messages.set(message.key, {
        ...first,
        isStored: first.isStored || message.isStored,
        notes: [...new Set([...first.notes!, ...note])],
        places: [...new Set([...(first.places ?? []), file])],
      });
    });
  }
  return [...messages.values()];
}
