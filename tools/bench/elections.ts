/**
 * The Raft paper's election experiment with the paper's trial counts, as two graphs of the fraction of
 * crashes that had a new leader after a given number of milliseconds.
 */
import {
  GIVEN_UP_MS,
  SCALES,
  SPREADS,
  timeElections,
  timeSpreads,
  type TimeoutRange,
} from '../../src/sim/experiments/index.ts';
import { effort, type Measurement, type Row } from './row.ts';

const TRIALS = effort(1000, 3);
const WIDTH = 72;
const HEIGHT = 11;
/** The election time at the left edge of the graphs. The right edge is the trial timeout. */
const SHORTEST_MS = 10;
const MARKS = 'abcdefgh';

interface Line {
  readonly range: TimeoutRange;
  readonly times: readonly number[];
}

const nameOf = ({ fromMs, toMs }: TimeoutRange) => `${fromMs}-${toMs} ms`;

function draw(title: string, lines: readonly Line[]): string {
  const grid = Array.from({ length: HEIGHT }, () => Array.from({ length: WIDTH }, () => ' '));
  lines.forEach(({ times }, i) => {
    for (let x = 0; x < WIDTH; x++) {
      const ms = SHORTEST_MS * (GIVEN_UP_MS / SHORTEST_MS) ** (x / (WIDTH - 1));
      const share = times.filter((time) => time < ms).length / times.length;
      if (share > 0) grid[Math.round((1 - share) * (HEIGHT - 1))]![x] = MARKS[i]!;
    }
  });
  const rows = grid.map((cells, y) => {
    const percent = Math.round(100 * (1 - y / (HEIGHT - 1)));
    return `${String(percent).padStart(4)} % |${cells.join('').trimEnd()}`;
  });
  const labels = ['10 ms', '100 ms', '1 s', '10 s'];
  const axis = labels.map((label) => label.padEnd((WIDTH - 4) / 3)).join('');
  const legend = lines.map(({ range }, i) => `${MARKS[i]} ${nameOf(range)}`).join('   ');
  return [title, ...rows, `       +${'-'.repeat(WIDTH)}`, `        ${axis}`, `  ${legend}`].join(
    '\n',
  );
}

export const measureElections: Measurement = () => {
  const spreads = [...timeSpreads(TRIALS)]
    .at(-1)!
    .map((times, i): Line => ({ range: SPREADS[i]!, times }));
  const scales = SCALES.map((range): Line => ({ range, times: timeElections(range, TRIALS) }));
  console.log(draw('\nTime to elect a leader after a crash, by election timeout spread', spreads));
  console.log(draw('\nTime to elect a leader after a crash, by election timeout length', scales));
  console.log();
  return [...spreads, ...scales.slice(0, -1)].map(({ range, times }): Row => {
    const at = (share: number) =>
      `${Math.round(times[Math.floor(share * (times.length - 1))]!)} ms`;
    return {
      what: `Without a leader, timeouts of ${nameOf(range)}, ${times.length} crashes`,
      value: `median ${at(0.5)}, p90 ${at(0.9)}, max ${at(1)}`,
      aim: '',
    };
  });
};
