/** Warnings about links and addresses that may not work for students. */
import { localized, t } from '../../i18n/index.ts';
import type { ClassAddress } from './protocol.ts';

/** Google Classroom's limit, which is the lowest that we know of. */
const LINK_SAFE_LENGTH = 2024;

const LOOPBACK = /^((.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;
const PRIVATE =
  /^(10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01])|169\.254|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$|^\[f[cde]|\.local$|^[\w-]+$/;

/** Where a URL can be opened from, as far as its text shows. */
function reachOf(url: string): 'computer' | 'network' | 'anywhere' {
  // A page that was opened from a file has no origin.
  if (!/^https?:/.test(url)) return 'computer';
  const { hostname } = new URL(url);
  if (LOOPBACK.test(hostname)) return 'computer';
  return PRIVATE.test(hostname) ? 'network' : 'anywhere';
}

const WARNINGS = localized(() => ({
  computer: t`This link works only on your computer. Hand out the file, or make the link on a Drydock site that your students can open.`,
  network: t`This link works only on your network, while this server is running at the same address. For homework, use a published Drydock site.`,
  class: t`This link works only while drydock class is running, and students can reach your computer.`,
  long: t`This link has more than 2,024 characters, which is too long for Google Classroom and some email programs. Hand out the file there.`,
  loopback: t`Students can’t join, because this address works only on your computer. Connect to a network, and run drydock class without --host.`,
  moved: (before: string) =>
    t`The class’s address has changed from ${before}. Give students the new address, and click “Give all seats back” so that they can join under their names. To keep one address, use --name.`,
}));

/** `isClass` says that the link leads to the server of a live class. */
export function linkWarnings(link: string, isClass = false): string[] {
  const reach = reachOf(link);
  return [
    ...(reach === 'anywhere' ? [] : [WARNINGS[reach]]),
    ...(reach === 'anywhere' && isClass ? [WARNINGS.class] : []),
    ...(link.length > LINK_SAFE_LENGTH ? [WARNINGS.long] : []),
  ];
}

export const addressWarnings = ({ address, formerAddress }: ClassAddress): string[] => [
  ...(reachOf(address) === 'computer' ? [WARNINGS.loopback] : []),
  ...(formerAddress === undefined ? [] : [WARNINGS.moved(formerAddress)]),
];
