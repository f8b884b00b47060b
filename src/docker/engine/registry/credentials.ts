/**
 * Credentials from a client's X-Registry-Auth header (api/types/registry AuthConfig, base64url-encoded JSON).
 */
import {
  decodeUtf8,
  encodeUtf8,
  fromBase64,
  toBase64,
  decodeGoJson,
  recordOf,
} from '../../../lib/base/index.ts';
import type { ApiCall } from '../../../api/index.ts';
import type { BasicAuth } from './session.ts';

export interface Credentials {
  readonly username: string;
  readonly password: string;
}

/** Returns anonymous credentials if the header has none or can't be decoded. */
export function credentialsOf(call: ApiCall): Credentials {
  return decodeCredentials(call.headers['x-registry-auth'] ?? '');
}

export function decodeCredentials(header: string): Credentials {
  const value = recordOf(decodeGoJson(textOf(header)));
  const text = (key: string) => (typeof value[key] === 'string' ? value[key] : '');
  if (text('username') !== '') return { username: text('username'), password: text('password') };
  const [, username = '', password = ''] = /^([^:]*):([^]*)$/.exec(textOf(text('auth'))) ?? [];
  return { username, password };
}

export function basicAuth({ username, password }: Credentials): BasicAuth {
  return username === '' ? '' : toBase64(encodeUtf8(`${username}:${password}`));
}

/** Decodes either base64 alphabet, with or without padding; '' for invalid input. */
function textOf(encoded: string): string {
  const bare = encoded.replaceAll('-', '+').replaceAll('_', '/').replace(/=+$/, '');
  const bytes = fromBase64(bare + '='.repeat((4 - (bare.length % 4)) % 4));
  return bytes ? decodeUtf8(bytes) : '';
}
