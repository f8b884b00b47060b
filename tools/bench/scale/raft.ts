/**
 * Raft commits per CPU second, compared with etcd's Raft. Both run all members on one thread, pass messages in
 * memory, and keep their logs in memory.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RaftGroup, entriesPerCpuSecond } from '../raft-loop.ts';
import { effort, spread, type Measurement, type Row } from '../row.ts';

const ROUNDS = effort(5);
/** The folder where Debian installs the sources of Go packages. */
const GOPATH = '/usr/share/gocode';
const MISSING = 'not installed: apt-get install golang-go golang-etcd-server-dev (Debian 12)';
/** By default, Go would collect this small heap very often, and spend CPU time on extra threads. */
const GO_TUNING = { GOGC: '400', GOMAXPROCS: '1' };

/** Compiles the driver and returns its path, or undefined if Go or etcd's sources are missing. */
function buildDriver(folder: string): string | undefined {
  if (!existsSync(join(GOPATH, 'src/go.etcd.io/etcd/raft')) || spawnSync('go', ['version']).error)
    return undefined;
  const driver = join(folder, 'etcd-raft');
  execFileSync('go', ['build', '-o', driver, join(import.meta.dirname, 'peers/etcd-raft.go')], {
    env: { ...process.env, GOPATH, GO111MODULE: 'off', CGO_ENABLED: '0' },
  });
  return driver;
}

function compare(driver: string | undefined, members: number, batch: number): Row[] {
  const total = effort(batch === 1 ? 50_000 : 1_280_000, 640);
  const runOurs = () => entriesPerCpuSecond(new RaftGroup(members), batch, total);
  const args = [members, batch, total].map(String);
  const ours: number[] = [];
  const ratios: number[] = [];
  // The first runs warm up the JavaScript compiler.
  runOurs();
  runOurs();
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(runOurs());
    if (driver !== undefined)
      ratios.push(
        ours[round]! / Number(execFileSync(driver, args, { env: GO_TUNING, encoding: 'utf8' })),
      );
  }
  const what = `Raft, ${members} members, batches of ${batch}`;
  return [
    { what: `${what}: commits per CPU second`, value: spread(ours), aim: '' },
    {
      what: `${what}: relative to etcd`,
      value: driver === undefined ? MISSING : spread(ratios, '×'),
      aim: 'over 1×',
    },
  ];
}

export const measureRaftCommits: Measurement = () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-etcd-'));
  const driver = buildDriver(folder.path);
  return [3, 5].flatMap((members) => [1, 64].flatMap((batch) => compare(driver, members, batch)));
};
