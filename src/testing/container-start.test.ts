/** The container start time, from each place that sets it to the scenario. */
import { expect, test } from 'vitest';
import { readServeOptions } from '../bin/serve/options.ts';
import { scenarioOf } from '../labs/class/index.ts';
import { readDemo } from '../labs/demos/read-demo.ts';
import { readLab } from '../labs/format/read-lab.ts';
import { clusterFor, DEFAULT_SCENARIO, parseRun, serializeRun } from '../sim/loop/index.ts';

const labWith = (settings: string) => readLab('x', `---\n${settings}\n---\n## Step\nText.\n`);

test.each([
  ['10ms', 10_000],
  ['1.9s', 1_900_000],
  ['60s', 60_000_000],
])('%s is accepted, and survives a saved run', (text, us) => {
  expect(readServeOptions(['--container-start', text]).containerStartUs).toBe(us);
  const scenario = scenarioOf(labWith(`format: 2\ncontainer-start: ${text}`).lab!);
  const run = parseRun(serializeRun({ version: 1, scenario, inputs: [], until: 0 }));
  expect(run?.scenario.containerStartUs).toBe(us);
});

test.each(['9ms', '61s', '2', '-1s', 'slow'])('%s is refused with the limits', (text) => {
  expect(() => readServeOptions([`--container-start=${text}`])).toThrow('from 10ms to 60s');
  const { problems } = labWith(`format: 2\ncontainer-start: ${text}`);
  expect(problems.find(({ isError }) => isError)?.text).toContain('from 10ms to 60s');
});

test('a saved run with an invalid time is refused', () => {
  const scenario = { ...DEFAULT_SCENARIO, containerStartUs: -1 };
  expect(parseRun(serializeRun({ version: 1, scenario, inputs: [], until: 0 }))).toBeUndefined();
});

test('a format 1 lab keeps the default, with a warning', () => {
  const { lab, problems } = labWith('container-start: 2s');
  expect(scenarioOf(lab!)).toStrictEqual(DEFAULT_SCENARIO);
  expect(JSON.stringify(problems)).toContain('format: 2');
});

test('a demo sets it for its cluster', () => {
  const beat = '## A node fails.\n```play\nchaos crash node2\nwait node2 is down\n```\n';
  const { demo } = readDemo('x', `---\nformat: 2\ntype: demo\ncontainer-start: 2s\n---\n${beat}`)!;
  expect(clusterFor(demo!).containerStartUs).toBe(2_000_000);
});
