/** The checks that read the code without running it, such as lint and types. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { tool } from '../run-tool.ts';
import { root } from '../install.ts';
import { sum, type Outcome } from './reports.ts';
import { check, script } from './runners.ts';

const STYLED = ['src', 'workers', 'e2e', 'vite.config.ts', 'playwright.config.ts'];
/** The number of checks that run at the same time. Each check uses one core. */
const LANES = 2;

function toLint(changed: readonly string[]): string[] {
  if (changed.some((file) => /^(\.oxlintrc|package-lock)\.json$/.test(file))) return STYLED;
  const isStyled = (file: string) =>
    STYLED.includes(file.split('/')[0]!) &&
    /[.](tsx?|m?js)$/.test(file) &&
    existsSync(join(root, file));
  // Always include vite.config.ts, because the linter fails if it is given no files.
  return ['vite.config.ts', ...changed.filter(isStyled)];
}

const LINT = ['--type-aware', '--quiet'];

/** The compiler remembers its last run, so it is the quicker way to check a few changes. */
function lintAndTypesOf(changed: readonly string[]) {
  // Run tsc single-threaded: with more threads, each thread would recheck the shared code.
  const types = (part: string) =>
    tool('tsc', '--singleThreaded', '-p', `src/tsconfig.${part}.json`);
  return {
    lint: tool('oxlint', ...LINT, ...toLint(changed)),
    'types, node': types('node'),
    'types, browser': types('browser'),
    'types, pure part': types('pure'),
  };
}

/** Runs every static check. With `changed`, the linter reads only those files. */
export async function staticChecks(changed?: readonly string[]): Promise<Outcome> {
  const waiting = Object.entries({
    // The linter works out every file's types anyway, and reports the compiler's errors too.
    ...(changed
      ? lintAndTypesOf(changed)
      : { 'lint and types': tool('oxlint', ...LINT, '--type-check', ...STYLED) }),
    'dead code': tool('knip', '--no-progress'),
    'import rule': script('tools/check-imports.ts'),
    'untranslated text': script('tools/check-messages.ts'),
    format: tool('oxfmt', '--check', ...STYLED),
  });
  const outcomes: Outcome[] = [];
  const lane = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift())
      outcomes.push(await check(...next));
  };
  await Promise.all(Array.from({ length: LANES }, lane));
  return sum(outcomes);
}
