import { expect, it } from 'vitest';
import { IS_GATE } from '../../testing/sample.ts';
import { exampleStack, inlinePool, planOf } from '../../testing/stack-trials.ts';
import { isWorse, StackTrial } from './index.ts';

/** Each example's first finding, and the changes that remove it. */
const EXAMPLES = [
  ['sound', 'some-errors', undefined, undefined, []],
  ['unpinned-database', 'data-left-behind', 'db', 'volume-left', ['pin']],
  ['one-replica', 'outage', 'auth', 'only-replica', ['replicas']],
  ['no-health-check', 'down-until-someone-acts', 'search', 'broken-unnoticed', ['health-check']],
  ['no-rollback', 'down-until-someone-acts', 'tickets', 'no-rollback', ['rollback']],
  ['all-at-once', 'outage', 'maps', 'stopped-first', ['one-at-a-time']],
  ['no-restart', 'never-comes-back', 'chat', 'not-restarted', ['restart-always']],
  ['one-node', 'down-until-someone-acts', 'wiki', 'no-node', ['unpin']],
  ['stuck-update', 'down-until-someone-acts', 'feed', 'update-stuck', ['stop-first']],
] as const;

/** All failures of an example take up to a minute, so the gate plays only those that show the weaknesses. */
const PLAYED = IS_GATE ? /killed|lost|update$|500/ : /./;

it.each(IS_GATE ? EXAMPLES.filter(([name]) => name === 'one-node') : EXAMPLES)(
  'gives %s the verdict %s, and removes a weakness with its advice',
  async (name, verdict, service, kind, changes) => {
    const trial = new StackTrial(planOf(exampleStack(name)), inlinePool());
    const report = await trial.play({}, (failure) => PLAYED.test(failure.kind));
    const first = report.findings[0]!;
    expect(report.findings).toHaveLength(report.total);
    expect(first.verdict).toBe(verdict);
    if (!kind) return;
    expect(first.cause).toMatchObject({ service, kind });

    const fix = (await trial.advise(report, first)).fix!;
    expect(fix.changes.map((change) => change.kind)).toEqual(changes);
    expect(fix.plan.input.files['stack.yml']).toMatch(/^# Weakness/);
    if (kind === 'volume-left')
      expect(fix.worse[0]).toMatchObject({
        before: 'outage',
        after: { verdict: 'down-until-someone-acts' },
      });

    const weak = report.findings.filter(({ cause }) => cause.kind === kind);
    const again = await new StackTrial(fix.plan, inlinePool()).play({}, (failure) =>
      weak.some((finding) => finding.failure.kind === failure.kind),
    );
    expect(again.findings.filter(({ cause }) => cause.kind === kind)).toEqual([]);
    expect(isWorse(verdict, again.findings[0]!.verdict)).toBe(true);
  },
  300_000,
);
