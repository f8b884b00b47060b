/**
 * The puzzles and their series, each as a lab that a teacher can assign.
 * Untranslated: its strings are lab syntax.
 */
import { inEnglish } from '../../i18n/index.ts';
import { puzzleWords, seriesWords } from '../../model/puzzles/index.ts';
import { PUZZLES, type Puzzle } from '../../sim/experiments/puzzles/catalog.ts';

export const SERIES = [...new Set(PUZZLES.map(({ protocol }) => protocol))].map((protocol) => ({
  id: `${protocol}-puzzles`,
  protocol,
  puzzles: PUZZLES.filter((puzzle) => puzzle.protocol === protocol),
}));

/** The learning path that lists the puzzles. */
export const SERIES_PATH = 'inside';

const MINUTES_PER_PUZZLE = 4;

/** The text of a lab that has a step for each puzzle with a goal. */
function labOf(title: () => string, puzzles: readonly Puzzle[]): string {
  return inEnglish(() => {
    const steps = puzzles
      .filter(({ goals }) => goals.length > 0)
      .map((each) => `## ${puzzleWords(each).title}\n\n~~~question\npuzzle: ${each.name}\n~~~\n`);
    const settings = `format: 2\nnodes: 1\nminutes: ${steps.length * MINUTES_PER_PUZZLE}`;
    return [`---\n${settings}\n---\n`, `# ${title()}\n`, ...steps].join('\n');
  });
}

export const seriesLab = ({ protocol, puzzles }: (typeof SERIES)[number]): string =>
  labOf(() => seriesWords(protocol).title, puzzles);

export const puzzleLab = (puzzle: Puzzle): string =>
  labOf(() => puzzleWords(puzzle).title, [puzzle]);
