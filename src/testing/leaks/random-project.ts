/** A project with random tokens in its env files and ignored files. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { decoded } from './decode.ts';
import type { Files } from './marked.ts';
import { envLine, token } from './tokens.ts';

const COMPOSE = `services:
  app:
    build: .
    env_file: [.env, settings]
    volumes: ['./aws:/root/.aws:ro', './config.json:/config.json']
    secrets: [db]
secrets:
  db: { file: ./db.txt }
`;

const lines = fc.array(envLine, { minLength: 20, maxLength: 20 });

/** The word `seenProject` is harmless, and shows that a test has decoded the env file. */
const randomProject = fc
  .tuple(lines, lines, fc.tuple(token, token, token, token, token))
  .map(([dotenv, settings, others]) => {
    const textOf = (each: typeof dotenv) => each.map(({ text }) => `${text}\n`).join('');
    const files: Files = {
      Dockerfile: 'FROM alpine\nCOPY . .\nCOPY credentials.json /\n',
      'compose.yaml': COMPOSE,
      '.gitignore': '.env\naws/\n*.json\nnotes\n',
      '.env': `GREETING=seenProject\nSHARED=${others[0]}\n${textOf(dotenv)}`,
      settings: textOf(settings),
      'config.json': JSON.stringify({ shared: others[0] }),
      'aws/credentials': others[1],
      'credentials.json': others[2],
      'db.txt': others[3],
      notes: others[4],
    };
    return { files, tokens: [...others, ...[...dotenv, ...settings].map((line) => line.token)] };
  });

/** Checks a way out. `send` returns all that leaves. */
export async function expectNoTokens(
  numRuns: number,
  send: (files: Files) => Promise<Iterable<string | Uint8Array>>,
): Promise<void> {
  const property = fc.property(randomProject, async ({ files, tokens }) => {
    const texts = Array.from(await send(files), decoded);
    expect(texts.join()).toContain('seenProject');
    expect(tokens.filter((each) => texts.some((text) => text.includes(each)))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns, endOnFailure: true });
}
