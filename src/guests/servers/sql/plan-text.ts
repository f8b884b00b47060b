/** A plan as EXPLAIN shows it: as text, or as JSON. */
import type { PlanNode } from './explain.ts';
import type { ResultSet } from './scope.ts';
import type { Work } from './work.ts';

type Options = Readonly<Record<string, string>>;

const isOn = (options: Options, name: string, otherwise: boolean) =>
  options[name] === undefined ? otherwise : /^(on|true|1)$/.test(options[name]);

/** Milliseconds that a part takes, by what it costs: never quite the same. */
function timeOf(cost: number, work: Work): number {
  return 0.004 + cost * 0.0007 * (0.9 + work.random() * 0.2);
}

export function planText(plan: PlanNode, options: Options, work: Work): ResultSet {
  const isRun = isOn(options, 'analyze', false);
  const columns = [{ name: 'QUERY PLAN', type: options['format'] === 'json' ? 'json' : 'text' }];
  if (options['format'] === 'json') {
    const text = JSON.stringify([{ Plan: asJson(plan) }], null, 2);
    return { columns, rows: [[text]] };
  }
  const lines = linesOf(plan, {
    hasCosts: isOn(options, 'costs', true),
    isRun,
    hasTimes: isOn(options, 'timing', true),
    work,
  });
  if (isRun && isOn(options, 'summary', true)) {
    lines.push(`Planning Time: ${(0.04 + work.random() * 0.08).toFixed(3)} ms`);
    lines.push(`Execution Time: ${(timeOf(plan.total, work) + 0.02).toFixed(3)} ms`);
  }
  return { columns, rows: lines.map((line) => [line]) };
}

interface Look {
  readonly hasCosts: boolean;
  readonly isRun: boolean;
  readonly hasTimes: boolean;
  readonly work: Work;
}

function linesOf(plan: PlanNode, look: Look, indent = ''): string[] {
  const { name, startup, total, rows, width, lines, parts, title, counted } = plan;
  const { hasCosts, isRun, hasTimes, work } = look;
  const costs = hasCosts
    ? `  (cost=${startup.toFixed(2)}..${total.toFixed(2)} rows=${rows} width=${width})`
    : '';
  const times = [startup, total].map((cost) => timeOf(cost, work).toFixed(3));
  const time = hasTimes ? `time=${times.join('..')} ` : '';
  const actual = isRun
    ? ` (actual ${time}rows=${counted ?? parts[0]?.counted ?? rows} loops=1)`
    : '';
  const arrow = indent === '' && title === undefined ? '' : '->  ';
  const head = `${indent}${arrow}${name}${costs}${actual}`;
  const below = indent + (arrow === '' ? '  ' : '      ');
  const more = isRun ? measured(plan) : [];
  const before = title === undefined ? [] : [`${indent}${title}`];
  const own = title === undefined ? [head] : [`${indent}  ${arrow}${name}${costs}${actual}`];
  const inner = title === undefined ? below : `${below}  `;
  return [
    ...before,
    ...own,
    ...[...lines, ...more].map((line) => inner + line),
    ...parts.flatMap((part) => linesOf(part, look, inner)),
  ];
}

/** What is said of a part besides, once it was run. */
function measured({ name, removed, rows, width }: PlanNode): string[] {
  if (removed !== undefined && removed > 0) return [`Rows Removed by Filter: ${removed}`];
  const kB = Math.max(25, Math.ceil((rows * (width + 40)) / 1024));
  if (name === 'Sort') return [`Sort Method: quicksort  Memory: ${kB}kB`];
  if (name === 'Hash')
    return [`Buckets: 1024  Batches: 1  Memory Usage: ${Math.max(9, kB - 16)}kB`];
  return name === 'HashAggregate' ? [`Batches: 1  Memory Usage: ${kB < 40 ? 40 : kB}kB`] : [];
}

function asJson({ name, startup, total, rows, width, parts }: PlanNode): object {
  const [, kind = name, , relation, alias] = /^(.*?)( on (\S+)(?: (\S+))?)?$/.exec(name) ?? [];
  return {
    'Node Type': kind,
    'Parallel Aware': false,
    'Async Capable': false,
    ...(relation !== undefined && { 'Relation Name': relation, Alias: alias ?? relation }),
    'Startup Cost': Number(startup.toFixed(2)),
    'Total Cost': Number(total.toFixed(2)),
    'Plan Rows': rows,
    'Plan Width': width,
    ...(parts.length > 0 && { Plans: parts.map(asJson) }),
  };
}
