/** The identity of a commit's author. Models git 2.39 `ident.c`. */
import { sys, type Sys } from '../../kernel/index.ts';
import { ToolExit } from '../tool.ts';
import { setting, type Repository } from './repository.ts';

const UNKNOWN = `
*** Please tell me who you are.

Run

  git config --global user.email "you@example.com"
  git config --global user.name "Your Name"

to set your account's default identity.
Omit --global to set the identity only in this repository.

`;

export function* personNow(repo: Repository, role: 'AUTHOR' | 'COMMITTER'): Sys<string> {
  const { tool } = repo;
  const name = tool.env[`GIT_${role}_NAME`] ?? (yield* setting(tool, 'user.name', repo));
  const mail = tool.env[`GIT_${role}_EMAIL`] ?? (yield* setting(tool, 'user.email', repo));
  if (mail === undefined || name === undefined) {
    const { nodename } = yield* sys.uname();
    const got = `${tool.env['USER'] ?? 'root'}@${nodename}.(none)`;
    const what = mail === undefined ? `unable to auto-detect email address (got '${got}')` : '';
    yield* tool.flush();
    yield* tool.say(
      `${role === 'AUTHOR' ? 'Author' : 'Committer'} identity unknown\n${UNKNOWN}fatal: ` +
        `${what || `empty ident name (for <${mail!}>) not allowed`}\n`,
    );
    throw new ToolExit(128);
  }
  const date = /^@?(\d+)/.exec(tool.env[`GIT_${role}_DATE`] ?? '')?.[1];
  const seconds = date ?? String(Math.floor((yield* sys.clock()).unixUs / 1e6));
  return `${name} <${mail}> ${seconds} +0000`;
}
