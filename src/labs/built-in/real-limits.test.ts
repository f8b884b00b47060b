import { expect, it } from 'vitest';
import { ownLab, ownLabFolder, ownVariation, pathLabIds } from '../../testing/own-labs.ts';
import { REAL_LIMITS, realLimit, realVariation } from './real-limits.ts';

it.each([...REAL_LIMITS])('names a step that exists in %s', (id, { step }) => {
  const ids = ownLab(id).steps.map((each) => each.id);
  expect(ids, `${ownLabFolder(id)}/listing.yml`).toContain(step);
});

/** The search for failures, drills and the App view need the simulator by design. */
const needsSimulator = (id: string) =>
  ownLab(id).steps.some(
    ({ checks, show }) => show?.view === 'App' || checks.some(({ store, drill }) => store ?? drill),
  );

it('announces the limit of each lab that needs the simulator by design', () => {
  const labs = pathLabIds().filter(needsSimulator);
  expect(labs).not.toEqual([]);
  expect(labs.filter((id) => !realLimit(id))).toEqual([]);
});

it('leaves real nodes unable to finish at most one in ten labs for other reasons', () => {
  const limited = pathLabIds().filter(
    (id) => !needsSimulator(id) && realLimit(id, realVariation(id)),
  );
  expect(limited.length).toBeLessThanOrEqual(pathLabIds().length / 10);
});

it.each([
  ['33-false-alarm', 'ipv6'],
  ['34-database-down', 'version'],
  ['40-cannot-join', 'clock'],
  ['works-on-my-laptop', 'container'],
])('limits only the variations of %s whose cause is %s', (id, cause) => {
  for (let number = 1; number <= ownLab(id).variation!.count; number++) {
    const { values } = ownVariation(id, number).variation!;
    expect(realLimit(id, number) !== undefined).toBe(values.get('cause') === cause);
  }
  expect(realLimit(id, realVariation(id))).toBeUndefined();
});
