/** The diagrams that a course's slides take from labs. They are filled in when the slides are published. */
import { fenceLike } from '../../labs/format/fences.ts';
import type { Lab, PictureBox } from '../../labs/lab/lab.ts';
import type { Problems } from '../../labs/markdown.ts';
import type { Talk } from '../../ui/embed/talk/read-talk.ts';

function boxText({ arrow, name, note, holds }: PictureBox, column: number): string {
  const joint = arrow === undefined ? ' | ' : arrow === '' ? ' -> ' : ` -${arrow}-> `;
  const contents = holds.length > 0 ? `: ${holds.join(', ')}` : '';
  return `${column > 0 ? joint : ''}${name}${note && ` (${note})`}${contents}`;
}

/** `text` is the source of `talk`. A reference gets the lab's first diagram. */
export async function withLabDiagrams(
  text: string,
  talk: Talk,
  labNamed: (id: string) => Promise<Lab | undefined>,
  problems: Problems,
): Promise<string> {
  const lines = text.split('\n');
  for (const piece of talk.slides.flat()) {
    if (typeof piece === 'string' || !('rows' in piece) || !piece.reference) continue;
    const { lab: id, start } = piece.reference;
    const lab = await labNamed(id);
    const picture = lab?.steps
      .flatMap(({ parts }) => parts)
      .find((part) => part.kind === 'picture');
    if (!picture) {
      const why = lab ? 'has no diagram' : 'is neither a built-in lab nor a lab in this folder';
      problems.error(start + 1, `"${id}" ${why}`);
      continue;
    }
    const { before, mark } = fenceLike(lines[start]!)!;
    const quote = piece.caption.includes('"') ? "'" : '"';
    const caption = piece.caption && ` caption=${quote}${piece.caption}${quote}`;
    // The block may be in a list or a quote.
    const indent = before.replace(/[^>\s]/g, ' ');
    const rows = picture.rows.map((row) => indent + row.map(boxText).join(''));
    lines[start] = [`${before}${mark}picture${caption}`, ...rows].join('\n');
  }
  return lines.join('\n');
}
