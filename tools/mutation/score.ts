/** Mutation scores, from Stryker's JSON report. */
export interface Report {
  readonly files: Readonly<Record<string, { readonly mutants: readonly { status: string }[] }>>;
}

export interface Score {
  readonly noticed: number;
  readonly total: number;
}

/** Unlike Stryker's own score, this one counts a mutant that crashed the test runner as missed. */
export function scoreOf(report: Report, files: readonly string[]): Score {
  const statuses = files
    .flatMap((file) => report.files[file]?.mutants ?? [])
    .map(({ status }) => status)
    .filter((status) => status !== 'Ignored');
  const noticed = statuses.filter((status) => status === 'Killed' || status === 'Timeout');
  return { noticed: noticed.length, total: statuses.length };
}
