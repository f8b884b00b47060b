/** Keys and certificates, with true signatures that OpenSSL accepts. */
export * from './certificate';
export * from './der';
export * from './go-faults';
export * from './keys';
export * from './verify';
export * from './handshake';
