/**
 * Streams an image archive that was dropped onto the page to its engine, because it may be too large for one
 * message.
 */
import { request as ask, type IncomingMessage } from 'node:http';
import type { FastifyInstance } from 'fastify';
import type { Options } from '../options.ts';
import { isOwnOrigin, ownerFor, type Access } from './access.ts';
import type { Clusters } from './clusters.ts';

interface Tools {
  readonly access: Access;
  readonly clusters: Clusters;
  readonly options: Options;
}

const TAR = 'application/x-tar';

export function serveArchives(server: FastifyInstance, { access, clusters, options }: Tools): void {
  server.addContentTypeParser(TAR, (_request, _body, done) => done(null));
  server.post<{ Params: { node: string } }>('/images/:node', async (request, reply) => {
    const { headers, params, query } = request;
    const member = access.member(headers);
    if (!member || !isOwnOrigin(headers, options.public))
      return reply.code(403).send({ message: 'open your join link first' });
    if (headers['content-type'] !== TAR)
      return reply.code(415).send({ message: `Content-Type must be ${TAR}` });
    const cluster = await clusters.visit(ownerFor(member, query));
    const machine = cluster?.machine(params.node);
    cluster?.noteUse?.();
    const answer = machine?.power === 'on' && (await load(machine.socket, request.raw));
    if (!answer) return reply.code(502).send({ message: 'the node is not responding' });
    return reply.code(answer.statusCode!).type('application/json').send(answer);
  });
}

function load(socketPath: string, archive: IncomingMessage): Promise<IncomingMessage | undefined> {
  return new Promise((resolve) => {
    const call = { method: 'POST', path: '/images/load?quiet=1', headers: { 'content-type': TAR } };
    const sent = ask({ socketPath, ...call }, resolve);
    // An engine may reject the archive before it has all arrived. Drain the rest, because the page sees the
    // response only after sending everything.
    sent.on('error', () => resolve(undefined)).on('close', () => archive.resume());
    archive.on('error', () => sent.destroy()).pipe(sent);
  });
}
