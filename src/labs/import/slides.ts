/**
 * Importer for container.training chapters, which are slides with exercises in `.lab[ ]` sections. HTML
 * comments in those sections script the presenter's keystrokes, and are imported as the lab's solution.
 * Untranslated: its messages are for lab authors.
 */
import { takeEarlierChapters } from './earlier-chapters.ts';
import { enclosed, splitEnclosed } from './enclosed.ts';
import { LabText, type Imported } from './lab-text.ts';
import { fencesOf, replaceFences } from './markdown.ts';
import { plain, takeFences } from './posts.ts';

const DIRECTIONS = 'keys?|wait|longwait|open|hide|tmux|copypaste|copy|meta|check';
/** Matches directives (such as `keys` or `wait`) outside HTML comments, where older chapters have them. */
const BARE_DIRECTION = new RegExp(`^(?:${DIRECTIONS})$`);
/** In a comment, a directive is a code span, which can start anywhere in a line. */
const DIRECTION = /```(\w+)\s/g;
const COMMAND = /^(?:bash|sh)$/;

const byExercises = (text: string) =>
  splitEnclosed(text, /^\.(?:lab|exercise)\[[ \t]*\n/gm, /^\][ \t]*$/gm);
const byComments = (text: string) => splitEnclosed(text, /<!--/g, /-->/g);
const isInside = (_: unknown, i: number) => i % 2 === 1;

export const isChapter = (source: string): boolean => /^\.(lab|exercise)\[/m.test(source);

export function importSlides(source: string): Imported {
  const filled = source.replaceAll('@@GITREPO@@', 'github.com/jpetazzo/container.training');
  const slides = replaceFences(filled, BARE_DIRECTION, (whole) => `<!-- ${whole} -->`)
    .split(/^---?\s*$/m)
    .map((slide) =>
      slide
        .replace(/^\?\?\?[^]*$/m, '')
        .replace(/^(class|name|template|layout|count|background-image):.*$/gm, ''),
    );
  const lab = new LabText();
  const exercises = slides.flatMap((slide) => byExercises(slide).filter(isInside));
  const commands = [...fencesOf(exercises.join('\n'), COMMAND)].map(({ inside }) => `${inside}\n`);
  const first = takeEarlierChapters(lab, commands.join('\n'));
  let title = '';
  let waiting = '';
  for (const slide of slides) {
    const heading = /^#{1,2} (.*)$/m.exec(slide)?.[1];
    title ||= heading ?? '';
    if (byExercises(slide).length === 1) {
      waiting += `\n\n${slide}`;
      continue;
    }
    lab.step(heading ?? `Exercise ${lab.steps + 1}`);
    lab.prose(proseOf(waiting));
    waiting = '';
    lab.typeFirst(first.splice(0));
    for (const [i, piece] of byExercises(slide.replace(/^#{1,2} .*$/m, '')).entries()) {
      if (i % 2 === 1) takeExercise(lab, piece);
      else lab.prose(proseOf(piece));
    }
  }
  if (lab.steps === 0) lab.step('Read on');
  lab.prose(proseOf(waiting));
  return { text: lab.whole({ title: title || 'A chapter', machines: 3 }), left: [...lab.left] };
}

const withoutClasses = (text: string): string =>
  text.replace(/\.[\w-]+\[([^[\]\n]*)\]/g, '$1').replace(/^\.[\w.-]+\[|^\]\s*$/gm, '');

const proseOf = (text: string): string =>
  plain(
    withoutClasses(
      byComments(text)
        .filter((piece, i) => !isInside(piece, i))
        .join(''),
    ),
  );

function takeExercise(lab: LabText, text: string): void {
  for (const [i, piece] of byComments(text).entries()) {
    if (i % 2 === 1) {
      for (const { opening, inside } of enclosed(piece, DIRECTION, /```/g))
        follow(lab, opening[1]!, inside.trim());
      continue;
    }
    // Backticks in the slides' commands only mark highlighted text, so remove them.
    const bare = replaceFences(piece, COMMAND, (whole, { inside }) => {
      const start = whole.indexOf('\n') + 1;
      return (
        whole.slice(0, start) + inside.replaceAll('`', '') + whole.slice(start + inside.length)
      );
    });
    takeFences(lab, bare, (info) => (COMMAND.test(info) ? 'node1' : undefined));
  }
}

function follow(lab: LabText, kind: string, words: string): void {
  if (/^keys?$/.test(kind) && /^\^[A-Z]$/.test(words)) lab.byHand([`node1^ ${words}`]);
  else if (/^(bash|hide)$/.test(kind) && !words.includes('\n')) lab.byHand([`node1& ${words}`]);
  else if (kind === 'copypaste' && words.startsWith('docker swarm join '))
    lab.block('run node1', 'docker swarm join --token {worker-token} 192.168.0.11:2377');
}
