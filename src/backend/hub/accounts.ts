/**
 * Push authorization: usernames and passwords as the simulated Hub accepts them (the first login under a name
 * creates the account), and the tokens that its token server issues for them.
 */
import { createHmac, randomBytes, scryptSync, timingSafeEqual } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { PRIVATE, replaceFileSync } from '../../host/node/write-file.ts';

export interface Credentials {
  readonly name: string;
  readonly password: string;
}

/** Docker IDs: 4 to 30 lowercase alphanumeric characters. */
const DOCKER_ID = /^[a-z0-9]{4,30}$/;
const TOKEN_SECONDS = 300;
/** The scrypt cost, kept low because engines log in again for each token. */
const COST = 1024;
/** The maximum number of accounts, chosen to be well above a cluster's number of users. */
const ACCOUNTS_MAX = 100;

export class Accounts {
  private readonly path: string;
  private readonly librarian: Credentials | undefined;
  /**
   * The key that signs tokens. It isn't saved, so tokens become invalid when the process exits, and the
   * engines then request new ones.
   */
  private readonly key = randomBytes(32);
  private readonly known: Map<string, string>;

  /** `librarian` is an account that may push to any repository. */
  constructor(path: string, librarian: Credentials | undefined) {
    this.path = path;
    this.librarian = librarian;
    const text = existsSync(path) ? readFileSync(path, 'utf8') : '[]';
    this.known = new Map(JSON.parse(text) as [string, string][]);
  }

  /** Whether the credentials are valid. An unknown name is registered on the spot. */
  admit({ name, password }: Credentials): boolean {
    const { librarian } = this;
    if (librarian && name === librarian.name) return password === librarian.password;
    if (!DOCKER_ID.test(name) || password === '') return false;
    const [salt = randomBytes(8).toString('hex'), secret] = this.known.get(name)?.split('.') ?? [];
    const given = scryptSync(password, salt, 16, { N: COST }).toString('hex');
    if (secret !== undefined) return secret === given;
    if (this.known.size >= ACCOUNTS_MAX) return false;
    this.known.set(name, `${salt}.${given}`);
    replaceFileSync(this.path, JSON.stringify([...this.known]), PRIVATE);
    return true;
  }

  /** Issues a token. '' is the anonymous user, who may only read. */
  tokenFor(name: string): { readonly token: string; readonly expires_in: number } {
    const text = `${name}.${Math.floor(Date.now() / 1000) + TOKEN_SECONDS}`;
    return { token: `${text}.${this.sign(text)}`, expires_in: TOKEN_SECONDS };
  }

  /** The name that a token was issued to; undefined if the token is invalid or expired. */
  holder(token: string): string | undefined {
    const [name = '', until = '', signature = ''] = token.split('.');
    const wanted = Buffer.from(this.sign(`${name}.${until}`));
    const given = Buffer.from(signature);
    const isRight = wanted.length === given.length && timingSafeEqual(wanted, given);
    return isRight && Number(until) * 1000 > Date.now() ? name : undefined;
  }

  mayPush(name: string, repository: string): boolean {
    return name !== '' && (name === this.librarian?.name || repository.startsWith(`${name}/`));
  }

  private sign(text: string): string {
    return createHmac('sha256', this.key).update(text).digest('base64url');
  }
}
