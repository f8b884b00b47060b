/**
 * Who may talk to a registry: its certificate (`registry/registry.go`) and its users (`registry/auth/htpasswd`).
 */
import { decodeUtf8, encodeUtf8, fromBase64 } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import {
  readCertificates,
  readPrivateKey,
  samePublicKey,
  type ServerTls,
} from '../../lib/pki/index.ts';
import { bcrypt } from './bcrypt.ts';
import type { HttpRequest, Memory } from './http-server.ts';
import type { RegistryAnswer } from './registry-routes.ts';

export interface Users {
  readonly realm: string;
  readonly path: string;
}

/** A string is Go's complaint (`tls.LoadX509KeyPair`). */
export function* readKeyPair(certificatePath: string, keyPath: string): Sys<ServerTls | string> {
  const texts: string[] = [];
  for (const path of [certificatePath, keyPath]) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) return `open ${path}: no such file or directory`;
    texts.push(text);
  }
  const [certificate = '', keyText = ''] = texts;
  const [first] = readCertificates(certificate);
  if (!first) return 'tls: failed to find any PEM data in certificate input';
  const key = readPrivateKey(keyText);
  if (typeof key === 'string') return 'tls: failed to find any PEM data in key input';
  if (!samePublicKey(first.key, key)) return 'tls: private key does not match public key';
  return { certificate, clientRoots: undefined };
}

/** The file is read at each request; the last pair that fitted is remembered, as hashing takes long. */
export function* isAllowed(
  { headers }: HttpRequest,
  { path }: Users,
  memory: Memory,
): Sys<boolean> {
  const given = fromBase64(/^Basic (\S+)$/i.exec(headers['authorization'] ?? '')?.[1] ?? '');
  const [, user, password = ''] = /^([^:]*):([^]*)$/.exec(given ? decodeUtf8(given) : '') ?? [];
  const text = yield* sys.attempt(sys.readText(path));
  if (user === undefined || text instanceof SysError) return false;
  const line = text.split('\n').findLast((own) => own.trim().startsWith(`${user}:`));
  const hash = line?.trim().slice(user.length + 1) ?? '';
  const pair = `${hash} ${password}`;
  if (memory.value !== pair && bcrypt(password, hash) !== hash) return false;
  memory.value = pair;
  return true;
}

export function challenge({ method, target }: HttpRequest, { realm }: Users): RegistryAnswer {
  const name = /^\/v2\/(.+)\/(?:manifests|blobs|tags)\//.exec(target)?.[1];
  const reads = method === 'GET' || method === 'HEAD';
  const actions = reads ? ['pull'] : method === 'DELETE' ? ['delete'] : ['pull', 'push'];
  const access = (Type: string, Name: string, Action: string) => ({
    Type,
    Class: '',
    Name,
    Action,
  });
  const catalog = target.startsWith('/v2/_catalog') ? [access('registry', 'catalog', '*')] : null;
  const detail = name === undefined ? catalog : actions.map((a) => access('repository', name, a));
  const errors = [{ code: 'UNAUTHORIZED', message: 'authentication required', detail }];
  return {
    status: 401,
    headers: {
      'Content-Type': 'application/json; charset=utf-8',
      'Www-Authenticate': `Basic realm="${realm}"`,
    },
    body: encodeUtf8(`${JSON.stringify({ errors })}\n`),
  };
}
