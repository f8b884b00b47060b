/**
 * `node tools/real/parity.ts FILE...`: runs the commands of transcripts on real and simulated nodes, and compares
 * them by the conformance suite's rules. The real nodes' Hub has different images, so IDs and sizes differ.
 * Passing `faults` instead of a file prints how long real and simulated swarms take to detect faults and recover.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { compare } from '../conformance/compare/transcripts.mjs';
import { Driver } from '../conformance/driver.ts';
import { Replay, isTranscript } from '../conformance/run-transcript.ts';
import { compareFaults } from './fault-times.ts';
import { compareOutages } from './outages/compare.ts';
import { makeCluster, withGround } from './test-cluster.ts';
import { replayOn } from './real-replay.ts';
import { exitOnHelp } from '../usage.ts';

const USAGE = `Usage:  node tools/real/parity.ts FILE...|faults|outages

Run transcripts on real and simulated nodes and compare the output (requires root).
"faults" compares how long each takes to detect faults and recover.
"outages" compares the verdicts and ranges of "drydock try". Run it on an idle host.`;

exitOnHelp(USAGE);
const files = process.argv.slice(2);
if (files.length === 0) {
  console.error(USAGE);
  process.exit(2);
}

let passed = 0;
let failed = 0;
await withGround(async (ground) => {
  for (const file of files) {
    if (file === 'faults') {
      await compareFaults(ground);
      continue;
    }
    if (file === 'outages') {
      const count = await compareOutages(ground);
      passed += count.passed;
      failed += count.failed;
      continue;
    }
    const transcript = JSON.parse(readFileSync(file, 'utf8')) as unknown;
    if (!isTranscript(transcript)) {
      console.log(`${basename(file)}: skipped, not a transcript`);
      continue;
    }
    const cluster = await makeCluster(ground, 'parity', transcript.nodes);
    const real = await replayOn(cluster, transcript);
    await cluster.end();
    const simulation = new Replay(new Driver(transcript.nodes), console.log);
    const simulated = transcript.steps.map((step) => simulation.perform(step));
    const both = [real, simulated].map((steps) => ({ ...transcript, steps }));
    const count = compare(both[0]!, both[1]!, console.log);
    console.log(`${basename(file)}: ${count.passed} passed, ${count.failed} failed`);
    passed += count.passed;
    failed += count.failed;
  }
});
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
