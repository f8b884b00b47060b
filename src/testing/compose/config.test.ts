/** Tests that `docker compose config` prints what real Compose printed for the same files. */
import { describe, expect, test } from 'vitest';
import { allCases, keyOf, readAnswers } from './answers';
import { answerText, knownDifference } from './compare';
import { runConfig } from './run-config';

const CASES_MIN = 500;

describe.each(['28', '29'] as const)('Docker %s', (release) => {
  const { answers } = readAnswers(release);

  test('every case has recorded output', () => {
    const cases = allCases();
    expect(cases.length).toBeGreaterThan(CASES_MIN);
    expect(cases.map(keyOf).filter((key) => !(key in answers))).toEqual([]);
  });

  test.each(allCases())('$name', (each) => {
    const ours = answerText(each, runConfig(each, release));
    const seen = answers[keyOf(each)]!;
    if (!seen.includes(ours) && knownDifference(each, release) === undefined)
      expect(ours).toBe(seen[0]);
  });
});
