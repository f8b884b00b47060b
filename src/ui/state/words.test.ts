import { expect, test } from 'vitest';
import { withoutDigest } from '../../api/index.ts';
import { containerName } from '../../model/index.ts';

test('images and containers get short names', () => {
  expect(withoutDigest(`hub:5000/nginx:1.13@sha256:${'0'.repeat(64)}`)).toBe('hub:5000/nginx:1.13');
  expect(containerName('/web.2.bhfcicka89u4aknl9qi2ygrtp')).toBe('web.2');
  expect(containerName('/my.own.name')).toBe('my.own.name');
});
