import { expect, test } from 'vitest';
import { readTar, writeTar } from '../../../lib/go-compat/index.ts';
import { SystemArchive } from '../../../linux/tools/linuxkit/archive.ts';
import { locationsOf, partsOf } from './system-parts.ts';

test('an archive is split into the parts that it was built from', () => {
  const archive = new SystemArchive();
  const file = (name: string) =>
    ({ name, type: 'file', mode: 0o755, uid: 0, gid: 0, mtimeSeconds: 0 }) as const;
  archive.begin('init[0]', 'docker.io/linuxkit/runc:1');
  archive.root('', [file('usr/bin/runc')]);
  archive.begin('onboot[0]', 'docker.io/library/busybox:latest');
  archive.root('containers/onboot/000-one/lower', [file('bin/sh')]);
  archive.file(
    'containers/onboot/000-one/config.json',
    '{"process":{"args":["sh","-x"],"capabilities":{}}}',
  );
  archive.begin('files[0]', 'linuxkit.files');
  archive.file('etc/hosts');
  expect(partsOf(readTar(writeTar([...archive.entries, file('stray')])))).toEqual([
    {
      location: 'init[0]',
      section: 'init',
      name: 'runc',
      image: 'linuxkit/runc:1',
      paths: ['/usr/bin/runc'],
    },
    {
      location: 'onboot[0]',
      section: 'onboot',
      name: '000-one',
      image: 'busybox:latest',
      paths: ['/bin/sh'],
      bundle: { folder: '/containers/onboot/000-one', command: 'sh -x', capabilities: [] },
    },
    { location: 'files[0]', section: 'files', name: 'hosts', image: '', paths: ['/etc/hosts'] },
  ]);
});

test('lists within an item do not count as items', () => {
  const text = 'kernel:\n  image: k\nservices:\n- name: a\n  env:\n  - A=1\n\n- name: b';
  expect(locationsOf(text.split('\n'))).toEqual([
    'kernel',
    'kernel',
    '',
    'services[0]',
    'services[0]',
    'services[0]',
    '',
    'services[1]',
  ]);
});
