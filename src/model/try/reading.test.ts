import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { exampleStack, inlinePool, planOf, trickyStack } from '../../testing/stack-trials.ts';
import { editStack } from '../stack/index.ts';
import {
  assumptionsOf,
  causeText,
  groupsOf,
  headline,
  reportHtml,
  StackTrial,
  todoOf,
  workersFor,
} from './index.ts';
import { findingLabel } from './words.ts';
import { idOf } from './failures.ts';
import { groupLines } from './groups.ts';
import { unifiedDiff } from './patch.ts';
import type { Failure } from './report.ts';

async function play(text: string, ids: RegExp) {
  const trial = new StackTrial(planOf(text), inlinePool());
  const only = (failure: Failure) => ids.test(idOf(failure));
  const report = await trial.play({}, only);
  return { trial, only, report, first: report.findings[0]! };
}

const CASES: Record<string, () => Promise<void>> = {
  async "doesn't credit a stack for a lucky placement"() {
    const { report } = await play(trickyStack('lucky-placement'), /killed/);
    expect(report.findings.map(({ verdict }) => verdict)).toEqual([
      'data-left-behind',
      'data-left-behind',
    ]);
    expect(causeText(report.findings[1]!.cause)).toContain('only by chance');
    expect(todoOf(report)).toEqual(['Pin photos and videos to one node']);
  },

  async 'says when a lost node was harmless only by chance'() {
    const { report } = await play(trickyStack('local-image'), /lost/);
    expect(report.findings.map(findingLabel)).toEqual([
      'Outage',
      'Unaffected, by luck',
      'Unaffected, by luck',
    ]);
  },

  async "waits for an image's own health check"() {
    const { report, first } = await play(trickyStack('hidden-health-check'), /hung/);
    expect(report.findings).toHaveLength(1);
    expect(first.cause.kind).toBe('hang-noticed');
    expect(assumptionsOf(report).filter((line) => line.includes('HEALTHCHECK'))).toEqual([
      'The image of viz has a HEALTHCHECK of its own, which the runs used.',
    ]);
  },

  async 'gives a cause once, with monitoring last'() {
    const { report } = await play(trickyStack('repetition'), /killed/);
    expect(groupsOf(report).map(groupLines)).toEqual([
      expect.arrayContaining([
        expect.stringMatching(/^shop has only one replica/),
        'Other services with this cause: exporter and logs.',
      ]),
    ]);
    expect(todoOf(report)).toEqual(['Run two replicas of shop']);
  },

  async 'never reassures while a warning is open'() {
    const { report, first } = await play(trickyStack('health-port'), /update:/);
    expect(first.verdict).toBe('unaffected');
    expect(headline(report)).toBe('1 warning about the file needs your attention');
    expect(reportHtml(report)).toMatch(/What to do first[^]*probes port 9000[^]*Unaffected/);
  },

  async 'loses a database file that no volume holds'() {
    const { first } = await play(trickyStack('sqlite-outside-volume'), /killed/);
    expect(first.verdict).toBe('data-left-behind');
  },

  async 'names the restart policy that leaves a task stopped'() {
    const { first } = await play(trickyStack('reboot-why'), /rebooted/);
    expect(causeText(first.cause)).toContain('(on-failure)');
  },

  async 'finds the tasks that a restart of Docker stops for good'() {
    const text = trickyStack('docker-restart');
    const { trial, report, first } = await play(text, /docker-restarted/);
    expect(findingLabel(first)).toBe('A replica never comes back');
    expect(todoOf(report)).toEqual(['Always restart web']);
    const { fix } = await trial.advise({ ...report, findings: [first] }, first);
    expect(fix!.plan.input.files['stack.yml']).toContain('condition: any');
  },

  async "puts a primary that never comes back before its standby's data"() {
    const { report } = await play(trickyStack('primary-and-standby'), /docker-restarted|lost/);
    expect(todoOf(report)[0]).toBe('Always restart db-primary');
  },

  async 'ranks a database that never comes back above one that waits for its node'() {
    const text = trickyStack('primary-and-standby').replace('db-replica:', 'reports:');
    const { report } = await play(text, /docker-restarted|lost/);
    expect(todoOf(report).slice(0, 2)).toEqual([
      'Pin reports to one node',
      'Always restart db-primary',
    ]);
  },

  async "doesn't blame the registry for what a drain does"() {
    const text = 'services: {a: {image: "redis:7", volumes: ["db:/data"]}}\nvolumes: {db: {}}';
    const { report } = await play(text, /drained|registry|docker-restarted/);
    expect(groupLines(groupsOf(report)[0]!).at(-1)).toBe(
      'It also shows after a restart of Docker.',
    );
  },

  async "doesn't credit a single replica for missing the only manager"() {
    const app = '{image: example/a:1, ports: ["80:80"], x-drydock: {start: 1s, sigterm: exit}}';
    const text = `services:\n  a: ${app}\n  b: ${app.replace('80:', '81:')}\nx-drydock: {managers: 1}`;
    const { first } = await play(text, /leader-lost/);
    expect(first.runs[0]!.effects.map(({ cause }) => cause.kind)).toEqual([
      'no-quorum',
      'no-quorum',
    ]);
  },

  async 'combines the fixes of all services, and plays the failures with them'() {
    const { trial, only, report } = await play(trickyStack('repetition'), /killed:(shop|logs)/);
    const advice = [];
    for (const finding of [...report.findings, report.findings[0]!])
      advice.push(await trial.advise(report, finding));
    const { changes, after, worse } = (await trial.patch(report, advice, {}, only))!;
    expect(changes.map(({ service }) => service)).toEqual(['shop', 'logs']);
    expect(headline(after)).toBe('None of 2 failures causes more than some errors');
    expect(worse).toEqual([]);
  },

  async 'patches a warning, and says what that costs'() {
    const { trial, only, report } = await play(trickyStack('start-first-database'), /update:/);
    const { after, worse } = (await trial.patch(report, [], {}, only))!;
    expect(after.plan.warnings).toEqual([]);
    expect(worse).toMatchObject([{ before: 'unaffected', after: { verdict: 'outage' } }]);
  },
};

it.each(sample(Object.entries(CASES), 3))('%s', { tags: ['slow'] }, (_name, check) => check());

it.each(sample(['\n', '\r\n'], 2))(
  'prints a patch that git applies, with the line ending %j',
  (newline) => {
    const text = exampleStack('shop').trimEnd().replaceAll('\n', newline);
    const edited = editStack(text, [
      { path: ['services', 'web', 'deploy', 'replicas'], value: 3 },
      { path: ['services', 'web', 'deploy', 'update_config', 'order'], value: undefined },
      { path: ['volumes', 'more'], value: {} },
    ]);
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'drydock-patch-'));
    const cwd = temporary.path;
    writeFileSync(join(cwd, 'stack.yml'), text);
    const input = unifiedDiff(planOf(text), planOf(edited));
    execFileSync('git', ['apply', '-p0', '--whitespace=nowarn'], { cwd, input });
    expect(readFileSync(join(cwd, 'stack.yml'), 'utf8')).toBe(edited);
  },
);

it('starts as many workers as there are cores and memory for, and at least one', () => {
  const plan = planOf(exampleStack('shop'));
  expect([0.1, 1, 64].map((gibibytes) => workersFor(plan, 8, gibibytes * 2 ** 30))).toEqual([
    1, 3, 8,
  ]);
});
