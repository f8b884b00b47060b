/** Advice on the ordinary Markdown in a lab that the guide shows as text: some tables and links, and images. */
import { markdownNodes } from '../../labs/format/markdown-nodes.ts';
import { parser } from '../../labs/format/markdown-parser.ts';
import type { Lab } from '../../labs/lab/lab.ts';
import { hasTables, htmlWithTables, LAB_FILE, plainText, Problems } from '../../labs/markdown.ts';
import { adviseOnTable } from '../../ui/embed/talk/unrendered.ts';
import { withLocalLinks } from '../../ui/guide/text/local-links.ts';
import { outsideLink } from '../../ui/guide/text/outside-link.ts';

const PROSE_BLOCK = /^(task|hint|recap|question|predict)$/i;
const UPGRADE = 'is shown as text in format 1: put "format: 2" in the front matter';

/** Each paragraph's lines, after the number of its first line. */
function paragraphsIn(lines: readonly string[], first = 1): [number, string[]][] {
  return markdownNodes(lines, new Problems('')).flatMap((node): [number, string[]][] => {
    if (node.kind === 'paragraph') return [[first + node.start, node.text.split('\n')]];
    // A block inside a block is only a sample.
    const isProse = node.kind === 'fence' && first === 1 && PROSE_BLOCK.test(node.word);
    return isProse ? paragraphsIn(node.lines, node.start + 2) : [];
  });
}

function adviceOnLink(address: string, lab: Lab): string | undefined {
  if (outsideLink(address, '')) return hasTables(lab) ? undefined : `this link ${UPGRADE}`;
  const isButton = withLocalLinks(address) !== address;
  return isButton ? undefined : 'this link is shown as text: link to a public site, with https://';
}

export function unrenderedIn(source: string, lab: Lab) {
  const problems = new Problems(LAB_FILE);
  for (const [line, lines] of paragraphsIn(plainText(source, new Problems('')).split('\n'))) {
    if (hasTables(lab)) adviseOnTable(lines, line, problems);
    else if (htmlWithTables(lines.join('\n')).includes('<table>'))
      problems.advise(line, `this table ${UPGRADE}`);
    for (const token of parser.parseInline(lines.join('\n'), {})[0]?.children ?? []) {
      const advice =
        token.type === 'image'
          ? 'this image is shown as its description: use a picture block, or link to it'
          : token.type === 'link_open' && adviceOnLink(String(token.attrGet('href')), lab);
      if (advice) problems.advise(line, advice);
    }
  }
  return problems.all;
}
