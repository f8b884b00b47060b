/** Each fault in each service of two apps: the page names that service, or nothing if users notice nothing. */
import { expect, test } from 'vitest';
import { CAUSE_CASES, appAfter, askWhy, countsAfter, saidAbout } from './cause-apps.ts';
import { sample } from './sample.ts';

/** The cause that Why? must give for a severe fault. */
const CAUSES: Readonly<Record<string, RegExp>> = {
  delay: /delayed packets[^]*A fault was injected/,
  hang: /hung[^]*A fault was injected/,
  kill: /`chaos kill` sent SIGKILL/,
  cpu: /overloaded[^]*CPU limit/,
};

test.each(sample(CAUSE_CASES, CAUSE_CASES.length))('$name', { timeout: 120_000 }, async (each) => {
  const { app, service, fault, isSevere, steps } = each;
  const cluster = appAfter(app, steps);
  const { headline, borders, requests, isNoticed } = saidAbout(cluster);
  const namesIn = (text: string) => Object.keys(app.services).filter((name) => text.includes(name));

  // A CPU limit of a hundredth is still enough for the servers that compute nothing.
  const isIdle = fault === 'cpu' && ['proxy', 'redis', 'reviews'].includes(service);
  if (isSevere && !isIdle) expect(isNoticed).toBe(true);
  if (isSevere && !isIdle && fault === 'cpu') expect(headline).toContain('is overloaded');
  expect(borders, headline).toEqual(isNoticed ? [service] : []);
  expect(namesIn(headline.split('. ')[0]!), headline).toEqual(borders);
  if (fault !== 'cpu') expect(headline).not.toContain('overloaded');

  expect(requests).not.toEqual([]);
  for (const { waterfall, sentence } of requests) {
    const { cause, isNoticed } = waterfall.account;
    if (!isNoticed && !cause) expect(namesIn(sentence)).toEqual([]);
    // A sentence about a failed call names its caller first.
    else expect(namesIn(sentence.split('. ')[0]!.replace(/from \S+ to/, ''))).toEqual([service]);
    if (fault !== 'cpu') expect(sentence).not.toContain('queue');
  }

  const shown = requests.findLast(({ waterfall }) => waterfall.account.isNoticed)?.waterfall;
  expect(shown !== undefined).toBe(isNoticed);
  const { id, outcome } = (shown ?? requests.at(-1)!.waterfall).rows[0];
  const { lines, fix } = await askWhy(cluster, id);
  const text = lines.join('\n');
  if (process.env['WHY_SHOW'])
    process.stdout.write(
      `## ${each.name}\n${headline}\n${requests.at(-1)!.sentence}\n${text}\nFix: ${fix?.commands.map(({ command }) => command).join('; ')}\n`,
    );
  const blamed = lines.map(namesIn).findLast((names) => names.length > 0) ?? [];
  if (shown) expect(blamed, text).toEqual([service]);
  else expect(blamed.filter((name) => name !== service)).toEqual([]);
  if (fault !== 'cpu') expect(text).not.toMatch(/overloaded|queue/);
  if (isSevere && !isIdle) expect(text).toMatch(CAUSES[fault]!);
  if (fault === 'kill') expect(text).not.toContain('no complete response');
  // A killed task is replaced without help.
  if (isSevere && outcome !== 'answered' && fault !== 'kill') expect(fix, text).toBeDefined();
  if (fix) expect(countsAfter(cluster, fix), text).toEqual({ answered: 25, failed: 0 });
});
