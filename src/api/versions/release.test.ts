import { expect, test } from 'vitest';
import { releaseOf, valueIn, versionNamed, type ByRelease } from './release.ts';
import { withWording } from './engine-errors.ts';

test('a version behaves like the nearest older release', () => {
  const cases = { '19.03.15': '20.10', '20.10.24+dfsg1': '20.10', '27.5.1': '20.10', '28': '28' };
  for (const [version, release] of Object.entries(cases)) expect(releaseOf(version)).toBe(release);
  expect(releaseOf('28.5.2')).toBe('28');
  expect(releaseOf('30.0')).toBe('29');
});

test('a release without its own value inherits from the previous one', () => {
  const onlyOld: ByRelease<string> = { '20.10': 'as ever' };
  expect(valueIn('28', onlyOld)).toBe('as ever');
  expect(valueIn('28', { '20.10': 'a', '28': 'b' })).toBe('b');
});

test('versions can be selected by name', () => {
  expect(versionNamed('28')).toBe('28.5.2');
  expect(versionNamed('20.10')).toBe('20.10.24');
  expect(versionNamed('27.3')).toBe('27.3');
  for (const none of ['', 'latest', '28.5.2-rc1', undefined, null])
    expect(versionNamed(none)).toBeUndefined();
});

test('28 has its own error messages, sometimes with a different status', () => {
  const was = { status: 500, message: 'Invalid subnet x : invalid CIDR address: x' };
  expect(withWording('20.10', was)).toBe(was);
  const message = 'invalid network config:\ninvalid subnet x: invalid CIDR block notation';
  expect(withWording('28', was)).toEqual({ status: 400, message });
});
