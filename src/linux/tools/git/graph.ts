/**
 * The graph that `git log --graph` draws next to commits. Models git 2.39 `graph.c`, without octopus merges.
 */
import type { Commit } from './objects.ts';

export class Graph {
  /** For each column of the graph, the ID of the commit that its line leads down to. */
  private columns: string[] = [];

  /**
   * The graph rows for a commit: the commit's own row, then the connecting rows that lead to the next commit.
   */
  rows({ id, parents }: Commit): string[] {
    if (!this.columns.includes(id)) this.columns.push(id);
    const at = this.columns.indexOf(id);
    const isMerge = parents.length > 1;
    const width = 2 * (this.columns.length + (isMerge ? 1 : 0));
    const right = this.columns.length - at - 1;
    const rows = [this.columns.map((_, i) => (i === at ? '* ' : '| ')).join('')];
    this.columns.splice(at, 1, ...parents.slice(0, 2));
    if (isMerge) rows.push(`${'| '.repeat(at)}|\\${' \\'.repeat(right)}`);
    else if (parents.length === 0 && right > 0) rows.push('| '.repeat(at) + ' /'.repeat(right));
    for (let i = 1; i < this.columns.length; i++) {
      const first = this.columns.indexOf(this.columns[i]!);
      if (first === i) continue;
      this.columns.splice(i, 1);
      const behind = this.columns.length - i;
      // A line that joins another column moves left by one column per row.
      for (let step = i; step > first; step--) {
        const before = Array.from({ length: step }, () => '|').join(' ');
        const moved = step === i;
        const rest = moved
          ? ' /'.repeat(behind)
          : Array.from({ length: this.columns.length - step }, () => '|').join(' ');
        rows.push(`${before}/${rest}`);
      }
      i--;
    }
    return rows.map((row, i) => (i === 0 && !isMerge ? row : row.padEnd(width)));
  }

  /** The graph prefix for the lines after a commit's first line, such as its author and message. */
  get between(): string {
    return '| '.repeat(this.columns.length);
  }
}
