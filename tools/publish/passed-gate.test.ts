/** Tests for the rule that lets the Pages workflow skip the gate. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findPassedGate, TESTED_JOB, type Api } from './passed-gate.ts';

const PUSHED = { '.github': 'a', src: 'a', 'site-labs': 'b' };
const COMMITS: Record<string, Record<string, string>> = {
  pushed: PUSHED,
  otherLabs: { ...PUSHED, 'site-labs': 'a', 'site-snapshots': 'a', '.gitmodules': 'a' },
  otherCode: { ...PUSHED, src: 'b' },
  otherWorkflow: { ...PUSHED, '.github': 'b' },
  extraFile: { ...PUSHED, 'site-labs.ts': 'a' },
};

/** The API of the fork `ann/site` of `up/site`. A run is `OWNER EVENT COMMIT CONCLUSION`, as is its URL. */
function apiWith(lines: readonly string[]): Api {
  const runs = lines.map((line, id) => {
    const [owner, event, head_sha, conclusion] = line.split(' ');
    return { id, owner, event, head_sha, conclusion, html_url: line };
  });
  return (path) => {
    const [, owner, , , kind, id = ''] = path.split('/');
    if (kind === 'trees')
      return { tree: Object.entries(COMMITS[id]!).map(([name, sha]) => ({ path: name, sha })) };
    if (kind === 'workflows') return { workflow_runs: runs.filter((run) => run.owner === owner) };
    if (kind === 'runs') {
      const tested = { name: TESTED_JOB, conclusion: runs[Number(id)]!.conclusion };
      return { jobs: [{ name: 'build', conclusion: 'success' }, tested] };
    }
    const parent = { full_name: 'up/site', default_branch: 'main' };
    return { full_name: 'ann/site', default_branch: 'main', parent };
  };
}

test.each([
  ['a change to own files', ['ann push otherLabs success']],
  ['a second run of a commit', ['ann workflow_dispatch pushed success']],
  ['a return to tested code', ['ann push otherCode skipped', 'ann push otherLabs success']],
  ["a fork's first push", ['up push otherCode success', 'up push otherLabs success']],
])('the gate is skipped for %s', (_, runs) => {
  expect(findPassedGate(apiWith(runs), 'ann/site', 'pushed')).toBe(runs.at(-1));
});

test.each([
  ['a first push, which finds only its own run', ['ann push pushed']],
  ['changed code', ['ann push otherCode success', 'up push otherCode success']],
  ['a changed workflow', ['ann push otherWorkflow success']],
  ['a deleted file', ['ann push extraFile success']],
  ['labs after a failed gate', ['ann push otherLabs skipped', 'ann push otherCode success']],
  ['labs after a canceled gate', ['ann push otherLabs cancelled']],
  ['code that only a pull request tested', ['ann pull_request pushed success']],
])('the gate runs for %s', (_, runs) => {
  expect(findPassedGate(apiWith(runs), 'ann/site', 'pushed')).toBeUndefined();
});

test('the workflow has the job that later runs look for', () => {
  expect(readFileSync('.github/workflows/pages.yml', 'utf8')).toContain(`\n  ${TESTED_JOB}:\n`);
});
