import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Command, Group } from './command.ts';
import { root } from './commands/index.ts';
import { runDocker, type FakeAnswer } from './fake-kernel.ts';

/** Splits a command line into words. Quoted text stays one word. */
function words(line: string): string[] {
  return [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map((m) => (m[1] ?? m[2] ?? m[3])!);
}

interface ClientCase {
  line: string;
  now: number;
  stdout?: string;
  stderr?: string;
  exit: number;
  answers?: Record<string, number>;
}
interface Stored {
  status: number;
  text?: string;
  json?: unknown;
}
const load = (name: string): unknown =>
  JSON.parse(readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8'));

describe("our client matches the real client's output for the same responses", () => {
  const data = load('client.json') as { answers: Stored[]; cases: ClientCase[] };
  test.each(data.cases.map((item) => [item.line, item] as const))('docker %s', (_line, item) => {
    const result = runDocker(words(item.line), {
      nowUs: item.now * 1e6,
      answer: ({ method, path }): FakeAnswer => {
        const at = item.answers?.[`${method} ${path}`];
        if (at === undefined) throw new Error(`the real client did not ask ${method} ${path}`);
        const stored = data.answers[at]!;
        return stored.text === undefined
          ? { status: stored.status, json: stored.json }
          : { status: stored.status, body: stored.text };
      },
    });
    expect(result.stderr).toBe(item.stderr ?? '');
    expect(result.stdout).toBe(item.stdout ?? '');
    expect(result.exit).toBe(item.exit);
  });
});

/**
 * Output of docker 20.10.24 (Debian), one file per object type: a line `$ docker ... --help`, then its
 * output.
 */
const HELP = new URL('./testdata/help/', import.meta.url);

test.each(readdirSync(HELP).filter((file) => !file.startsWith('.')))(
  '--help matches 20.10: %s',
  (file) => {
    const golden = readFileSync(new URL(file, HELP), 'utf8');
    let printed = '';
    for (const [line, path = ''] of golden.matchAll(/^\$ docker (.*--help)\n/gm)) {
      const environment = { env: { HOME: '/nonexistent' }, answer: () => ({ status: 500 }) };
      printed += line + runDocker(path.split(' '), environment).stdout;
    }
    expect(printed).toBe(golden);
  },
);

/** The recordings of Docker 28, including its `--help` output on a host that is not in a swarm. */
const RECORDED = new URL('../../../e2e/recordings/transcript-28/', import.meta.url);
const helpOf28 = () => {
  const text = readFileSync(new URL('sys-13-help-all.json', RECORDED), 'utf8');
  const { steps } = JSON.parse(text) as { steps: { cmd?: string; stdout: string }[] };
  return steps.filter(({ cmd }) => cmd !== undefined);
};

test('--help matches 28', () => {
  const answer = () => ({ status: 200, headers: { Swarm: 'inactive' } });
  const told = helpOf28();
  const printed = told.map(({ cmd }) => ({
    cmd,
    stdout: runDocker(cmd!.split(' ').slice(1), { release: '28', answer }).stdout,
  }));
  expect(printed).toEqual(told.map(({ cmd, stdout }) => ({ cmd, stdout })));
});

test('deprecated flags are accepted with a notice', () => {
  const ask = (line: string, release: '20.10' | '28') => {
    const answer = ({ method }: { method: string }): FakeAnswer =>
      method === 'GET' ? { status: 200, json: [] } : { status: 204 };
    const { stdout, stderr } = runDocker(line.split(' '), { release, answer });
    return stdout + stderr;
  };
  const notice = 'Flag --orchestrator has been deprecated, option will be ignored\n';
  const ls = 'stack --orchestrator=a ls --orchestrator b';
  expect(ask(`${ls} -q`, '28')).toMatch(/^unknown shorthand flag/);
  expect(ask(`${ls} --format x`, '28')).toBe(notice + notice);
  expect(ask(`${ls} --format x`, '20.10')).toBe(
    'specified orchestrator "b" is invalid, please use either kubernetes, swarm or all\n',
  );
  expect(ask('stop --time 1 c1', '28')).toBe(
    'Flag --time has been deprecated, use --timeout instead\nc1\n',
  );
  expect(ask('stop --time 1 -t 1 c1', '28')).toContain('cannot specify both --timeout and --time');
  expect(ask('stop --time 1 c1', '20.10')).toBe('c1\n');
});

describe('service progress', () => {
  const states = ['new', 'assigned', 'preparing', 'starting', 'running'];
  /** Creates a fake engine whose service has two tasks. Both advance by one state each time the client polls. */
  function cluster() {
    let polls = -1;
    return ({ method, path }: { method: string; path: string }): FakeAnswer => {
      if (method === 'POST') return { status: 201, json: { ID: 'abc' } };
      if (path.includes('/distribution')) return { status: 404, json: { message: 'no' } };
      if (path.includes('/services/'))
        return {
          status: 200,
          json: { ID: 'abc', Spec: { Mode: { Replicated: { Replicas: 2 } } } },
        };
      if (path.includes('/nodes'))
        return { status: 200, json: [{ ID: 'n', Status: { State: 'ready' } }] };
      polls++;
      const state = states[Math.min(polls, states.length - 1)];
      const task = (Slot: number) => ({
        ID: `t${Slot}`,
        Slot,
        NodeID: 'n',
        DesiredState: 'running',
        Status: { State: state },
      });
      return { status: 200, json: [task(1), task(2)] };
    };
  }
  const command = ['service', 'create', '--name', 'two', '--replicas', '2', 'nosuch:1'];

  test('without a terminal: a line for each message, no bars', () => {
    const result = runDocker(command, { answer: cluster() });
    const lines = result.stdout.split('\n').filter((text, i, all) => text !== all[i - 1]);
    expect(lines).toEqual([
      'abc',
      'overall progress: 0 out of 2 tasks',
      '1/2:  ',
      '2/2:  ',
      'overall progress: 0 out of 2 tasks',
      'overall progress: 2 out of 2 tasks',
      'verify: Waiting 5 seconds to verify that tasks are stable...',
      'verify: Waiting 4 seconds to verify that tasks are stable...',
      'verify: Waiting 3 seconds to verify that tasks are stable...',
      'verify: Waiting 2 seconds to verify that tasks are stable...',
      'verify: Waiting 1 seconds to verify that tasks are stable...',
      'verify: Service converged',
      '',
    ]);
    expect(result.stderr).toBe(
      'image nosuch:1 could not be accessed on a registry to record\n' +
        'its digest. Each node will access nosuch:1 independently,\n' +
        'possibly leading to different nodes running different\nversions of the image.\n\n',
    );
  });

  test('on a terminal: lines are rewritten in place, as recorded', () => {
    const result = runDocker(command, {
      answer: cluster(),
      terminal: { cols: 120, rows: 40 },
    });
    expect(
      result.stdout.startsWith(
        'abc\n\n\x1b[1A\x1b[2K\roverall progress: 0 out of 2 tasks \r\x1b[1B' +
          '\n\x1b[1A\x1b[2K\r1/2:   \r\x1b[1B\n\x1b[1A\x1b[2K\r2/2:   \r\x1b[1B',
      ),
    ).toBe(true);
    expect(result.stdout).toContain(
      '\x1b[2A\x1b[2K\r1/2: assigned  [======================>                            ] \r\x1b[2B',
    );
  });
});

test('completion offers commands, flags and names', () => {
  const answer = (...line: string[]) =>
    runDocker(['__complete', ...line], {
      answer: ({ path }) => ({
        status: 200,
        json: path.includes('/services')
          ? [{ Spec: { Name: 'web' } }, { Spec: { Name: 'db' } }]
          : [],
      }),
    }).stdout;
  expect(answer('serv')).toBe('service\tManage services\n:4\n');
  /**
   * Returns the completion candidates, without their descriptions or the final `:N` directive for the shell.
   */
  const complete = (...line: string[]) =>
    answer(...line)
      .replace(/\t.*/g, '')
      .replace(/:\d+\n$/, '');
  expect(complete('serv')).toBe('service\n');
  expect(complete('service', 'r')).toBe('rm\nrollback\n');
  expect(complete('service', 'rm', '')).toBe('web\ndb\n');
  expect(complete('service', 'rm', 'web', '')).toBe('web\ndb\n');
  expect(complete('node', 'update', '--av')).toBe('--availability\n');
  expect(complete('node', 'update', '--availability', 'd')).toBe('drain\n');
});

test('commands require as many arguments as their usage lines show', () => {
  const mismatches = (item: Command | Group): string[] => {
    if (item.kind === 'group')
      return item.commands.flatMap(mismatches).map((rest) => `${item.name} ${rest}`);
    const required = item.usage
      .split('\n')[0]!
      .replace(/\[(\[[^\]]*\]|[^\]])*\]| \| /g, '')
      .match(/\S+/g);
    return (required?.length ?? 0) === item.args.min ? [] : [item.name];
  };
  const exceptions = [
    'buildx dap build',
    'buildx history import',
    'buildx policy eval',
    'buildx policy test',
    'buildx use',
    'compose scale',
    'context use',
    'trust signer add',
    'volume update',
    'checkpoint',
  ];
  expect(root.commands.flatMap(mismatches)).toEqual(exceptions);
});
