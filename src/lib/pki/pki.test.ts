/** Tests that certificates from real OpenSSL are parsed, and that ours verify under the same rules. */
import { expect, test } from 'vitest';
import { RandomStream } from '../base/index.ts';
import {
  authorityKeyExtension,
  certificatePem,
  checkChain,
  constraintsExtension,
  isFor,
  makeCertificate,
  nameBytes,
  newKey,
  readCertificates,
  readPrivateKey,
  samePublicKey,
} from './index.ts';

/**
 * Test certificates generated with OpenSSL 3.0, using `ecparam`, `req -x509`, and `x509 -req` with an
 * extensions file.
 */
const AUTHORITY = `-----BEGIN CERTIFICATE-----
MIIBcTCCARegAwIBAgIUNvDkGCFmcSUshB3bw0GQFMXJdw4wCgYIKoZIzj0EAwIw
DTELMAkGA1UEAwwCY2EwIBcNMjYxMjE3MDY1NDM2WhgPMjEyNjExMjMwNjU0MzZa
MA0xCzAJBgNVBAMMAmNhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE66CyBfHJ
pbZZpZggov6zlniPe/aDXj8kKVJGKJpYRh/EWEWIVn2RemgMcRXWqXIfDXpj+iwQ
bjGkRx/qz8qBuKNTMFEwHQYDVR0OBBYEFOxeh1m3h+q4Db/hT6UrG7Sstp2fMB8G
A1UdIwQYMBaAFOxeh1m3h+q4Db/hT6UrG7Sstp2fMA8GA1UdEwEB/wQFMAMBAf8w
CgYIKoZIzj0EAwIDSAAwRQIgRc0sG9Z34nrJMaXDJipHm7dZr/rPIY0n7GI/4fUa
MwYCIQDLBPuN3nFYEfkfvKeu83figpw1stl0yHpejDgrnLJSEg==
-----END CERTIFICATE-----
`;
const SERVER = `-----BEGIN CERTIFICATE-----
MIIBkDCCATagAwIBAgIUSUSZGwJ0a7UyAD8eawIJCxzQitUwCgYIKoZIzj0EAwIw
DTELMAkGA1UEAwwCY2EwIBcNMjYxMjE3MDY1NDM2WhgPMjEyNTA3MTEwNjU0MzZa
MBAxDjAMBgNVBAMMBW5vZGUyMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEvTFm
uSiqbIwAYCflaktLw69VaeEK5kHz/hQvbg+66ZV9a5JCUAot0ES1fkWLL7gFs2CN
D708BeN9zUIwnt7waaNvMG0wFgYDVR0RBA8wDYIFbm9kZTKHBMCoAAwwEwYDVR0l
BAwwCgYIKwYBBQUHAwEwHQYDVR0OBBYEFHK/qTbNOXPyQ3Unc5j7xJqKjw/YMB8G
A1UdIwQYMBaAFOxeh1m3h+q4Db/hT6UrG7Sstp2fMAoGCCqGSM49BAMCA0gAMEUC
IErBhaRz7/pIrzxCig/PECtmggvOanpBJxZDJxK4wLiVAiEAye/lCvHUWW16Bdp/
MX8lR+uPCJXDWm6CtMEqQAnez/Q=
-----END CERTIFICATE-----
`;
const SERVER_KEY = `-----BEGIN EC PRIVATE KEY-----
MHcCAQEEII/8sQW12mrbc5WeoJwa0m58UbwlpNE9Ew2A3R/M5HNtoAoGCCqGSM49
AwEHoUQDQgAEvTFmuSiqbIwAYCflaktLw69VaeEK5kHz/hQvbg+66ZV9a5JCUAot
0ES1fkWLL7gFs2CND708BeN9zUIwnt7waQ==
-----END EC PRIVATE KEY-----
`;
const NOW = Date.UTC(2027, 0, 1);

test('a chain created by OpenSSL verifies', () => {
  const [authority] = readCertificates(AUTHORITY);
  const [server] = readCertificates(SERVER);
  const key = readPrivateKey(SERVER_KEY);
  expect(checkChain([server!], [authority!], NOW, 'serverAuth')).toBeUndefined();
  expect(checkChain([server!], [authority!], NOW, 'clientAuth')).toBe('wrong usage');
  expect(checkChain([server!], [authority!], Date.UTC(2200, 0, 1), undefined)).toBe('expired');
  expect(checkChain([server!], [server!], NOW, undefined)).toBeUndefined();
  expect(checkChain([server!], [], NOW, undefined)).toBe('unknown authority');
  expect(typeof key === 'object' && samePublicKey(key, server!.key)).toBe(true);
  expect(['node2', 'node3', '192.168.0.12', '192.168.0.1'].map((h) => isFor(server!, h))).toEqual([
    true,
    false,
    true,
    false,
  ]);
});

test.each(['ec', 2048] as const)('%s: only the CA itself can sign', (type) => {
  const random = new RandomStream(7, 'pki');
  const right = newKey(random, type);
  const wrong = newKey(random, type);
  const name = nameBytes([['CN', 'ca']]);
  const make = (signer: typeof right, serial: bigint) => {
    const extensions = [constraintsExtension(true, true), authorityKeyExtension(signer)];
    const dates = { notBefore: NOW - 1000, notAfter: NOW + 1000 };
    const fields = { serial, issuer: name, subject: name, ...dates, key: right, extensions };
    return readCertificates(certificatePem(makeCertificate(fields, signer)))[0]!;
  };
  const root = make(right, 1n);
  expect(checkChain([make(right, 2n)], [root], NOW, undefined)).toBeUndefined();
  expect(checkChain([make(wrong, 2n)], [root], NOW, undefined)).toBe('unknown authority');
});
