/** Tests that every kind of message has a test of its claim, and that `--slips` reports a false one. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import * as tipWords from '../advice/tip-words.ts';
import * as noteWords from '../guide/note-words.ts';
import * as words from '../guide/words.ts';
import { block, labOf } from '../testdata/learner.ts';
import { CarelessLearner } from './careless-learner.ts';
import * as claims from './claims/step-claims.ts';
import { TIP_CLAIMS } from './claims/tip-claims.ts';
import { NO_CLAIM } from './claims/witness.ts';
import { findingText } from './findings.ts';
import { findSlips } from './search.ts';

const TABLES = {
  TIP_WORDS: TIP_CLAIMS,
  DEED_WORDS: claims.DEED_CLAIMS,
  CONSEQUENCE_WORDS: claims.CONSEQUENCE_CLAIMS,
  NOTE_WORDS: claims.NOTE_CLAIMS,
};
/** The functions that statements.ts tests, directly or through one of the tables. */
const TESTED = 'blameText consequenceText goneText settingText tipText trialText troubleText';
const HELPERS = 'deedOf oneLine settingOf';
const WORDING = { ...words, ...noteWords, ...tipWords };

test.each(Object.entries(TABLES))('every kind in %s has a test of its claim', (name, table) => {
  const kinds = Object.keys(WORDING[name as keyof typeof TABLES]);
  expect(Object.keys(table).toSorted()).toEqual(kinds.toSorted());
  for (const claim of Object.values(table))
    if (claim !== NO_CLAIM) expect(claim).toBeTypeOf('function');
});

test('the guide has no other wording', () => {
  const known = [...Object.keys(TABLES), ...`${TESTED} ${HELPERS}`.split(' ')];
  expect(Object.keys(WORDING).toSorted()).toEqual(known.toSorted());
});

const LAB = labOf(
  'docker network create old',
  block('run', 'docker network create shop') + block('check', 'network shop exists on node1'),
);

async function falseStatements(): Promise<string[]> {
  const found: string[] = [];
  for await (const { findings } of findSlips(LAB, labCluster(LAB)))
    found.push(...findings.filter(({ kind }) => kind === 'false-statement').map(findingText));
  return found;
}

test('a tip that outlives its command is reported, after a slip and its clean-up', async () => {
  expect(await falseStatements()).toEqual([]);
  const advise = Reflect.get(CarelessLearner.prototype, 'advice') as CarelessLearner['advice'];
  let last: Awaited<ReturnType<typeof advise>>;
  const spy = vi.spyOn(CarelessLearner.prototype, 'advice').mockImplementation(async function (
    this: CarelessLearner,
  ) {
    return (last = (await advise.call(this)) ?? last);
  });
  onTestFinished(() => spy.mockRestore());
  expect(await falseStatements()).toEqual([
    'false statement: if the learner uses the name shop2 in "docker network create shop" and then cleans up, ' +
      'the guide says in "Step 0": You named it `shop2`, but this step needs the name `shop`.',
  ]);
});

test('an object that is said to be gone must be gone', { tags: ['slow'] }, async () => {
  const spy = vi
    .spyOn(CarelessLearner.prototype, 'departure', 'get')
    .mockReturnValue({ cards: [1], gone: ['network|node1|old'] });
  onTestFinished(() => spy.mockRestore());
  expect(await falseStatements()).toEqual([expect.stringMatching(/removed more .*`old`/)]);
});
