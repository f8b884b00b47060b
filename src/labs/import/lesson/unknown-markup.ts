/** The markup of a site's own theme or plugins, which a lesson lists under "Not imported". */
import { isContainer } from './markup.ts';

/** Each has the markup's name as its group, and the form in which it is listed. */
const FORMS: readonly (readonly [RegExp, string])[] = [
  [/\{\{[<%] *([\w./-]+)/g, '{{< $ >}}'],
  [/(?<!\{)\{%-? *([\w-]+)/g, '{% $ %}'],
  [/\{\{ *#([\w-]+)/g, '{{#$}}'],
  [/\{\{-? *(?!end\b|else\b)([a-z_][\w.]*(?= *(?:-?\}\}|[|([]))|["'](?=[^{]))/gi, '{{ $ }}'],
  [/<(?=[A-Z][a-z])(\w+)(?= *\/>| +[\w:@-]+=|$)|<\/(?=[A-Z][a-z])(\w+)>/g, '<$>'],
  [/<(iframe|video|audio|script|object|embed|svg|form)\b/g, '<$>'],
  [/^\s*(-+8<-+|<<<)(?:\s|$)/g, '$'],
  [/<!--\s*(@\w+)/g, '<!--$-->'],
  [/(?<!\$)\{(props\.\w+)\}/g, '{$}'],
  [/^\s*::([a-z][\w-]*)[[{]/g, '::$'],
];
/** Markup that the importer reads after the includes. */
const KNOWN = /^(?:(?:rel)?ref|link|figure|img|image|files?)$/;

/** The markup in a line that Drydock drops or shows as it is. In code, only a shortcode is surely markup. */
export function unknownMarkupIn(line: string, isCode: boolean): string[] {
  const text = isCode
    ? line
    : line.replace(/`[^`]+`/g, (span) => (/\{\{[<%]/.test(span) ? span : ''));
  return FORMS.slice(0, isCode ? 1 : undefined).flatMap(([pattern, form]) =>
    [...text.matchAll(pattern)].flatMap(([, opening, closing]) => {
      const name = (opening ?? closing!).slice(0, 40).replace(/["']/, '"…"');
      const isEnd = /^\/|^end/.test(name) && form !== '{{ $ }}';
      const isKnown = !isCode && form !== '{{ $ }}' && (KNOWN.test(name) || isContainer(name));
      return isEnd || isKnown ? [] : form.replace('$', () => name);
    }),
  );
}
