/** Indentation for YAML, which CodeMirror's mode lacks: a new line goes below the key that it belongs to. */
import { indentService } from '@codemirror/language';

export const yamlIndent = indentService.of((context, position) => {
  const line = context.lineAt(position, -1);
  const [, lead = '', rest = ''] = /^( *(?:- +)*)(.*)$/s.exec(line.text)!;
  const content = rest.replace(/(^|\s)#.*/s, '').trimEnd();
  if (/:( +[|>][+-]?)?$/.test(content)) return lead.length + context.unit;
  // After `- key: value` comes the item's next key, and after `- value` the next item.
  return /^[\w.-]+: /.test(content) ? lead.length : undefined;
});
