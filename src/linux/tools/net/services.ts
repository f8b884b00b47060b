/** The entries of /etc/services for the ports that learners try. */
import { wordTable } from '../../../lib/base';

export const SERVICES: Readonly<Record<string, string>> = wordTable({
  ...{ 21: 'ftp', 22: 'ssh', 23: 'telnet', 25: 'smtp', 53: 'domain', 80: 'http', 389: 'ldap' },
  ...{ 443: 'https', 3306: 'mysql', 5432: 'postgresql', 5672: 'amqp', 6379: 'redis' },
  8080: 'http-alt',
});

/** Parses a port number or a service name. */
export function portOf(word: string): number | undefined {
  const port = /^\d+$/.test(word)
    ? word
    : Object.keys(SERVICES).find((key) => SERVICES[key] === word);
  return Number(port) <= 65535 ? Number(port) : undefined;
}
