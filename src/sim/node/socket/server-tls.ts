/** The daemon's certificate, key and CA, read at startup (docker/go-connections tlsconfig.Server). */
import { readHostFile } from '../../../docker/engine/index.ts';
import { attempt, SysError, type Kernel } from '../../../linux/kernel/index.ts';
import {
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type ServerTls,
} from '../../../lib/pki/index.ts'; // deferred
import type { TlsFiles } from './daemon-config.ts';

function isThere(kernel: Kernel, path: string): boolean {
  return path !== '' && !(attempt(() => kernel.find(path)) instanceof SysError);
}

const missing = (path: string) => `open ${path}: no such file or directory`;

/** Loads the TLS files, or returns an error message if they are invalid. */
export function loadTls(kernel: Kernel, files: TlsFiles): ServerTls | string {
  const own = (path: string, name: string) =>
    path === '' && isThere(kernel, `/root/.docker/${name}`) ? `/root/.docker/${name}` : path;
  const cert = own(files.cert, 'cert.pem');
  const key = own(files.key, 'key.pem');
  const pair = `X509 key pair (cert: ${JSON.stringify(cert)}, key: ${JSON.stringify(key)})`;
  const absent = [cert, key].find((path) => !isThere(kernel, path));
  if (absent !== undefined) return `Could not load ${pair}: ${missing(absent)}`;
  const bad = (why: string) => `Error reading ${pair}: ${why}. Make sure the key is not encrypted.`;
  const certificate = readHostFile(kernel, cert);
  const [first] = readCertificates(certificate);
  if (!first) return bad('tls: failed to find any PEM data in certificate input');
  const privateKey = readPrivateKey(readHostFile(kernel, key));
  if (privateKey === 'none') return bad('tls: failed to find any PEM data in key input');
  if (typeof privateKey === 'string') return bad('tls: failed to parse private key');
  if (!samePublicKey(first.key, privateKey))
    return bad('tls: private key does not match public key');
  if (!files.verify) return { certificate, clientRoots: undefined };
  const ca = JSON.stringify(files.ca);
  if (!isThere(kernel, files.ca))
    return `could not read CA certificate ${ca}: ${missing(files.ca)}`;
  const clientRoots = readCertificates(readHostFile(kernel, files.ca));
  if (clientRoots.length === 0) return `failed to append certificates from PEM file: ${ca}`;
  return { certificate, clientRoots };
}
