/**
 * Authentication for real clusters. Users join through a link printed at startup or through their personal
 * link (roster.ts). A link's token is immediately exchanged for a signed cookie, so it doesn't stay in any
 * URL. The cookie identifies the member, who owns the cluster, and the role. Cross-site requests are rejected
 * by their Origin.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { DAY_MS } from '../options.ts';
import { Roster, newMemberId, type Student } from './roster.ts';

export type Role = 'teacher' | 'student';

export interface Member {
  readonly id: string;
  readonly role: Role;
}

const COOKIE = 'drydock';
/** The cookie with a browser's users. It gives no rights without a link, so it can outlast the session cookie. */
const USERS_COOKIE = 'drydock-users';
/** The longest lifetime that browsers allow. */
const USERS_MS = 400 * DAY_MS;
const TOKEN_LENGTH = 22;

export class Access {
  private readonly secret: Uint8Array;
  readonly roster;

  /**
   * All link tokens and cookies are derived from the secret and the student roster, so they stay valid after
   * a backend restart.
   */
  constructor(secret: Uint8Array, roster = new Roster()) {
    this.secret = secret;
    this.roster = roster;
  }

  /** The tokens of the shared, anonymous links. */
  get tokens(): Readonly<Record<Role, string>> {
    return {
      teacher: this.sign('link teacher').slice(0, TOKEN_LENGTH),
      student: this.sign(`link student${this.openMark}`).slice(0, TOKEN_LENGTH),
    };
  }

  tokenOf({ id, link }: Student): string {
    return `${id}.${this.sign(`link ${id} ${link}`).slice(0, TOKEN_LENGTH)}`;
  }

  /**
   * Returns the student who owns a link's token or, for a shared link, a new user. Returns undefined if the
   * token was never issued or has expired.
   */
  join(token: string): Member | undefined {
    const student = this.roster.find(token.split('.')[0]!);
    const role = (['teacher', 'student'] as const).find((each) => same(this.tokens[each], token));
    const isOwn = student && same(this.tokenOf(student), token);
    const member = isOwn
      ? { id: student.id, role: 'student' as const }
      : role && { id: newMemberId(), role };
    return member && this.isWelcome(member) ? member : undefined;
  }

  /** The users that a browser had before, except students with personal links. The latest is first. */
  remembered(headers: IncomingHttpHeaders): Member[] {
    const listed = cookiesIn(headers, USERS_COOKIE).flatMap((value) => value.split('~'));
    // Up to version 1.4.0, a student's session cookie ended with the browser's teacher.
    const older = cookiesIn(headers, COOKIE).map((value) =>
      value.replace(/^([^.]*\.){2}[^.]*/, 'teacher'),
    );
    return [...listed, ...older].flatMap((entry) => {
      const [role, id = ''] = entry.split('.');
      if (role !== 'teacher' && role !== 'student') return [];
      return same(this.entryOf({ id, role }), entry) ? [{ id, role }] : [];
    });
  }

  usersCookie(users: readonly Member[], secure: boolean): string {
    const value = users.map((user) => this.entryOf(user)).join('~');
    return `${USERS_COOKIE}=${value}; ${attributes(USERS_MS, secure)}`;
  }

  private entryOf({ id, role }: Member): string {
    return `${role}.${id}.${this.sign(`former ${role} ${id}`)}`;
  }

  /**
   * Builds the session cookie. It lasts for a day or for `clustersMs`, whichever is longer, even if
   * the browser is closed. SameSite=Lax makes the browser send it when following a link from another site;
   * otherwise someone who clicks the class link a second time would become a new user. Lax is safe here,
   * because every request that changes something has its Origin checked.
   */
  cookie(member: Member, secure: boolean, clustersMs = 0): string {
    const value = [member.role, member.id, this.signatureOf(member)].join('.');
    return `${COOKIE}=${value}; ${attributes(Math.max(DAY_MS, clustersMs), secure)}`;
  }

  /** The authenticated user that a request comes from. */
  member(headers: IncomingHttpHeaders): Member | undefined {
    for (const value of cookiesIn(headers, COOKIE)) {
      const [role, id, signature] = value.split('.');
      if (!id || !signature) continue;
      if (role !== 'teacher' && role !== 'student') continue;
      const member: Member = { id, role };
      if (same(this.signatureOf(member), signature) && this.isWelcome(member)) return member;
    }
    return undefined;
  }

  private isWelcome({ id, role }: Member): boolean {
    if (role === 'teacher') return true;
    const student = this.roster.find(id);
    return student ? Date.now() < student.terms.until : this.roster.open.isOpen;
  }

  /**
   * Signs a member's cookie. A student's signature covers the serial number of the join link, so revoking the
   * link also invalidates the cookie.
   */
  private signatureOf({ id, role }: Member): string {
    const student = this.roster.find(id);
    const mark = student ? ` own ${student.link}` : this.openMark;
    return this.sign(`${role}.${id}${role === 'teacher' ? '' : mark}`);
  }

  /**
   * A suffix that makes the shared join link's token change each time the link is reissued. It is empty for
   * the first link, so that links from earlier Drydock releases keep working.
   */
  private get openMark(): string {
    const { link } = this.roster.open;
    return link === 0 ? '' : ` ${link}`;
  }

  private sign(text: string): string {
    return createHmac('sha256', this.secret).update(text).digest('base64url');
  }
}

const attributes = (ms: number, secure: boolean) =>
  `Path=/; Max-Age=${Math.ceil(ms / 1000)}; HttpOnly; SameSite=Lax${secure ? '; Secure' : ''}`;

/** Whether a cookie, given as `NAME=value`, is one of the backend's. */
export const isOwnCookie = (text: string): boolean =>
  [COOKIE, USERS_COOKIE].includes(text.split('=')[0]!.trim());

/** Returns the value of each cookie with this name. */
function cookiesIn({ cookie = '' }: IncomingHttpHeaders, wanted: string): string[] {
  return cookie.split(';').flatMap((part) => {
    const [name, value = ''] = part.trim().split('=');
    return name === wanted ? [value] : [];
  });
}

/**
 * The ID of the user whose cluster a request refers to. That is the requester, unless a teacher names another
 * user.
 */
export function ownerFor({ id, role }: Member, query: unknown): string {
  const { of: other } = query as { readonly of?: unknown };
  return role === 'teacher' && typeof other === 'string' ? other : id;
}

/**
 * Whether a request comes from a page that this server served. Only browser pages send an Origin header. A
 * reverse proxy may rewrite the Host header, so behind a proxy the Origin is compared with the public address
 * instead.
 */
export function isOwnOrigin({ origin, host }: IncomingHttpHeaders, publicOrigin = ''): boolean {
  if (publicOrigin !== '') return origin === publicOrigin;
  return origin !== undefined && origin.replace(/^https?:\/\//, '') === host;
}

function same(a: string, b: string): boolean {
  const first = Buffer.from(a);
  const second = Buffer.from(b);
  return first.length === second.length && timingSafeEqual(first, second);
}
