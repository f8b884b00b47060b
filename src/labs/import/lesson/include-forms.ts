/** The ways in which site generators include one file in another. */
import { folderOf, isOutside, pathFrom } from './addresses.ts';

export interface Include {
  /** The file, and perhaps `:FIRST:LAST` or `:PART`. Empty for a line that only frames other includes. */
  readonly address: string;
  /** Set if the file becomes a code block of its own. */
  readonly language?: string;
  /** Other text shares its line. */
  readonly isInline?: boolean;
  /** In a code block, it is only text. */
  readonly isProseOnly?: boolean;
  readonly isMkDocs?: boolean;
}

const INCLUDES = [
  // MkDocs: --8<-- "app.py"
  /(?<!-)-+8<-+ +["']([^"']+)["']/,
  // mdBook: {{#include app.py:2:9}}
  /\{\{ *#(?:rustdoc_)?include +([^{}\s]+) *\}\}/,
  // Jekyll and GitBook: {% include_relative app.py %}
  /(?<!\{)\{%-? *include(?:_relative|-markdown)? +["']?([^\s"'%]+)[^%]*%\}/,
  // Hugo: {{% include "setup.md" %}}
  /\{\{[<%] *(?:include|readfile) +(?:\w+=)?["']([^"']+)[^{}]*\}\}/i,
  // VitePress: <!--@include: ./setup.md#part{2,9}-->
  /<!-- *@include: *([^\s<>{}#]+)(?:#([\w-]+))?(?:\{(\d*),(\d*)\})? *-->/,
];
/** VitePress includes a whole code block: <<< @/app.py */
const SNIPPET = /^\s*<<< +@?([\w./-]+\.(\w+))(?:[{ ].*)?$/;
/** MkDocs includes each file that is named between two such lines. */
const FRAME = /^\s*-+8<-+\s*$/;
/** MDX shows an imported page where its component is: import Setup from './_setup.mdx' */
const IMPORT = /^import +([A-Z]\w*)(?:, *\{[^{}]*\})? +from +["']([^"']+\.mdx?)["']/;
const COMPONENT = /<([A-Z]\w*)(?:\s[^<>]*)?(?:\/>|><\/\1>)/;

/** The include in each of a file's lines. */
export function includesIn(lines: readonly string[]): (Include | undefined)[] {
  const imports = new Map(
    lines.flatMap((line) => {
      const [, name, address] = IMPORT.exec(line) ?? [];
      return name ? [[name, address!] as const] : [];
    }),
  );
  const lastFrame = lines.findLastIndex((line) => FRAME.test(line));
  let isFramed = false;
  return lines.map((line, i) => {
    const text = line.trim();
    if (FRAME.test(line) && (isFramed || i < lastFrame)) {
      isFramed = !isFramed;
      return { address: '', isMkDocs: true };
    }
    if (isFramed) return { address: text.startsWith(';') ? '' : text, isMkDocs: true };
    const [, snippet, language = ''] = SNIPPET.exec(line) ?? [];
    if (snippet) return { address: snippet, language, isProseOnly: true };
    const [tag, name = ''] = COMPONENT.exec(line) ?? [];
    const imported = imports.get(name);
    if (imported) return { address: imported, isInline: tag !== text, isProseOnly: true };
    const found = INCLUDES.map((pattern) => pattern.exec(line)).find(Boolean);
    if (!found) return undefined;
    const [whole, ...parts]: (string | undefined)[] = found;
    const address = parts.filter((part) => part !== undefined).join(':');
    return { address, isInline: whole !== text, isMkDocs: whole!.includes('8<') };
  });
}

/** The paths that an include in the file `from` can mean, most likely first. None leaves the lesson's folder. */
export function pathsOfInclude(written: string, from: string): string[] {
  // VitePress and Docusaurus have a sign for the site's folder.
  const name = written.replace(/^@(?:site)?\//, '/');
  const paths = [folderOf(from), '', '_includes/'].map((folder) => pathFrom(folder, name));
  // MkDocs and Docusaurus name files from the folder above their pages.
  const all = [...paths, pathFrom('', name.replace(/^\/?docs\//, ''))];
  return all.filter((path) => !isOutside(path));
}
