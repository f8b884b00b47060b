/** Clean nodes for a lab. `GET /reset?nodes=N` says whether a reset would change anything, and `POST` does it. */
import type { FastifyInstance } from 'fastify';
import { messageOf } from '../faults.ts';
import type { Options } from '../options.ts';
import { isOwnOrigin, type Access } from './access.ts';
import type { Audit } from './audit.ts';
import type { Clusters } from './clusters.ts';

interface Tools {
  readonly access: Access;
  readonly audit: Audit;
  readonly clusters: Clusters;
  readonly options: Options;
}

export function serveReset(server: FastifyInstance, tools: Tools): void {
  const { access, audit, clusters, options } = tools;
  server.route<{ Querystring: { nodes?: string } }>({
    method: ['GET', 'POST'],
    url: '/reset',
    async handler({ method, headers, query }, reply) {
      const member = access.member(headers);
      if (!member || (method === 'POST' && !isOwnOrigin(headers, options.public)))
        return reply.code(403).send({ message: 'open your join link first' });
      const nodes = Number(query.nodes);
      if (!Number.isInteger(nodes) || nodes < 1)
        return reply.code(400).send({ message: 'nodes must be a whole number, at least 1' });
      const cluster = await clusters.visit(member.id);
      if (!cluster?.reset)
        return reply.code(404).send({ message: 'you have no cluster of your own' });
      void reply.header('Cache-Control', 'no-store');
      if (method !== 'POST') return { isNeeded: cluster.needsReset!(nodes) };
      audit.note(member.id, 'reset', `nodes: ${nodes}`);
      return cluster.reset(nodes).then(
        () => ({}),
        (error: unknown) => reply.code(500).send({ message: messageOf(error) }),
      );
    },
  });
}
