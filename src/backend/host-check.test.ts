import { expect, it } from 'vitest';
import { checkPackages, packagesFor } from './host-check.ts';

const NEEDS = [
  ['dockerd', 'docker.io'],
  ['docker', 'docker.io'],
  ['runc', 'runc'],
] as const;
const host = { has: () => false, hasDockerCe: false, debian: 12 };

it("lists the distribution's package names", () => {
  expect(packagesFor(NEEDS, host)).toEqual(['docker.io', 'runc']);
  expect(packagesFor(NEEDS, { ...host, debian: 13 })).toEqual(['docker.io', 'docker-cli', 'runc']);
  expect(packagesFor(NEEDS, { ...host, has: () => true })).toEqual([]);
});

it("never advises replacing Docker's own packages", () => {
  const has = (program: string) => program === 'runc';
  expect(packagesFor(NEEDS, { ...host, has, hasDockerCe: true })).toEqual([
    'docker-ce',
    'docker-ce-cli',
  ]);
  const withoutDockerd = { ...host, has: (name: string) => name !== 'dockerd', hasDockerCe: true };
  expect(checkPackages(withoutDockerd).missing).toEqual([
    'Required packages are missing: docker-ce. On Debian: apt-get install --no-install-recommends docker-ce',
  ]);
});

it("lists the labs' packages on the same line, but starts without them", () => {
  const without = (missing: RegExp) =>
    checkPackages({ ...host, has: (name) => !missing.test(name) });
  const line = (names: string) =>
    `${names}. On Debian: apt-get install --no-install-recommends ${names}`;
  expect(without(/nft|flask/)).toEqual({
    missing: [`Required packages are missing: ${line('nftables python3-flask')}`],
    notes: [],
  });
  expect(without(/flask/)).toEqual({
    missing: [],
    notes: [`Some labs need these packages: ${line('python3-flask')}`],
  });
  expect(without(/^$/)).toEqual({ missing: [], notes: [] });
});
