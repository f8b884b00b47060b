/**
 * Tests that every variation of every incident is explained by its true cause, and that only right fixes pass.
 * Each is set up once, and its tests play on copies.
 */
import { afterAll, describe, expect, test } from 'vitest';
import { withTokens } from '../../host/run/play-script.ts';
import { explain, linkText } from '../../model/why/index.ts';
import { tokenCommand, type Token } from '../../sim/script/index.ts';
import { labCluster } from '../../testing/lab-cluster.ts';
import { ownPlays } from '../../testing/own-labs.ts';
import { IS_GATE, sample } from '../../testing/sample.ts';
import { enginesOf } from '../authoring/engines.ts';
import { Learner } from '../authoring/verify.ts';
import { scriptCommand } from '../checks/script.ts';
import { isIncident, type Lab } from '../lab/lab.ts';
import { allLabs } from './every-lab.ts';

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
  ['then named the interpreter', /start.sh` has Windows \(CRLF\) line endings/],
  ['as another option', /start.sh` has Windows \(CRLF\) line endings/],
  ['has no emulator', /another CPU architecture/],
  ['Swarm schedules a task only', /doesn't support the platform of `?node1/],
];

const causesOf = ({ recap }: Lab) => CAUSES.filter(([debrief]) => recap!.includes(debrief));

const PLAYS = allLabs()
  .filter(isIncident)
  .flatMap(({ id }) => ownPlays(id));
const VARIATIONS = PLAYS.filter(({ name }) => /^variation \d+$/.test(name)).map(({ lab }) => lab);

/** The gate has the first variation with each cause, on its default Docker version. */
const SETUPS = VARIATIONS.flatMap((lab) => {
  const isFirst = VARIATIONS.find((each) => causesOf(each)[0] === causesOf(lab)[0]) === lab;
  const engines = IS_GATE ? enginesOf(lab).slice(0, Number(isFirst)) : enginesOf(lab);
  return engines.map((engine) => [lab.id, engine, lab] as const);
});

async function setUp(lab: Lab, engine: string) {
  const cluster = labCluster(lab, engine);
  const limits = (await cluster.fork().exec('node1', 'chaos limits')).stdout;
  const learner = new Learner(lab, cluster);
  expect(await learner.begin()).toEqual([]);
  return { cluster, learner, limits };
}

describe.each(SETUPS)('%s with Docker %s', (id, engine, lab) => {
  const { number } = lab.variation!;
  let start: ReturnType<typeof setUp> | undefined;
  afterAll(() => (start = undefined));

  const fixes = PLAYS.filter((play) => play.lab.id === id && play.lab.variation!.number === number);
  const played = sample(fixes, fixes.length);
  test.each(played.map((play) => [play.name, play.lab] as const))('%s', async (_name, fixed) => {
    const { cluster, learner, limits } = await (start ??= setUp(lab, engine));
    const copy = cluster.fork();
    const fixer = new Learner(fixed, copy).takeOver(learner, copy.adopt);
    expect(fixed.steps).toHaveLength(1);
    expect(await fixer.playStep(fixed.steps[0]!)).toEqual([]);
    // The page shows notices even during an incident, so one from the setup could give away the cause.
    expect((await copy.exec('node1', 'chaos limits')).stdout).toBe(limits);
  });

  test.runIf(engine === enginesOf(lab)[0])(`the cause of variation ${number}`, async () => {
    const copy = (await (start ??= setUp(lab, engine))).cluster.fork();
    // The first evidence script reproduces the symptom.
    const { node, text } = lab.steps[0]!.evidence![0]!.script!;
    const tokenOf = async (token: Token) =>
      (await copy.exec('node1', tokenCommand(token))).stdout.trim();
    await copy.exec(node, scriptCommand(await withTokens(text, tokenOf)));
    const { links, verdict } = await explain(copy.source());
    const said = links.map(linkText);
    if (process.env['WHY_SHOW']) process.stdout.write(`## ${id} ${number}\n${said.join('\n')}\n`);
    expect(causesOf(lab)).toHaveLength(1);
    expect(said.slice(-2).join(' ')).toMatch(causesOf(lab)[0]![1]);
    expect(verdict).toBe('cause');
  });
});
