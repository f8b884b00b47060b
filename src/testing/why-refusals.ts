/** The examples of `model/why/refusals`: each is provoked, explained as simulated and as real, and cured. */
import { expect, test } from 'vitest';
import type { RefusalRule } from '../api/index.ts';
import { InlineCluster } from '../host/inline/index.ts';
import { explain, linkText, tryFixes, warningOf, type Source } from '../model/why/index.ts';
import { Inquiry } from '../model/why/inquiry.ts';
import { refusalIn } from '../model/why/refusals/recognize.ts';
import type { Fact } from '../model/why/words.ts';
import { sample } from './sample.ts';
import { sourceOf } from './why-cases.ts';

export const INIT = 'docker swarm init --advertise-addr eth0';
export const token = (role = 'worker') => `$(ssh node1 docker swarm join-token -q ${role})`;
export const join = (flags = '', at = '192.168.0.11:2377', role = 'worker') =>
  `docker swarm join --token ${token(role)} ${flags} ${at}`;
export const create = (flags: string, name = 'new') =>
  `docker service create -d --name ${name} ${flags} alpine sleep 9999`;
export const stack = (service: string, rest = '') =>
  `printf 'version: "3.8"\\nservices:\\n  a: { image: alpine, command: sleep 9999, ${service} }\\n${rest}' > s.yml; docker stack deploy -c s.yml s`;
export const post = (path: string, body: string) =>
  `curl -s --unix-socket /var/run/docker.sock -H Content-Type:application/json "localhost${path}" -d '${body}' >&2`;
export const RESTART = 'systemctl restart docker; sleep 5';
export const SPEC = '"TaskTemplate":{"ContainerSpec":{"Image":"alpine"}}';

export function run(cluster: InlineCluster, lines: readonly string[]): string {
  let stderr = '';
  for (const line of lines) {
    const [, node = 'node1', command] = /^(?:(node\d+): )?(.*)$/s.exec(line)!;
    stderr = cluster.exec(node, command!).stderr;
  }
  return stderr;
}

function shared(...lines: string[]): () => InlineCluster {
  let base: InlineCluster | undefined;
  return () => {
    if (!base) run((base = new InlineCluster({ nodes: 3 })), lines);
    return base.clone();
  };
}

/** A manager, a worker, and a host outside the swarm. */
export const small = shared(
  INIT,
  `node2: ${join()}`,
  'docker network create -d overlay net; echo a | docker secret create pw -; echo a | docker config create site -',
  `${create('--network net --secret pw --config site -p 80:80', 'web')}; sleep 8`,
);
export const three = shared(
  INIT,
  ...[2, 3].map((n) => `node${n}: ${join('', undefined, 'manager')}`),
  'sleep 5',
);

interface Extra {
  /** Text in the fix, which must work. Without this, there must be no fix. */
  readonly fix?: string;
  /** Text in the fix's warning. Without this, it must erase nothing. */
  readonly warns?: string;
  /** The cause can't be told from what a real node reports. */
  readonly needsSimulator?: true;
  /** The message is that of another rule. */
  readonly readsAs?: RefusalRule;
}
/** The refusal, the cluster, the lines to type, the last fact, and the rules in the chain. */
type Case = [RefusalRule, typeof small, string | string[], Fact['kind'], string[], Extra?];

/** Plays the cases, which must cover the refusals that a file of rules explains. */
export function refusalCases(explanations: object, cases: readonly Case[]): void {
  test('every refusal has a case', () => {
    expect(new Set(cases.map(([rule]) => rule))).toEqual(new Set(Object.keys(explanations)));
  });
  test.each(sample(cases, 2))('%s: %#', { timeout: 60_000 }, (...row) => check(row));
}

/** Only the Engine API, and the client's error message. */
function asReal(source: Source, error: string): Source {
  const { model, commands } = source;
  return {
    model,
    commands: commands!.map((each) => ({
      ...each,
      apiErrors: [],
      writes: [],
      docker: each.docker.map((call) => ({ ...call, error: call.status ? error : '' })),
    })),
    look: (node, request) =>
      /^\/xray\/(?!sandboxes|files)/.test(request.path)
        ? Promise.reject(new Error('real'))
        : source.look(node, request),
  };
}

async function check(row: Case) {
  const [rule, base, lines, kind, rules, extra = {}] = row;
  const cluster = base();
  if (rule === 'several-addresses') cluster.addInterface('node3', 'eth1', '172.30.0.5/16');
  const stderr = run(cluster, [lines].flat());
  const source = sourceOf(cluster);
  const { id, node, apiErrors, docker } = source.commands!.at(-1)!;
  const byClient = await new Inquiry(source, []).evidenceOf(node, 'client-refused');
  const reported = [...apiErrors, ...byClient.map(({ fact }) => fact)].map(
    ({ refusal }) => refusal?.rule,
  );
  expect(reported, stderr).toContain(rule);
  expect(refusalIn(stderr)?.rule, stderr).toBe(extra.readsAs ?? rule);

  const subject = { type: 'command', name: String(id) } as const;
  const chain = await explain(source, subject);
  const text = `${stderr}\n${chain.links.map(linkText).join('\n')}`;
  if (process.env['WHY_SHOW']) process.stdout.write(`## ${rule}\n${text}\n`);
  // These two only repeat the error.
  const verdict = kind === 'bad-value' || kind === 'not-listed' ? 'unknown' : 'cause';
  expect([chain.links.at(-1)?.fact.kind, chain.verdict], text).toEqual([kind, verdict]);
  expect(
    chain.links.map((link) => link.rule),
    text,
  ).toEqual(expect.arrayContaining(rules));
  expect(text).not.toMatch(/undefined|NaN|``/);
  if (!extra.needsSimulator && docker.length > 0) {
    const real = await explain(asReal(source, stderr), subject);
    expect([real.links.at(-1)?.fact.kind, real.verdict], text).toEqual([kind, verdict]);
  }

  const fix = await tryFixes(cluster, chain.fixes);
  const steps = fix && [
    ...fix.edits.flatMap(({ after }) => after),
    ...fix.commands.map(({ command }) => command),
  ];
  if (extra.fix === undefined) return expect(steps).toBeUndefined();
  expect(steps?.join('\n') ?? '', JSON.stringify(chain.fixes)).toContain(extra.fix);
  if (extra.warns) expect(warningOf(fix!)).toContain(extra.warns);
  else expect(warningOf(fix!)).toBe('');
}
