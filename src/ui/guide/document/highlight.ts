/** Highlights a lesson's code with the editor's languages. Untranslated: it has only HTML. */
import { StreamLanguage, type StreamParser } from '@codemirror/language';
import { dockerFile } from '@codemirror/legacy-modes/mode/dockerfile';
import { javascript } from '@codemirror/legacy-modes/mode/javascript';
import { nginx } from '@codemirror/legacy-modes/mode/nginx';
import { python } from '@codemirror/legacy-modes/mode/python';
import { shell } from '@codemirror/legacy-modes/mode/shell';
import { yaml } from '@codemirror/legacy-modes/mode/yaml';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { escapeHtml } from '../../../labs/markdown.ts';

const CODE_MAX = 20_000;

/** By a block's language, or a file's name. */
const MODES: readonly (readonly [RegExp, StreamParser<unknown>])[] = [
  [/(^|[./])dockerfile[^/]*$/i, dockerFile],
  [/(^|\.)ya?ml$/, yaml],
  [/(^|\.)py(thon)?$/, python],
  [/(^|\.)(m?js|json|javascript|typescript)$/, javascript],
  [/^nginx$|\.conf$/, nginx],
  [/(^|\.)(sh|bash|shell)$/, shell],
];
const LANGUAGES = MODES.map(([name, mode]) => [name, StreamLanguage.define(mode)] as const);

export function highlight(code: string, name: string): string[] | undefined {
  const language = LANGUAGES.find(([pattern]) => pattern.test(name))?.[1];
  if (!language || code.length > CODE_MAX) return undefined;
  const lines = [''];
  const put = (text: string, classes: string) => {
    const html = escapeHtml(text);
    lines[lines.length - 1] += classes ? `<span class="${classes}">${html}</span>` : html;
  };
  highlightCode(code, language.parser.parse(code), classHighlighter, put, () => lines.push(''));
  return lines;
}
