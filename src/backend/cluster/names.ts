/** A LAN's DNS server (RFC 1035). It has only IPv4 addresses, and returns NXDOMAIN for unknown names. */

/** Gives a name's address; undefined if there is no such name. It rejects if it can't tell. */
export type AddressOf = (name: string) => string | undefined | Promise<string | undefined>;

const HEADER = 12;
const LABEL_MAX = 63;
/**
 * The DNS header flags of every reply: it is a response, it is authoritative, and recursion is available.
 */
const ANSWER = 0x8480;
const WANTS_RECURSION = 0x0100;
const SERVER_FAILURE = 2;
const NO_SUCH_NAME = 3;
const TYPE_A = 1;
const TYPE_AAAA = 28;
/**
 * The answer record: a pointer to the question's name, type A, class IN, a TTL of one minute, and four bytes
 * of data.
 */
const RECORD = [0xc0, HEADER, 0, TYPE_A, 0, 1, 0, 0, 0, 60, 0, 4];

/** Builds the response to a DNS query. Returns undefined unless the packet is a single standard query. */
export async function answerName(
  packet: Buffer,
  addressOf: AddressOf,
): Promise<Buffer | undefined> {
  if (packet.length < HEADER || packet[2]! >> 3 !== 0 || packet.readUInt16BE(4) !== 1)
    return undefined;
  const labels: string[] = [];
  let at = HEADER;
  for (let size = packet[at]; size && size <= LABEL_MAX; size = packet[at]) {
    labels.push(packet.toString('latin1', at + 1, at + 1 + size));
    at += 1 + size;
  }
  const end = at + 5;
  if (packet[at] !== 0 || end > packet.length) return undefined;
  const name = labels.join('.').toLowerCase();
  const type = packet.readUInt16BE(at + 1);
  // A service's record, such as the SRV record _http._tcp.HOST that apt asks for, is no host to look up.
  const isHost = type === TYPE_A || type === TYPE_AAAA || !name.startsWith('_');
  let code = NO_SUCH_NAME;
  const address = await Promise.resolve(isHost ? addressOf(name) : undefined).catch(() => {
    code = SERVER_FAILURE;
    return undefined;
  });
  const hasAnswer = address !== undefined && type === TYPE_A;
  const record = hasAnswer ? [...RECORD, ...address.split('.').map(Number)] : [];
  const answer = Buffer.concat([packet.subarray(0, end), Buffer.from(record)]);
  const flags = ANSWER | (packet.readUInt16BE(2) & WANTS_RECURSION);
  answer.writeUInt16BE(address === undefined ? flags | code : flags, 2);
  answer.fill(0, 6, HEADER).writeUInt16BE(hasAnswer ? 1 : 0, 6);
  return answer;
}
