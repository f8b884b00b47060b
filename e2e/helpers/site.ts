/**
 * A local test site that serves the built page from a subfolder, as many hosts do. It can go offline, get a
 * newer page, or be replaced by a backend.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, relative } from 'node:path';
import { json } from 'node:stream/consumers';
import { releasedFile } from '../../src/host/node/releases.ts';

const FOLDER = '/lessons/drydock/';
const REPORTS = '/violations';
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.txt': 'text/plain',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
};
const TEXT = /\.(js|css|html)$/;

export class Site {
  private files = new Map<string, Buffer>();
  private server: Server | undefined;
  private port = 0;
  private isBackend = false;
  /** The Content-Security-Policy of every file. */
  policy: string | undefined;
  /** The violations of that policy, as reported by pages, frames and workers. */
  readonly violations: unknown[] = [];

  /** Unlike a written site, `dist` lacks the files of earlier releases. */
  private readonly isBuilt: boolean;

  constructor(folder = 'dist') {
    this.isBuilt = folder === 'dist';
    this.read(folder);
  }

  /** Serves the files that a folder has now. */
  read(folder: string): void {
    this.files.clear();
    for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
      if (!entry.isFile()) continue;
      const path = join(entry.parentPath, entry.name);
      this.files.set(relative(folder, path), readFileSync(path));
    }
  }

  get address(): string {
    return `http://127.0.0.1:${this.port}${FOLDER}`;
  }

  /** Serves a third-party page next to the folder and returns its URL. */
  put(name: string, text: string | Uint8Array): string {
    this.files.set(`../${name}`, Buffer.from(text));
    return new URL(`../${name}`, this.address).href;
  }

  async open(): Promise<void> {
    const server = createServer((request, response) => this.answer(request, response));
    await new Promise<void>((resolve) => server.listen(this.port, '127.0.0.1', resolve));
    this.port = (server.address() as AddressInfo).port;
    this.server = server;
  }

  /** Takes the site offline. */
  async close(): Promise<void> {
    const { server } = this;
    this.server = undefined;
    server?.closeAllConnections();
    await new Promise((resolve) => (server ? server.close(resolve) : resolve(undefined)));
  }

  /** Simulates a newer build: all content-hashed files get new names, and the old ones are removed. */
  update(): void {
    const names = new Map<string, string>();
    for (const file of this.files.keys()) {
      const [, stem, ending] = /^assets\/(.+)(\.\w+)$/.exec(file) ?? [];
      if (stem) names.set(`${stem}${ending}`, `${stem}N${ending}`);
    }
    const all = new RegExp([...names.keys()].map((each) => RegExp.escape(each)).join('|'), 'g');
    const rename = (text: string) => text.replace(all, (name) => names.get(name)!);
    this.files = new Map(
      [...this.files].map(([file, content]) => {
        if (!TEXT.test(file)) return [rename(file), content];
        const text = rename(content.toString());
        return [rename(file), Buffer.from(text.replace(/"version":"\w{12}"/, '"version":"newer"'))];
      }),
    );
  }

  /** Switches the same address to being served by `npm run real`. */
  becomeBackend(): void {
    this.isBackend = true;
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const { url = '' } = request;
    if (url === REPORTS) {
      void json(request).then((report) => {
        this.violations.push(report);
        response.end();
      });
      return;
    }
    const [address = '', query = ''] = url.split('?');
    const path = address.startsWith(FOLDER)
      ? address.slice(FOLDER.length)
      : `../${address.slice(FOLDER.indexOf('/', 1) + 1)}`;
    if (this.isBackend && query.startsWith('join=')) {
      response.writeHead(302, { location: FOLDER }).end();
      return;
    }
    const file = path === '' ? 'index.html' : path;
    const content = this.files.get(file) ?? (this.isBuilt ? releasedFile(file) : undefined);
    if (!content) {
      response.writeHead(404).end();
      return;
    }
    const isMarked = this.isBackend && file === 'index.html';
    const type = TYPES[extname(file)] ?? 'application/octet-stream';
    if (this.policy)
      response.setHeader('content-security-policy', `${this.policy}; report-uri ${REPORTS}`);
    response.writeHead(200, { 'content-type': type });
    response.end(
      isMarked ? content.toString().replace('<html', '<html data-backend="rooms"') : content,
    );
  }
}
