/** A Vite middleware that serves the files of earlier releases. Vite reports the error of a damaged archive. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { releasedFile } from './releases.ts';

export function serveReleases(
  request: IncomingMessage & { readonly originalUrl?: string | undefined },
  response: ServerResponse,
  next: () => void,
): void {
  // Vite changes `url` to its first page if it doesn't have the file.
  const [path = ''] = (request.originalUrl ?? '').slice(1).split('?');
  const file = releasedFile(path);
  if (file) response.setHeader('Content-Type', 'text/javascript').end(file);
  else next();
}
