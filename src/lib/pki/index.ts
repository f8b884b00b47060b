/** Keys and certificates, with real signatures that OpenSSL accepts. */
export * from './certificate';
export * from './der';
export * from './go-faults';
export * from './keys';
export * from './verify';
export * from './handshake';
