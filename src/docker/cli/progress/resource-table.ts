/**
 * The table that Compose 5 redraws on a terminal, with a row per resource (docker/compose: cmd/display/tty.go).
 */
import type { Palette } from './colors.ts';
import { wordsOf, type Event } from './event.ts';
import { colored, progressOf, record, spinner, type Line } from './tty-writer.ts';

/** A line's cells, which are shortened to fit the terminal. */
interface Row {
  readonly line: Line;
  readonly bars: string;
  readonly timer: string;
  name: string;
  sizes: string;
  details: string;
}

const SHORTEST_NAME = 10;
const DOTS = '...';

export class ResourceTable {
  private readonly colors: Palette;
  private readonly lines = new Map<string, Line>();
  /** The layers of each image. Images can share a layer. */
  private readonly children = new Map<string, Set<string>>();
  /** The height of the previous frame. */
  private drawn = 0;

  constructor(colors: Palette) {
    this.colors = colors;
  }

  get isOnScreen(): boolean {
    return this.drawn > 0;
  }

  add(event: Event, nowUs: number): void {
    const { id, parent } = event;
    if (parent) {
      this.children.set(parent, (this.children.get(parent) ?? new Set<string>()).add(id));
      if ((this.lines.get(id)?.parent ?? parent) !== parent) return;
    }
    const [text, statusText] = wordsOf(event);
    record(this.lines, { ...event, text, statusText }, nowUs);
  }

  draw(operation: string, nowUs: number, width: number, height: number): string {
    const lines = [...this.lines.values()];
    if (lines.length === 0) return '';
    const resources = lines.filter(({ parent }) => parent === '');
    const room = Math.max(height - 2, 1);
    const shown = resources.length > room ? resources.slice(0, room - 1) : resources;
    const rows = shown.map((line) => this.rowOf(line, nowUs));
    const finished = lines.filter(({ status }) => status !== 'working').length;
    const frame = [
      `[+] ${operation} ${finished}/${lines.length}`,
      ...this.layOut(rows, width, nowUs),
    ];
    if (shown !== resources)
      frame.push(` ... ${resources.length - shown.length} more`.padEnd(width));
    while (frame.length < this.drawn) frame.push(' '.repeat(width));
    const up = this.drawn > 0 ? `\x1b[${this.drawn}A` : '';
    this.drawn = frame.length;
    return `\x1b[?25l${up}\x1b[0G${frame.join('\n')}\n\x1b[?25h`;
  }

  private rowOf(line: Line, nowUs: number): Row {
    const isWorking = line.status === 'working';
    const layers = isWorking ? [...(this.children.get(line.id) ?? [])] : [];
    const endUs = isWorking ? nowUs : (line.endUs ?? line.startUs);
    return {
      line,
      name: line.id,
      details: line.statusText,
      timer: `${((endUs - line.startUs) / 1e6).toFixed(1)}s`,
      ...progressOf(layers.map((id) => this.lines.get(id)!)),
    };
  }

  private layOut(rows: readonly Row[], width: number, nowUs: number): string[] {
    const { colors } = this;
    const timers = widest(rows, ({ timer }) => timer.length);
    fit(rows, width - timers - 1);
    const column = widest(rows, leftWidth);
    return rows.map((row) => {
      const { line, name, bars, sizes, timer } = row;
      const details = detailsOf(row);
      const gap = width - column - 1 - line.text.length - details.length - timers;
      return [
        ` ${spinner(line, colors, nowUs)} ${name}`,
        bars && ` [${colors.success(bars)}]${sizes}`,
        ' '.repeat(column - leftWidth(row) + 1),
        colored(line.status, line.text, colors),
        details,
        ' '.repeat(Math.max(gap, 1)),
        colors.done(timer.padStart(timers)),
      ].join('');
    });
  }
}

const widest = (rows: readonly Row[], of: (row: Row) => number) => Math.max(0, ...rows.map(of));
const detailsOf = ({ details }: Row) => details && ` ${details}`;
const leftWidth = ({ name, bars, sizes }: Row) =>
  3 + name.length + (bars === '' ? 0 : bars.length + 3 + sizes.length);

/** Shortens the details first, then drops the sizes, and then shortens the names. States stay whole. */
function fit(rows: readonly Row[], width: number): void {
  const states = widest(rows, ({ line }) => line.text.length);
  for (;;) {
    const excess =
      widest(rows, leftWidth) + 1 + states + widest(rows, (row) => detailsOf(row).length) - width;
    if (excess <= 0) return;
    const cut = (text: string, least: number) =>
      text.slice(0, Math.max(text.length - excess - DOTS.length, least)) + DOTS;
    const detailed = rows.find(({ details }) => details !== '');
    const [sized] = rows
      .filter(({ sizes }) => sizes !== '')
      .sort((a, b) => leftWidth(b) - leftWidth(a));
    const [longest] = rows.toSorted((a, b) => b.name.length - a.name.length);
    if (detailed)
      detailed.details = detailed.details.length > DOTS.length ? cut(detailed.details, 0) : '';
    else if (sized) sized.sizes = '';
    else if (longest && longest.name.length > SHORTEST_NAME)
      longest.name = cut(longest.name, SHORTEST_NAME - DOTS.length);
    else return;
  }
}
