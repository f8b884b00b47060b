/** A stack's report as one HTML page, without scripts or external files. */
import { language, t } from '../../i18n/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import {
  changedLines,
  quoteMasker,
  warningGroups,
  type ChangedLine,
  type StackPlan,
} from '../stack/index.ts';
import { assumptionsOf, groupLines, groupsOf, toneOf, type Group } from './groups.ts';
import type { Advice, Change, Finding, Patch, Report } from './report.ts';
import { todoOf } from './todo.ts';
import {
  adviceLines,
  changeText,
  changeTitle,
  failureText,
  findingLabel,
  headline,
  patchLines,
  rangeText,
  warningsIn,
} from './words.ts';

// untranslated: CSS
const STYLE = `
:root { color-scheme: light dark; --ok: #0c7566; --some: #8a5a00; --failed: #c22d17; }
@media (prefers-color-scheme: dark) { :root { --ok: #35c9b0; --some: #f0b44c; --failed: #ff6b57; } }
body { max-inline-size: 52rem; margin: 2rem auto; padding-inline: 1rem; }
body { font: 16px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
section { margin-block: 1rem; padding-inline: 1rem; border: 1px solid #8886; border-radius: 10px; }
article { margin-block: 1rem; break-inside: avoid; }
h2, h3, p { margin-block: 0.3rem; }
article :is(h2, h3) { font-size: 1.05rem; }
aside { margin-block: 1rem; padding-inline: 1rem; border-inline-start: 3px solid #8886; }
pre { padding: 0.6rem; background: #8882; white-space: pre-wrap; }
svg { display: block; inline-size: min(100%, 20rem); block-size: 1.2rem; fill: currentColor; }
.warning { border-color: var(--some); }
rect.ok { opacity: 0.45; }
.ok, .added { color: var(--ok); }
.some { color: var(--some); }
.failed, .removed { color: var(--failed); }
`;
const SIGNS = { context: ' ', added: '+', removed: '-' };

const maskerOf = oncePer(quoteMasker);

const escape = (text: string) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);
const each = (tag: string, texts: readonly string[]) =>
  texts
    .filter(Boolean)
    .map((text) => `<${tag}>${escape(text)}</${tag}>`)
    .join('\n');

function outcome(finding: Finding): string {
  const bars = finding.strip.map(
    (bar, i) => `<rect class="${bar}" x="${i}" width=".75" height="1"/>`,
  );
  return `<p class="${toneOf(finding)}"><b>${escape(findingLabel(finding))}</b></p>
<svg aria-hidden="true" viewBox="0 0 ${bars.length} 1" preserveAspectRatio="none">${bars.join('')}</svg>`;
}

function diffLine({ kind, line, text }: ChangedLine): string {
  const number = String(kind === 'added' ? '' : line).padStart(4);
  const shown = kind === 'context' ? text.replace(/([:=]).+/, '$1 …') : text;
  return `<span class="${kind}">${number} ${SIGNS[kind]} ${escape(shown)}</span>`;
}

function changesHtml(plan: StackPlan, edited: StackPlan, changes: readonly Change[]): string {
  const { input } = plan;
  const mask = maskerOf(plan);
  const diff = changedLines(input.files[input.main]!, edited.input.files[input.main]!).map((line) =>
    diffLine({ ...line, text: mask(line.text) }),
  );
  // untranslated: markup
  return `${changes.map((change) => each('h3', [changeTitle(change)]) + each('p', [changeText(change)])).join('\n')}
<pre translate="no">${diff.join('\n')}</pre>`;
}

function adviceHtml({ plan }: Report, advice: Advice): string {
  const { fix } = advice;
  const lines = each('p', adviceLines(advice));
  if (!fix) return `<aside>${lines}</aside>`;
  const lab = `<code>${escape(fix.lab)}</code>`;
  // untranslated: markup
  return `<aside>
${changesHtml(plan, fix.plan, fix.changes)}
${each('h3', [t`With the change`])}
${outcome(fix.after)}${each('p', [rangeText(fix.after)])}${lines}
<p>${t`The Drydock lab ${lab} teaches this.`}</p>
</aside>`;
}

function warningsHtml(report: Report): string {
  const articles = warningGroups(warningsIn(report)).map(({ facts, effect, remedy }) => {
    const lines = facts
      .map(({ line, text }) => t`Line ${line}: ${text}`)
      .map(maskerOf(report.plan));
    // untranslated: markup
    return `<section class="warning"><article>${each('h2', [t`Warning: ${remedy}`])}${each('p', [...lines, effect])}</article></section>`;
  });
  return articles.join('\n');
}

function groupHtml(report: Report, group: Group, advice: readonly Advice[]): string {
  const [first] = group;
  const failures = [...new Set(group.map(({ failure }) => failureText(failure)))];
  // untranslated: markup
  const all = `<details>${each('summary', [t`Failures with the same cause`])}<ul>${each('li', failures)}</ul></details>`;
  // untranslated: markup
  return `<section><article>${each('h2', failures.slice(0, 1))}
${outcome(first)}${each('p', groupLines(group))}${failures.length > 1 ? all : ''}
${advice.map((given) => adviceHtml(report, given)).join('\n')}</article></section>`;
}

/** Unchanged lines of the file are shown without their values, which may be passwords. */
export function reportHtml(report: Report, advice: readonly Advice[] = [], patch?: Patch): string {
  const { plan, error = '' } = report;
  const file = plan.input.main;
  const title = t`What would break ${file}?`;
  const todo = todoOf(report);
  const groups = groupsOf(report).map((group) => {
    const own = advice.filter((given) => group.some(({ id }) => id === given.finding));
    // The patch has every change, so each cause then shows only the first service's.
    return groupHtml(report, group, patch ? own.slice(0, 1) : own);
  });
  const patchHtml =
    patch &&
    each('h2', [t`All changes as one patch`]) +
      changesHtml(plan, patch.after.plan, patch.changes) +
      each('p', patchLines(patch));
  // untranslated: markup
  return `<!doctype html>
<html lang="${language()}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${each('title', [title])}
<style>${STYLE}</style>
<main>
${each('p', [title])}${each('h1', [headline(report)])}${each('pre', [maskerOf(plan)(error)])}
${todo.length > 0 ? `${each('h2', [t`What to do first`])}<ol>${each('li', todo)}</ol>` : ''}
${warningsHtml(report)}
${each('p', [t`Drydock played each failure on a simulated swarm. The bars show the worst run over time.`])}
<p><a href="#assumptions">${escape(t`Check the assumptions that these results rest on.`)}</a></p>
${groups.join('\n')}
<h2 id="assumptions">${escape(t`Assumptions`)}</h2>
<ul>${each('li', assumptionsOf(report))}</ul>
${patchHtml ?? ''}
</main>
</html>
`;
}
