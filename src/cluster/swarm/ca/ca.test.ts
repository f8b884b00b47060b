/** Tests for tokens, keys and the format of the root certificate. */
import { expect, test } from 'vitest';
import { RandomStream } from '../../../lib/base/index.ts';
import {
  certificateHash,
  newJoinToken,
  newRootCa,
  newUnlockKey,
  parseJoinToken,
  parseUnlockKey,
  readableUnlockKey,
} from './index.ts';

test('a join token identifies the certificate', () => {
  const random = new RandomStream(1, 'ca');
  const root = newRootCa(random, 1_700_000_000_000_000);
  expect(root.CACertHash).toBe(certificateHash(root.CACert));
  expect(root.JoinTokens.Worker).toMatch(/^SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25}$/);
  expect(parseJoinToken(root.JoinTokens.Worker)).toBe(root.CACertHash);
  expect(parseJoinToken(newJoinToken(random, root.CACertHash))).toBe(root.CACertHash);
  expect(root.IssuerSubject).toBe('MBMxETAPBgNVBAMTCHN3YXJtLWNh');
  expect(root.IssuerPublicKey).toMatch(/^MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE/);
  expect(root.CACert).toMatch(/^-----BEGIN CERTIFICATE-----\nMIIB/);
});

test('an invalid token is rejected', () => {
  for (const token of ['', 'SWMTKN-1-bad', `SWMTKN-1-${'0'.repeat(49)}-${'0'.repeat(25)}`])
    expect(parseJoinToken(token)).toBeUndefined();
});

test('an unlock key is a prefix followed by 32 bytes', () => {
  const key = newUnlockKey(new RandomStream(2, 'ca'));
  expect(parseUnlockKey(readableUnlockKey(key))).toBe(key);
  expect(parseUnlockKey('nonsense')).toBeUndefined();
  expect(readableUnlockKey('')).toBe('');
});
