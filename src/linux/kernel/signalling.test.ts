import { describe, expect, it } from 'vitest';
import { Bench } from './harness.ts';
import * as sys from './sys.ts';
import {
  SysError,
  type ProcessStart,
  type Program,
  type SpawnOptions,
  type Sys,
} from './syscalls.ts';

const child = (name: string, more: Partial<SpawnOptions> = {}): SpawnOptions => ({
  path: `/bin/${name}`,
  argv: [name],
  env: {},
  fds: [
    [0, 0],
    [1, 1],
  ],
  ...more,
});

function* nap(): Sys<number> {
  yield* sys.sleep(50_000);
  return 0;
}

function* say(start: ProcessStart): Sys<number> {
  yield* sys.write(1, `${start.argv[0]} ${yield* sys.getpgid()}\n`);
  return 0;
}

/** A test program that sends itself a signal, then reports that it is still alive. */
function* raiser(start: ProcessStart): Sys<number> {
  yield* sys.kill(yield* sys.getpid(), (start.argv[1] ?? 'HUP') as 'HUP');
  yield* sys.write(1, 'still here\n');
  return 0;
}

/** Like nohup: starts a child with a signal ignored, which must stay ignored in the grandchild. */
function* nohup(): Sys<number> {
  yield* sys.sigaction('INT', 'ignore');
  yield* sys.spawn(child('middle', { ignore: ['HUP'] }));
  yield* sys.waitpid(-1);
  return 0;
}

function* middle(): Sys<number> {
  yield* sys.waitpid(yield* sys.spawn(child('raiser', { argv: ['raiser', 'HUP'] })));
  const status = yield* sys.waitpid(yield* sys.spawn(child('raiser', { argv: ['raiser', 'INT'] })));
  yield* sys.write(1, `${status.termSignal}\n`);
  return 0;
}

/**
 * Test program that joins a process group after its leader has exited, as the second process of a pipeline may.
 * It tries again after the whole group has been reaped, and prints the error.
 */
function* late(): Sys<number> {
  const first = yield* sys.spawn(child('say', { pgid: 0 }));
  yield* sys.sleep(20_000);
  yield* sys.spawn(child('say', { pgid: first }));
  yield* sys.waitpid(-1);
  yield* sys.waitpid(-1);
  try {
    yield* sys.spawn(child('say', { pgid: first }));
  } catch (error) {
    if (error instanceof SysError) yield* sys.write(1, `${error.errno}\n`);
  }
  return 0;
}

function* automatic(): Sys<number> {
  yield* sys.sigaction('CHLD', 'ignore');
  yield* sys.spawn(child('nap'));
  try {
    yield* sys.waitpid(-1);
  } catch (error) {
    if (error instanceof SysError) yield* sys.write(1, `${error.errno}\n`);
  }
  return 0;
}

/** Exits and leaves a stopped job behind, which SIGHUP and SIGCONT then terminate. */
function* leaver(): Sys<number> {
  const pid = yield* sys.spawn(child('nap', { pgid: 0 }));
  yield* sys.kill(pid, 'STOP');
  const status = yield* sys.waitpid(pid, true);
  yield* sys.write(1, `${status.stopSignal}\n`);
  return 0;
}

function* session(): Sys<number> {
  yield* sys.spawn(child('leaver'));
  yield* sys.waitpid(-1);
  yield* sys.sleep(10_000);
  return 0;
}

function* group(): Sys<number> {
  const pids: number[] = [];
  for (let i = 0; i < 3; i++)
    pids.push(yield* sys.spawn(child('nap', { pgid: i === 0 ? 0 : pids[0]! })));
  yield* sys.kill(-pids[0]!, 'TERM');
  for (const pid of pids) yield* sys.write(1, `${(yield* sys.waitpid(pid)).termSignal} `);
  for (const target of [pids[0]!, -pids[0]!, 99_999]) {
    try {
      yield* sys.kill(target, 0);
    } catch (error) {
      if (error instanceof SysError) yield* sys.write(1, `${error.errno} `);
    }
  }
  return 0;
}

/** Test program that starts a child in new PID and UTS namespaces, then joins them from outside. */
function* nested(): Sys<number> {
  if ((yield* sys.getpid()) === 1) {
    yield* sys.write(1, `inside ${yield* sys.getppid()}\n`);
    yield* sys.sleep(30_000);
    return 0;
  }
  const pid = yield* sys.spawn(child('nested', { unshare: ['pid', 'uts'] }));
  yield* sys.setns(pid, ['pid', 'uts']);
  const joined = yield* sys.spawn(child('teller'));
  yield* sys.waitpid(joined);
  yield* sys.waitpid(pid);
  return 0;
}

function* teller(): Sys<number> {
  yield* sys.write(1, `joined ${yield* sys.getpid()} ${yield* sys.getppid()}\n`);
  return 0;
}

const PROGRAMS: Readonly<Record<string, Program>> = {
  nap,
  say,
  raiser,
  nohup,
  middle,
  late,
  automatic,
  leaver,
  session,
  group,
  nested,
  teller,
};

describe('signals', () => {
  it('ignored at startup stay ignored in children, but dispositions a process sets are not inherited', () => {
    expect(new Bench(PROGRAMS).output('nohup')).toBe('still here\nINT\n');
  });

  it('reach whole process groups', () => {
    expect(new Bench(PROGRAMS).output('group')).toBe('TERM TERM TERM ESRCH ESRCH ESRCH ');
  });

  it('from children can be ignored, which reaps the children', () => {
    expect(new Bench(PROGRAMS).output('automatic')).toBe('ECHILD\n');
  });

  it('terminate stopped jobs in orphaned groups', () => {
    const bench = new Bench(PROGRAMS);
    expect(bench.output('session')).toBe('STOP\n');
    expect(bench.kernel.processCount).toBe(1);
  });
});

describe('process groups', () => {
  it('exist as long as they have a zombie member', () => {
    const bench = new Bench(PROGRAMS);
    const pid = bench.start('late');
    bench.run();
    const first = pid + 1;
    expect(bench.recorder.text).toBe(`say ${first}\nsay ${first}\nEPERM\n`);
  });
});

describe('pid namespaces', () => {
  it('nest, and can be joined', () => {
    expect(new Bench(PROGRAMS).output('nested')).toBe('inside 0\njoined 2 0\n');
  });
});
