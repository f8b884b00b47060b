/** `node tools/real/overload.ts`: records the scenarios of `conformance/load-scenarios.ts` on a real engine. */
import { writeFileSync } from 'node:fs';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import { realMachines } from '../../src/bin/compare/real-machines.ts';
import { LOAD_SCENARIOS, playLoad, recordingOf } from '../conformance/load-scenarios.ts';
import { exitOnHelp } from '../usage.ts';
import { makeCluster, shell, withGround } from './test-cluster.ts';

exitOnHelp(`Usage:  node tools/real/overload.ts [SCENARIO...]

Record CPU sharing and overload on a real engine, in e2e/recordings/load
(requires root and two free CPUs)

Scenarios: ${LOAD_SCENARIOS.join(', ')}`);

const named = process.argv.slice(2);
const unknown = named.find((name) => !LOAD_SCENARIOS.includes(name));
if (unknown !== undefined) {
  console.error(`"${unknown}" is not a scenario. The scenarios are: ${LOAD_SCENARIOS.join(', ')}`);
  process.exit(2);
}

async function record(ground: Prepared, name: string): Promise<void> {
  const cluster = await makeCluster(ground, name, 1);
  try {
    const info = await shell(cluster, 'node1', "docker info -f '{{.ServerVersion}}'");
    const readings = await playLoad(name, realMachines(cluster, 1));
    const text = JSON.stringify({ engine: info.trim(), readings }, undefined, 2);
    writeFileSync(recordingOf(name), `${text}\n`);
    console.log(name, text);
  } finally {
    await cluster.end();
  }
}

const waiting = named.length > 0 ? named : [...LOAD_SCENARIOS];
await withGround(async (ground) => {
  const recordOn = async () => {
    for (let name = waiting.shift(); name; name = waiting.shift()) await record(ground, name);
  };
  // Two scenarios together need less than two CPUs.
  await Promise.all([recordOn(), recordOn()]);
});
