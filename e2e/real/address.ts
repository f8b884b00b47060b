/** The address of the browser tests' backend, and the link that a class would get. */
import { readFileSync } from 'node:fs';
import { Access } from '../../src/backend/server/access.ts';

export const PORT = Number(process.env['DRYDOCK_PROOF_PORT'] ?? 4189);
export const STATE = process.env['DRYDOCK_PROOF_STATE'] ?? '/var/lib/drydock-proof';
/** Extra flags for the backend (`--driver docker`). */
export const FLAGS = process.env['DRYDOCK_REAL_FLAGS'] ?? '';
export const ADDRESS = `http://127.0.0.1:${PORT}`;

export function joinLink(role: 'student' | 'teacher' = 'student'): string {
  const { tokens } = new Access(readFileSync(`${STATE}/secret`));
  return `/?join=${tokens[role]}`;
}
