/** Simulated npm installs real packages in the locations where npm would put them. */
import { beforeAll, expect, test } from 'vitest';
import type { PacksJob } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { parseRun, serializeRun } from '../../sim/loop/index.ts';
import { computeHere } from '../node/beside.ts';
import { InlineCluster } from './inline-cluster.ts';

let isOnline = true;
const cluster = new InlineCluster({
  seed: 1,
  nodes: 1,
  hub: 'real',
  compute: (job) =>
    isOnline || !('packs' in (job as object))
      ? computeHere(job)
      : { isKept: true, missing: (job as PacksJob).packs[0]!, why: 'it did not come' },
});

test('a replay reproduces a failed download even where it would now succeed', () => {
  const scenario = { seed: 1, nodes: 1, hub: 'real' } as const;
  const missing = { isKept: true, missing: 'lodash', why: 'it did not come' };
  const alone = new InlineCluster({
    ...scenario,
    compute: (job) => ('packs' in (job as object) ? missing : computeHere(job)),
  });
  const command = 'docker run --rm -w /app node:20-alpine npm install lodash';
  expect(alone.exec('node1', command).stderr).toContain('it did not come');
  const saved = parseRun(serializeRun(alone.save()))!;
  expect(InlineCluster.replay(saved, scenario).traceHash()).toBe(alone.traceHash());
});

const run = (command: string) => {
  const inside = `docker exec app sh -c '${command.replaceAll("'", `'"'"'`)}'`;
  return cluster.exec('node1', inside, { timeoutUs: 300 * SECOND_US });
};

beforeAll(() => {
  cluster.exec('node1', 'docker run -d --name app -w /app node:20-alpine sleep 1000000');
  run('npm init -y && npm install debug@4 morgan');
});

test('hoists one version and nests another under its dependent', { tags: ['slow'] }, () => {
  const find = 'find . -path "*node_modules/ms/package.json" | sort | xargs grep version';
  expect(run(find).stdout).toMatch(
    /^\.\/node_modules\/morgan\/node_modules\/ms\/\S+ .*"2\.0\.0"[^]*^\.\/node_modules\/ms\/\S+ .*"2\.1\.3"/m,
  );
  expect(run('ls node_modules/morgan').stdout).toContain('LICENSE');
});

test('reinstalls the versions in the lock file', () => {
  const before = run('cat package-lock.json; find node_modules | sort | md5sum').stdout;
  expect(run('rm -r node_modules; npm ci').exitCode).toBe(0);
  expect(run('cat package-lock.json; find node_modules | sort | md5sum').stdout).toBe(before);
  run('npm pkg; sed -i "s/\\^4.4/^3.4/" package.json');
  expect(run('npm ci').stderr).toMatch(
    /Invalid: lock file's debug@4\S+ does not satisfy debug@\^3/,
  );
  run('sed -i "s/\\^3.4/^4.4/" package.json');
});

test('installs from files and directories, and runs install scripts', () => {
  const about = JSON.stringify({ name: 'own', version: '2.0.0', bin: 'run.js' });
  run(`mkdir -p /own/package && cd /own/package && echo '${about}' > package.json`);
  run(
    'cd /own/package && printf "#!/usr/bin/env node\\nconsole.log(7)" > run.js && chmod +x run.js',
  );
  run('cd /own && tar -czf own.tgz package');
  const project = { scripts: { postinstall: 'own' }, dependencies: { own: 'file:../own/own.tgz' } };
  run(`mkdir /other; echo '${JSON.stringify(project)}' > /other/package.json`);
  expect(run('cd /other && npm install').stdout).toMatch(/added 1 package[^]*> own\n\n7\n$/);
  expect(run('cd /other && npm install /own/package && npm ls').stdout).toContain(
    'own@2.0.0 -> ./../own/package',
  );
});

test('runs several programs at once with concurrently', { tags: ['slow'] }, () => {
  run('npm install concurrently');
  expect(run('npx concurrently -n a,b "echo one" "echo two"').stdout).toMatch(/^\[a\] one$/m);
});

test(
  'a failed package download fails the command and succeeds on retry',
  { tags: ['slow'] },
  () => {
    isOnline = false;
    const { exitCode, stderr } = run('npm install lodash');
    expect([exitCode, stderr]).toEqual([1, expect.stringMatching(/network request to .*lodash/)]);
    isOnline = true;
    expect(run('npm install lodash && node -p "require(\'lodash\').last([1, 2])"').stdout).toMatch(
      /^2$/m,
    );
  },
);
