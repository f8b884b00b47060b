/** The linter, which collects a Dockerfile's warnings except for the rules it skips (buildkit `linter.go`). */
import { BuildFailure, type LineRange } from '../dockerfile/failure.ts';
import { goQuote, parseBoolean } from '../../../../lib/go-compat/index.ts';
import { RULES, pageOf, type RuleName } from './rules.ts';

export interface Warning {
  readonly rule: RuleName;
  readonly why: string;
  /** The URL of the rule's documentation; '' if there is none. */
  readonly url: string;
  readonly text: string;
  readonly lines: LineRange | undefined;
}

interface CheckDirective {
  /** Names of the lint rules to skip, or 'all' to skip every rule. */
  readonly skipped: readonly string[] | 'all';
  /** Whether a warning fails the build. */
  readonly fails: boolean;
}

export class Linter {
  readonly warnings: Warning[] = [];
  private readonly directive: CheckDirective;

  /** Takes options in the format of a `# check=` line or `BUILDKIT_DOCKERFILE_CHECK`. */
  constructor(options: string) {
    this.directive = readCheckDirective(options);
  }

  warn(rule: RuleName, lines: LineRange | undefined, ...names: string[]): void {
    const { skipped } = this.directive;
    if (skipped === 'all' || skipped.includes(rule)) return;
    const { why, tell } = RULES[rule] as { why: string; tell: (...given: string[]) => string };
    this.warnings.push({ rule, why, url: pageOf(rule), text: tell(...names), lines });
  }

  /** Fails the build if there are warnings and they are configured as errors. */
  refuse(): void {
    if (!this.directive.fails || this.warnings.length === 0) return;
    const rules = [...new Set(this.warnings.map(({ rule }) => rule))];
    throw new BuildFailure(`lint violation found for rules: ${rules.join(', ')}`);
  }
}

/** Formats a warning as a build shows it: "JSONArgsRecommended: ... (line 3)". */
export function shortWarning({ rule, text, lines }: Warning): string {
  return `${rule}: ${text}${lines ? ` (line ${lines[0]})` : ''}`;
}

function readCheckDirective(text: string): CheckDirective {
  let skipped: CheckDirective['skipped'] = [];
  let fails = false;
  const parts = text.trim() === '' ? [] : text.trim().split(';');
  for (const part of parts) {
    const mark = part.indexOf('=');
    if (mark < 0) throw refused(`invalid check option ${goQuote(part)}`);
    const name = part.slice(0, mark).trim();
    const value = part.slice(mark + 1).trim();
    if (name === 'skip')
      skipped = value === 'all' ? 'all' : value.split(',').map((rule) => rule.trim());
    else if (name === 'error') {
      const wanted = parseBoolean(value);
      if (typeof wanted !== 'boolean')
        throw refused(`failed to parse check option ${goQuote(part)}: ${wanted.message}`);
      fails = wanted;
    } else if (name !== 'experimental') throw refused(`invalid check option ${goQuote(name)}`);
  }
  return { skipped, fails };
}

const refused = (why: string) => new BuildFailure(`failed to parse check options: ${why}`);

/** The options of a `# check=` directive at the top of the file. */
export function checkDirective(dockerfile: string): string {
  for (const line of dockerfile.replace(/^\ufeff/, '').split('\n')) {
    const [, name = '', value = ''] =
      /^#\s*([a-zA-Z][a-zA-Z0-9]*)\s*=\s*(.+?)\s*$/.exec(line) ?? [];
    if (name.toLowerCase() === 'check') return value;
    if (!['syntax', 'escape'].includes(name.toLowerCase())) return '';
  }
  return '';
}
