/** Keys and certificates, with real signatures that OpenSSL accepts. */
export * from './certificate.ts';
export * from './der.ts';
export * from './go-faults.ts';
export * from './keys.ts';
export * from './verify.ts';
export * from './handshake.ts';
