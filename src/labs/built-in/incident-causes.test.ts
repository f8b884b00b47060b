/** Tests that every variation of every incident is explained by its true cause. */
import { expect, test } from 'vitest';
import { versionNamed } from '../../api/versions';
import { verifyAll } from '../../bin/labs/inline-machines';
import { InlineCluster } from '../../host/inline';
import { explain, linkText } from '../../model/why';
import { ownPlays } from '../../testing/own-labs';
import { sourceOf } from '../../testing/why-cases';
import { allLabs } from './every-lab';
import { isIncident } from '../lab/lab';
import { scriptCommand } from '../checks/script';

/** For words from each debrief's cause: what the end of the explanation must say. */
const CAUSES: readonly (readonly [debrief: string, said: RegExp])[] = [
  ['kept the old inode', /keeps the old inode/],
  ['moved the mounted directory', /keeps the old directory/],
  ['pointed the symlink', /symlink that now points elsewhere/],
  ['With `--read-only`', /read-only/],
  ['With `--user 1000`', /1000/],
  ['Only root could read', /640/],
  ['IPv6 loopback address', /only on IPv4/],
  ['health check called `curl`', /curl/],
  ['own data format', /1[46].*17|17.*1[46]/],
  ['belonged to user 999', /999/],
  ['left its network behind', /no free subnet/],
  ['forgotten load test networks', /no free subnet.*loadtest-13/],
  ['rotated a secret', /secret `license-v1`, which was removed/],
  ['rotated a config', /config `license-v1`, which was removed/],
  ['private image anonymously', /has no credentials/],
  ['password changed', /refused the credentials/],
  ['left nine for', /\/28 .* no free address.*: 2\./],
  ['six unused services', /\/28 .* no free address.*: 8\./],
  ['A local bridge network', /overlaps that of `wiki_default`/],
  ['only from the existing worker', /`node1` blocked 2377\/tcp.*REJECT/],
  ['three days behind, so', /clocks/],
  ['`live-restore` was on', /live-restore/],
  ['private key blanked', /swarm-node.key` is damaged/],
  ['allowed 4789/tcp instead', /4789\/udp.*-A INPUT -i eth0 -j DROP.*only for TCP/],
  ['so it never matched', /4789\/udp.*-A INPUT -i eth0 -j DROP.*comes later/],
  ['An outbound rule', /4789\/udp.*-A OUTPUT .*1024:5000/],
  ['off from gossip', /gossip.*7946.*7000:7999/],
];

const VARIATIONS = allLabs()
  .filter(isIncident)
  .flatMap(({ id }) => ownPlays(id))
  .filter(({ name }) => /^variation \d+$/.test(name))
  .map(({ name, lab }) => [lab.id, name, lab] as const);

test.each(VARIATIONS)('%s, %s', async (id, name, lab) => {
  const { seed, nodes, engine = '28', steps } = lab;
  const cluster = new InlineCluster({
    seed,
    nodes,
    hub: 'real',
    engineVersion: versionNamed(engine)!,
  });
  await verifyAll({ ...lab, steps: [] }, cluster);
  // The first evidence script reproduces the symptom.
  const { node, text } = steps[0]!.evidence![0]!.script!;
  const token = () => cluster.exec('node1', 'docker swarm join-token -q worker').stdout.trim();
  cluster.exec(node, scriptCommand(text.replace('{worker-token}', token)));
  const { links, verdict } = await explain(sourceOf(cluster));
  const said = links.map(linkText);
  if (process.env['WHY_SHOW']) process.stdout.write(`## ${id} ${name}\n${said.join('\n')}\n`);
  const causes = CAUSES.filter(([debrief]) => lab.recap!.includes(debrief));
  expect(causes).toHaveLength(1);
  expect(said.slice(-2).join(' ')).toMatch(causes[0]![1]);
  expect(verdict).toBe('cause');
});
