/** Each fault in each service of two apps: the page names that service, or nothing if users notice nothing. */
import { expect, test } from 'vitest';
import { CAUSE_CASES, appAfter, saidAbout } from './cause-apps.ts';
import { sample } from './sample.ts';

test.each(sample(CAUSE_CASES, 33))('$name', { timeout: 120_000 }, (each) => {
  const { app, service, fault, isSevere, steps } = each;
  const { headline, borders, requests, isNoticed } = saidAbout(appAfter(app, steps));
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
});
