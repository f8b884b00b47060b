/** Two of the examples; `npm run packages` plays all. */
import { expect, test } from 'vitest';
import { allExamples } from './example';
import { Player } from './play';

const ALL = allExamples().flatMap(([, examples]) => examples);

test.each(['flask', 'on Python 3.10'])('as the real package: %s', (name) => {
  const example = ALL.find((each) => each.name === name)!;
  expect(new Player().play(example)).toEqual(example.commands);
});
