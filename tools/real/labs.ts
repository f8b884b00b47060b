/**
 * `npm run real:labs [-- LAB...]`: verifies labs on real engines, without a browser. Each step's commands are
 * typed exactly as written, and the step's checks must fail before the commands and pass after them. If the
 * guide says that a step can't be done in real mode, the lab must pass up to that step and fail there.
 */
import { cpus, loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import type { LabPlay } from '../../src/labs/authoring/plays.ts';
import { realLimit, realVariation } from '../../src/labs/built-in/real-limits.ts';
import { verifyLab } from '../../src/labs/writing.ts';
import { Checks } from './checks.ts';
import { LIMITS, TEST_STATE, makeCluster, withGround } from './test-cluster.ts';
import { realMachines } from '../../src/bin/compare/real-machines.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import { openDialer } from '../../src/backend/online/check.ts';
import { Gateway } from '../../src/backend/online/gateway.ts';
import { readOptions } from '../../src/backend/options.ts';
import { pathLabIds, ownPlays } from '../../src/testing/own-labs.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  npm run real:labs -- [OPTIONS] [LAB...]

Verify labs on real engines, all of them by default (requires root)

Options:
  --plays PATTERN   Play the variations and alternative fixes whose names match
                    this regular expression, such as "variation 2$", or "." for
                    all. By default, only the solution of real mode's default
                    variation is played
  --serial          Run one cluster at a time
  --online LEVEL    Play with Docker Hub's images, as the server does with this
                    option. Also takes the server's --hub, --allow and --deny`);

/**
 * Number of labs to run at once. Labs mostly wait, but a busy host runs fewer, because load would delay the
 * health checks of their containers.
 */
const AT_ONCE = loadavg()[0]! > 4 * cpus().length ? 2 : 3;

const checks = new Checks();
const MANY = { type: 'string', multiple: true } as const;
const { values, positionals: named } = parseArgs({
  allowPositionals: true,
  options: {
    plays: { type: 'string' },
    serial: { type: 'boolean' },
    online: MANY,
    hub: MANY,
    allow: MANY,
    deny: MANY,
  },
});
const { plays: _plays, serial: _serial, ...forServer } = values;
const flags = Object.entries(forServer).flatMap(([name, all]) =>
  all.map((each) => `--${name}=${each}`),
);
const options = readOptions(['--state', TEST_STATE, ...flags]);
const dialer = options.online ? await openDialer(options) : undefined;
let gateway: Gateway | undefined;
const waiting = (named.length > 0 ? named : pathLabIds()).flatMap((id) => {
  const first = new RegExp(`^(variation ${realVariation(id)})?$`);
  return ownPlays(id).filter(({ name }) =>
    values.plays ? new RegExp(values.plays).test(name || id) : first.test(name),
  );
});
let started = 0;
await withGround(async (ground) => {
  gateway =
    dialer && new Gateway(options, dialer, (...entry) => console.log(`       ${entry.join(' ')}`));
  const playOn = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const { id } = next.lab;
      await play(ground, next).catch((error: unknown) => checks.check(id, false, String(error)));
    }
  };
  await Promise.all(Array.from({ length: values.serial ? 1 : AT_ONCE }, playOn));
});
checks.end();

async function play(ground: Prepared, { name, lab }: LabPlay): Promise<void> {
  const id = name === '' ? lab.id : `${lab.id}, ${name}`;
  const limit = realLimit(lab.id, lab.variation?.number);
  const limited = lab.steps.find((step) => step.id === limit?.step)?.title;
  // Run a lab for a large swarm on three nodes, as the page does, because real mode can't start a large swarm.
  const nodes = lab.managers ? 3 : lab.nodes;
  const owner = `lab-${++started}`;
  const cluster = await makeCluster(
    ground,
    owner,
    nodes,
    LIMITS,
    gateway?.uplink(owner, () => true),
  );
  try {
    for await (const { title, failures } of verifyLab(lab, realMachines(cluster))) {
      const found = failures.map(({ text, shown }) => `${text}\n${shown}`).join('\n');
      // An official image may make the step possible.
      const mayPass = limit?.where !== undefined || gateway !== undefined;
      if (title === limited && (!mayPass || failures.length > 0)) {
        const what = `${id}: "${title}" cannot be done, as the guide says`;
        checks.check(what, failures.length > 0, 'the step succeeded');
        return console.log(found.replace(/^/gm, '       '));
      }
      checks.check(`${id}: ${title}`, failures.length === 0, found);
    }
  } finally {
    // The lab may have passed only because it fell back to the built-in images.
    if (gateway?.images.problem)
      checks.check(`${id}: Docker Hub answers`, false, gateway.images.problem);
    await cluster.end();
  }
}
