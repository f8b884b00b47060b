/**
 * The address of an existing engine: `tcp://`, `unix://`, or TLS with the docker client's own certificate
 * files. Error messages about an invalid or unreachable address suggest a fix.
 */
import { existsSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { connect, type Socket } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import type { SystemInfo } from '../../api/index.ts';

export interface EngineAddress {
  /** The host as the user typed it. */
  readonly name: string;
  readonly dial: () => Socket;
}

/** The docker client's own environment variables. */
export interface ClientEnvironment {
  readonly DOCKER_CERT_PATH?: string;
  readonly DOCKER_TLS_VERIFY?: string;
}

const PLAIN_PORT = 2375;
const TLS_PORT = 2376;
const CERTIFICATES = ['ca.pem', 'cert.pem', 'key.pem'] as const;
const ANSWER_MS = 8000;

/**
 * Parses a Docker host address, such as `unix:///run/docker.sock`. If it is invalid, throws an Error whose
 * message is meant for the user.
 */
export function readAddress(name: string, environment: ClientEnvironment): EngineAddress {
  const [, scheme = 'tcp', rest = ''] = /^(?:([a-z]+):\/\/)?(.*)$/.exec(name) ?? [];
  if (scheme === 'unix') {
    if (!rest.startsWith('/'))
      throw new Error(`${name}: expected an address such as unix:///run/docker.sock`);
    return { name, dial: () => connect(rest) };
  }
  if (scheme === 'ssh') {
    const tunnel = `ssh -nNT -L /tmp/engine.sock:/run/docker.sock ${rest || 'HOST'}`;
    throw new Error(
      `${name}: ssh:// is not supported. Run "${tunnel}", then attach to unix:///tmp/engine.sock`,
    );
  }
  const match = /^(\[[\da-f:]+\]|[^:/\s]+)(?::(\d{1,5}))?\/?$/i.exec(rest);
  if (!match || !['tcp', 'http', 'https'].includes(scheme)) {
    throw new Error(
      `${name}: expected an address such as tcp://10.0.0.5:2376 or unix:///run/docker.sock`,
    );
  }
  const host = match[1]!.replace(/^\[|\]$/g, '');
  const secret = scheme === 'https' || usesTls(environment) ? certificates(environment) : undefined;
  const port = Number(match[2] ?? (secret ? TLS_PORT : PLAIN_PORT));
  return {
    name,
    dial: () => (secret ? connectTls({ host, port, ...secret }) : connect({ host, port })),
  };
}

function usesTls({ DOCKER_CERT_PATH, DOCKER_TLS_VERIFY }: ClientEnvironment): boolean {
  return Boolean(DOCKER_CERT_PATH) || Boolean(DOCKER_TLS_VERIFY);
}

function certificates({ DOCKER_CERT_PATH }: ClientEnvironment) {
  const folder = DOCKER_CERT_PATH || join(homedir(), '.docker');
  const missing = CERTIFICATES.filter((file) => !existsSync(join(folder, file)));
  if (missing.length > 0) {
    throw new Error(
      `TLS requires ${missing.join(', ')} in ${folder}. Set DOCKER_CERT_PATH to use another folder`,
    );
  }
  const [ca, cert, key] = CERTIFICATES.map((file) => readFileSync(join(folder, file)));
  return { ca, cert, key };
}

/**
 * Makes first contact with an engine and returns its system info. Rejects with the problem and a suggested
 * fix.
 */
export function greet({ name, dial }: EngineAddress): Promise<SystemInfo> {
  return new Promise((resolve, reject) => {
    const refuse = (why: string) => reject(new Error(`${name}: ${why}`));
    const headers = { host: 'docker', connection: 'close' };
    const sent = request({ createConnection: dial, path: '/info', headers }, (answer) => {
      let text = '';
      answer.on('data', (piece: Buffer) => (text += piece.toString()));
      answer.on('end', () => {
        const info = answer.statusCode === 200 ? infoIn(text) : undefined;
        if (info) resolve(info);
        else refuse(errorIn(text, 'api-version' in answer.headers));
      });
      answer.on('error', (error) => refuse(reasonOf(error)));
    });
    const late = setTimeout(() => {
      sent.destroy();
      refuse(`no response within ${ANSWER_MS / 1000} s. Check whether a firewall blocks the port`);
    }, ANSWER_MS);
    sent.on('close', () => clearTimeout(late));
    sent.on('error', (error) => refuse(reasonOf(error)));
    sent.end();
  });
}

function infoIn(text: string): SystemInfo | undefined {
  try {
    const info = JSON.parse(text) as Partial<SystemInfo>;
    return info.Swarm === undefined ? undefined : (info as SystemInfo);
  } catch {
    return undefined;
  }
}

function errorIn(text: string, isEngine: boolean): string {
  if (text.includes('HTTP request to an HTTPS server')) {
    return 'the engine requires TLS. Set DOCKER_CERT_PATH to the folder with ca.pem, cert.pem and key.pem';
  }
  const message = /"message":"((?:[^"\\]|\\.)*)"/.exec(text)?.[1];
  return isEngine && message !== undefined ? message : 'the server is not a Docker engine';
}

const REASONS: readonly (readonly [RegExp, string])[] = [
  [
    /ECONNREFUSED/,
    'connection refused. Check that dockerd is running, and check "hosts" in its daemon.json',
  ],
  [/ENOTFOUND|EAI_AGAIN/, 'host not found'],
  [/EHOSTUNREACH|ENETUNREACH|ETIMEDOUT/, 'the address is unreachable'],
  [/ENOENT/, 'no such socket'],
  [/EACCES/, 'permission denied'],
  [
    /WRONG_VERSION_NUMBER|wrong version number/,
    "the engine doesn't use TLS. Unset DOCKER_CERT_PATH and DOCKER_TLS_VERIFY",
  ],
  [/ALTNAME_INVALID/, "the engine's certificate is not valid for this name or address"],
  [/CERT_HAS_EXPIRED/, "the engine's certificate has expired"],
  [
    /SELF_SIGNED|UNABLE_TO_(GET|VERIFY)/,
    "the engine's certificate is not signed by the CA in ca.pem",
  ],
  [/alert|ECONNRESET/i, 'the engine rejected the client certificate in cert.pem'],
  [/PEM/, 'ca.pem, cert.pem or key.pem is not a valid PEM file'],
  [/HPE_/, 'the server is not a Docker engine'],
];

function reasonOf(error: NodeJS.ErrnoException): string {
  const text = `${error.code ?? ''} ${error.message}`;
  return REASONS.find(([pattern]) => pattern.test(text))?.[1] ?? error.message;
}
