/** The entries of /etc/services for the ports that learners try. */
import { wordTable } from '../../../lib/base/index.ts';

/** Names, port and protocol. An entry without a protocol has both TCP and UDP. */
const TABLE = `
ftp-data:20/tcp ftp:21/tcp ssh:22/tcp telnet:23/tcp smtp,mail:25/tcp whois:43/tcp domain:53
bootps:67/udp bootpc:68/udp tftp:69/udp http,www:80/tcp kerberos:88 pop3:110/tcp sunrpc:111
ntp:123/udp netbios-ns:137/udp netbios-dgm:138/udp netbios-ssn:139/tcp imap2,imap:143/tcp snmp:161
snmp-trap:162 bgp:179/tcp ldap:389 https:443 microsoft-ds:445/tcp submissions,smtps:465/tcp
isakmp:500/udp syslog:514/udp submission:587/tcp ipp:631/tcp ldaps:636 rsync:873/tcp ftps:990/tcp
imaps:993/tcp pop3s:995/tcp socks:1080/tcp openvpn:1194 ms-sql-s:1433/tcp radius:1812 nfs:2049
iscsi-target:3260/tcp mysql:3306/tcp ms-wbt-server:3389/tcp svn:3690/tcp ipsec-nat-t:4500/udp
sip:5060 mdns:5353/udp postgresql,postgres:5432/tcp amqps:5671/tcp amqp:5672/tcp redis:6379/tcp
http-alt:8080/tcp git:9418/tcp zabbix-agent:10050/tcp`;

const ENTRIES = TABLE.trim()
  .split(/\s/)
  .map((entry) => {
    const [names = '', port = '', protocol = ''] = entry.split(/[:/]/);
    return { names: names.split(','), port, protocol };
  });

export const SERVICES: Readonly<Record<string, string>> = wordTable(
  Object.fromEntries(ENTRIES.map(({ names, port }) => [port, names[0]!])),
);

export const serviceNamed = (name: string) => ENTRIES.find(({ names }) => names.includes(name));

/** Parses a port number or a service name. */
export function portOf(word: string): number | undefined {
  const port = /^\d+$/.test(word) ? word : serviceNamed(word)?.port;
  return Number(port) <= 65535 ? Number(port) : undefined;
}
