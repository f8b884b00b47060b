/**
 * Who may come in: `Require`, `Order`, `Allow` and `Deny`, and passwords (`mod_authz_core.c`, `mod_auth_basic.c`).
 */
import { decodeUtf8, fromBase64 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { passwordFits } from '../password-hashes.ts';
import { isMet } from './headers.ts';
import type { OldAccess, Rule } from './local.ts';
import { logError } from './logs.ts';
import { errorPage, type Page } from './pages.ts';
import type { Visit } from './visit.ts';

type Verdict = 'granted' | 'denied' | 'needs user' | 'neutral';

function ipNumber(text: string): number {
  return text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

/** "10", "10.1.", "10.0.0.0/8", "10.0.0.0/255.0.0.0" */
export function isFrom(address: string, network: string): boolean {
  const [start = '', mask] = network.split('/');
  const parts = start.replace(/\.$/, '').split('.');
  if (mask === undefined) return `${address}.`.startsWith(`${parts.join('.')}.`);
  const whole = [...parts, '0', '0', '0'].slice(0, 4).join('.');
  const size = mask.includes('.') ? 2 ** 32 - ipNumber(mask) : 2 ** (32 - Number(mask));
  return Math.floor(ipNumber(address) / size) === Math.floor(ipNumber(whole) / size);
}

/** Groups that a user is in. */
function* groupsOf(visit: Visit): Sys<readonly string[]> {
  const text = yield* sys.attempt(sys.readText(visit.local.groupFile ?? ''));
  if (text instanceof SysError) return [];
  return text.split('\n').flatMap((line) => {
    const [name = '', users = ''] = line.split(':');
    return users.split(/\s+/).includes(visit.user) ? [name.trim()] : [];
  });
}

function* judgeOne(rule: Extract<Rule, { kind: 'one' }>, visit: Visit): Sys<Verdict> {
  const { what, args, isNot } = rule;
  const { peer, local, method } = visit.request;
  const isLocal = peer.address.startsWith('127.') || peer.address === local.address;
  const byUser = what === 'valid-user' || what === 'user' || what === 'group';
  if (byUser && visit.user === '') return 'needs user';
  const holds =
    what === 'all'
      ? args[0]!.toLowerCase() === 'granted'
      : what === 'ip'
        ? args.some((one) => isFrom(peer.address, one))
        : what === 'local'
          ? isLocal
          : what === 'env'
            ? args.some((one) => isMet(one, visit.env))
            : what === 'method'
              ? args.includes(method)
              : what === 'user'
                ? args.includes(visit.user)
                : what === 'valid-user' ||
                  (yield* groupsOf(visit)).some((one) => args.includes(one));
  if (isNot) return holds ? 'denied' : 'neutral';
  return holds ? 'granted' : 'denied';
}

function* judge(rule: Rule, visit: Visit): Sys<Verdict> {
  if (rule.kind === 'one') return yield* judgeOne(rule, visit);
  const found: Verdict[] = [];
  for (const one of rule.rules) found.push(yield* judge(one, visit));
  if (rule.kind === 'any')
    return found.includes('granted')
      ? 'granted'
      : found.includes('needs user')
        ? 'needs user'
        : 'denied';
  if (rule.kind === 'none') return found.includes('granted') ? 'denied' : 'neutral';
  if (found.includes('denied')) return 'denied';
  return found.includes('needs user')
    ? 'needs user'
    : found.includes('granted')
      ? 'granted'
      : 'neutral';
}

/** `Order`, `Allow` and `Deny`: the last word is that of the second. */
function isOldGranted({ order, allow, deny }: OldAccess, visit: Visit): boolean {
  const { address } = visit.request.peer;
  const names = (list: readonly string[]) =>
    list.some(
      (one) =>
        one.toLowerCase() === 'all' ||
        (one.startsWith('env=') ? isMet(one.slice(4), visit.env) : isFrom(address, one)),
    );
  return order === 'deny,allow' ? names(allow) || !names(deny) : names(allow) && !names(deny);
}

/** Of what is not there only the first name is told. */
function* denied({ file, uri }: Visit): Sys<string> {
  let path = '';
  for (const part of file.split('/').slice(1)) {
    path += `/${part}`;
    if (!(yield* sys.exists(path))) break;
  }
  return `client denied by server configuration: ${path === '' ? uri : path}`;
}

/** Undefined where the request may go on. */
export function* refusal(visit: Visit): Sys<Page | undefined> {
  const { local } = visit;
  const { rule, old, satisfiesAny } = local;
  const isOld = old ? isOldGranted(old, visit) : undefined;
  if (isOld === false && !(satisfiesAny && rule)) {
    yield* logError(visit, 'access_compat', `AH01797: ${yield* denied(visit)}`);
    return errorPage(visit, 403);
  }
  if (!rule || (isOld && satisfiesAny)) return undefined;
  const verdict = yield* judge(rule, visit);
  if (verdict === 'granted') return undefined;
  if (verdict !== 'needs user') {
    yield* logError(visit, 'authz_core', `AH01630: ${yield* denied(visit)}`);
    return errorPage(visit, 403);
  }
  return yield* askPassword(visit, rule);
}

function* askPassword(visit: Visit, rule: Rule): Sys<Page | undefined> {
  const { local, uri } = visit;
  const failed = function* (text: string, module = 'auth_basic', cause = ''): Sys<Page> {
    yield* logError(visit, module, text, cause);
    return errorPage(visit, 500);
  };
  const unsimulated = function* (text: string, module: string): Sys<Page> {
    yield* sys.recordNotSimulated(text);
    return yield* failed(text, module);
  };
  if (local.authType === undefined)
    return yield* failed(
      `AH00027: No authentication done but request not allowed without authentication for ${uri}. Authentication not configured?`,
      'core',
    );
  if (local.authType.toLowerCase() !== 'basic')
    return yield* unsimulated(`not simulated: httpd: AuthType ${local.authType}`, 'core');
  if (local.realm === undefined) return yield* failed(`AH00026: need AuthName: ${uri}`, 'core');
  const header = `WWW-Authenticate: Basic realm="${local.realm}"`;
  const again = errorPage(visit, 401, { lines: [header] });
  const given = /^basic +(.+)$/i.exec(visit.request.headers['authorization'] ?? '')?.[1];
  const pair = given === undefined ? undefined : fromBase64(given);
  if (!pair) return again;
  const [, user = '', password = ''] = /^([^:]*):(.*)$/s.exec(decodeUtf8(pair)) ?? [];
  visit.user = user;
  const name = local.userFile ?? '';
  const path = name.startsWith('/') ? name : `${visit.running.settings.prefix}/${name}`;
  const text = yield* sys.attempt(sys.readText(path));
  if (text instanceof SysError)
    return yield* failed(
      `AH01620: Could not open password file: ${path}`,
      'authn_file',
      text.errno === 'EACCES' ? '(13)Permission denied: ' : '(2)No such file or directory: ',
    );
  const line = text.split('\n').find((one) => one.startsWith(`${user}:`));
  const hash = line
    ?.slice(user.length + 1)
    .split(':')[0]!
    .trim();
  const fits = hash === undefined ? false : passwordFits(password, hash);
  if (fits === undefined)
    return yield* unsimulated('not simulated: this password hash type', 'authn_file');
  if (!fits) {
    const mismatch = `AH01617: user ${user}: authentication failure for "${uri}": Password Mismatch`;
    const unknown = `AH01618: user ${user} not found: ${uri}`;
    yield* logError(visit, 'auth_basic', hash === undefined ? unknown : mismatch);
    return again;
  }
  if ((yield* judge(rule, visit)) === 'granted') return undefined;
  yield* logError(
    visit,
    'authz_core',
    `AH01631: user ${user}: authorization failure for "${uri}": `,
  );
  return again;
}
