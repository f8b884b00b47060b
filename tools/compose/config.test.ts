/** Tests that `docker compose config` prints what real Compose printed for the same files. */
import { describe, expect, test } from 'vitest';
import { allCases, keyOf, readAnswers } from './answers.ts';
import { answerText, knownDifference } from './compare.ts';
import { runConfig } from './run-config.ts';

const CASES_MIN = 500;

describe.each(['28', '29'] as const)('Docker %s', (release) => {
  const { answers } = readAnswers(release);

  test('every case has recorded output', () => {
    const cases = allCases();
    expect(cases.length).toBeGreaterThan(CASES_MIN);
    expect(cases.map(keyOf).filter((key) => !(key in answers))).toEqual([]);
  });

  const comparable = allCases().filter((each) => knownDifference(each, release) === undefined);
  const others = allCases().filter((each) => knownDifference(each, release) !== undefined);

  test.each(others)('$name, with its known difference, gets an answer', (each) => {
    expect(answerText(each, runConfig(each, release))).not.toBe('');
  });

  test.each(comparable)('$name', (each) => {
    const ours = answerText(each, runConfig(each, release));
    const seen = answers[keyOf(each)]!;
    // The real Compose words some errors in several ways.
    expect(ours).toBe(seen.find((answer) => answer === ours) ?? seen[0]);
  });
});
