/** The files that the online tests share with their servers (internet.ts). */
import { basename } from 'node:path';

/** The results of prepare.sh. */
export const PREPARED = '/var/cache/drydock-online';
export const STATE = `${process.env['DRYDOCK_PROOF_STATE'] ?? '/var/lib/drydock-proof'}-online`;
export const SERVERS = `${PREPARED}/${basename(STATE)}`;
/** The certificate of all test servers. It replaces the public certificate authorities. */
export const CERTIFICATE = `${SERVERS}/tls.crt`;
/** The servers' requests, each as `METHOD HOST/PATH`. */
export const REQUESTS = `${SERVERS}/requests`;
/**
 * While this file exists, the registry and its token server answer with the status in it. With `slow`, large
 * layers stall halfway. With `cut`, their connections break there, unless the request resumes a download.
 */
export const FAULT = `${SERVERS}/fault`;
/** A layer of 1 GB. Its digest is in `big.id`. */
export const BIG = `${PREPARED}/big`;
