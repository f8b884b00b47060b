/** What a script knows of the world around it: time, chance, settings, and the request it answers. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesOfText, toBase64 } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { dated } from './dates.ts';
import type { Value } from './values.ts';

export abstract class Session {
  nowUs = 0;
  environment: Readonly<Record<string, string>> = {};
  /** The body of the request. */
  input = '';
  headersSent = false;
  status = 200;
  headers: string[] = [];
  onError: Value = null;
  onException: Value = null;
  level = 32_767;
  readonly settings = new Map<string, string>();
  version = '8.2.12';
  sapi = 'cli';
  extensions: readonly string[] = [];
  /** The files and connections that the script has opened. They are closed when its request ends. */
  readonly descriptors = new Set<number>();
  private seed = 1;

  log: (text: string) => Sys<void> = function* () {};

  begin(seed: number, nowUs: number): void {
    this.seed = seed >>> 0 || 1;
    this.nowUs = nowUs;
  }
  /** A number below 2^32 (xorshift). */
  chance(): number {
    let x = this.seed;
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    this.seed = x >>> 0;
    return this.seed;
  }
  callDate(format: string, at: number): string {
    return dated(format, at);
  }
  /** A password with its salt. Knowingly different: not Blowfish's, so hashes made elsewhere do not fit. */
  mixed(salt: string, password: string): string {
    return toBase64(sha256(bytesOfText(`${salt}${password}`)))
      .replaceAll('+', '.')
      .slice(0, 31);
  }
  information(): string {
    const rows: readonly (readonly [string, string])[] = [
      ['PHP Version', this.version],
      [
        'Server API',
        this.sapi === 'cli'
          ? 'Command Line Interface'
          : this.sapi === 'fpm-fcgi'
            ? 'FPM/FastCGI'
            : this.sapi === 'cli-server'
              ? 'Built-in HTTP server'
              : 'Apache 2.0 Handler',
      ],
      ['Loaded Configuration File', '(none)'],
      [
        'Registered PHP Streams',
        'https, ftps, compress.zlib, php, file, glob, data, http, ftp, phar',
      ],
      ['Loaded extensions', this.extensions.join(', ')],
    ];
    const environment = Object.entries(this.environment);
    if (this.sapi === 'cli')
      return `phpinfo()\n${[...rows, ...environment].map(([name, value]) => `${name} => ${value}\n`).join('')}`;
    const table = (list: readonly (readonly [string, string])[]) =>
      `<table>\n${list.map(([name, value]) => `<tr><td class="e">${name} </td><td class="v">${value.replaceAll('<', '&lt;')} </td></tr>\n`).join('')}</table>\n`;
    const style =
      'body {background-color: #fff; color: #222; font-family: sans-serif;} table {border-collapse: collapse; width: 934px; margin: 1em auto;} td {border: 1px solid #666; padding: 4px 5px;} .e {background-color: #ccf; width: 300px; font-weight: bold;} .v {background-color: #ddd;}';
    return `<!DOCTYPE html>\n<html><head>\n<style type="text/css">\n${style}\n</style>\n<title>PHP ${this.version} - phpinfo()</title></head>\n<body><div class="center">\n<h1 class="p">PHP Version ${this.version}</h1>\n${table(rows.slice(1))}<h2>Environment</h2>\n${table(environment)}</div></body></html>`;
  }
}
