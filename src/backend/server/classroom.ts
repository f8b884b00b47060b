/**
 * The class's endpoints. Teachers list the clusters, end one, send an announcement, manage student lists, and get
 * the progress that students report. Viewing a cluster uses the page's regular WebSocket
 * with `?of=ID` (http.ts).
 */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { z } from 'zod';
import { english } from '../../lib/base/index.ts';
import type { ClassRoster } from '../../host/index.ts';
import { LAB_REPORT, PROGRESS_PATH, REPORT_LIMITS } from '../../labs/class/lab-report.ts';
import type { LabReports } from '../../labs/class/lab-report.ts';
import { isOwnOrigin, type Access } from './access.ts';
import { messageOf } from '../faults.ts';
import type { Options } from '../options.ts';
import type { Audit } from './audit.ts';
import type { Clusters } from './clusters.ts';
import { readNames } from './names.ts';
import { STUDENTS_MAX, TERMS } from './roster.ts';

const ANNOUNCEMENT = z.object({ text: z.string().trim().max(300) });

const IDS = z.array(z.string()).max(STUDENTS_MAX);
const ORDER = z.discriminatedUnion('verb', [
  z.object({
    verb: z.literal('add'),
    list: z.string().trim().min(1).max(40),
    names: z.string().max(50_000),
    terms: TERMS,
  }),
  z.object({ verb: z.literal('terms'), ids: IDS, terms: TERMS }),
  z.object({ verb: z.enum(['renew', 'remove']), ids: IDS }),
  z.object({ verb: z.enum(['open', 'close']) }),
]);

interface Tools {
  readonly access: Access;
  readonly clusters: Clusters;
  readonly audit: Audit;
  readonly options: Options;
}

export function serveClass(server: FastifyInstance, tools: Tools): void {
  const { access, clusters, audit, options } = tools;
  /** Rejects cross-site requests, and requests from anyone who is not a teacher. */
  const only = async (request: FastifyRequest, reply: FastifyReply) => {
    const isTeacher = access.member(request.headers)?.role === 'teacher';
    const isOwn = request.method === 'GET' || isOwnOrigin(request.headers, options.public);
    if (!isTeacher || !isOwn)
      await reply.code(403).send({ error: english`Only teachers can do this` });
  };
  server.get('/class', { preHandler: only }, ({ headers }) =>
    clusters.list?.(access.member(headers)!.id),
  );
  server.get(PROGRESS_PATH, { preHandler: only }, ({ headers }, reply) =>
    reply.header('Cache-Control', 'no-store').send(reportsOf(clusters, access.member(headers)!.id)),
  );
  takeReports(server, tools);
  server.post('/class/announcement', { preHandler: only }, (request, reply) => {
    const { success, data } = ANNOUNCEMENT.safeParse(request.body);
    if (!success)
      return reply.code(400).send({ error: 'An announcement can have at most 300 characters' });
    audit.note('teacher', 'announce', data.text);
    clusters.announce?.(data.text);
    return reply.code(204).send();
  });
  server.delete<{ Params: { id: string } }>(
    '/class/clusters/:id',
    { preHandler: only },
    async ({ params }, reply) => {
      await clusters.end?.(params.id, english`Your teacher deleted this cluster`);
      return reply.code(204).send();
    },
  );
  server.get('/class/pupils', { preHandler: only }, (_request, reply) =>
    reply.header('Cache-Control', 'no-store').send(rosterOf(tools)),
  );
  server.post('/class/pupils', { preHandler: only }, async ({ body }, reply) => {
    const { success, data, error } = ORDER.safeParse(body);
    if (!success) {
      const { path, message } = error.issues[0]!;
      return reply.code(400).send({ error: `${String(path.at(-1) ?? 'order')}: ${message}` });
    }
    try {
      await carryOut(data, tools);
    } catch (refusal) {
      return reply.code(400).send({ error: messageOf(refusal) });
    }
    audit.note('teacher', `pupils ${data.verb}`, 'ids' in data ? data.ids.join(' ') : '');
    return rosterOf(tools);
  });
}

/** Accepts students' lab progress reports. The student is identified by the request's cookie, not by its body. */
function takeReports(server: FastifyInstance, { access, clusters, options }: Tools): void {
  const progressOf = ({ headers }: FastifyRequest) => {
    const member = access.member(headers);
    const isAllowed = member?.role === 'student' && isOwnOrigin(headers, options.public);
    return isAllowed ? clusters.progressOf?.(member.id) : undefined;
  };
  // Reject unauthorized or too frequent reports before their body is read.
  const onRequest = async (request: FastifyRequest, reply: FastifyReply) => {
    const progress = progressOf(request);
    if (!progress)
      await reply.code(403).send({ error: 'Only students with a running cluster can do this' });
    else if (!progress.admit()) await reply.code(429).send({ error: 'Too many reports' });
  };
  server.post(PROGRESS_PATH, { onRequest, bodyLimit: REPORT_LIMITS.bytes }, (request, reply) => {
    const { success, data } = LAB_REPORT.safeParse(request.body);
    if (!success) return reply.code(400).send({ error: 'The report is invalid' });
    progressOf(request)?.take(data);
    return reply.code(204).send();
  });
}

function reportsOf(clusters: Clusters, teacher: string): LabReports {
  const reports = clusters.list?.(teacher).clusters.flatMap(({ id }) => {
    const report = clusters.progressOf?.(id)?.report;
    return report ? [[id, report] as const] : [];
  });
  return Object.fromEntries(reports ?? []);
}

function rosterOf({ access, clusters, options }: Tools): ClassRoster {
  const { pupils: students, open } = access.roster;
  const { diskBytes } = clusters;
  return {
    pupils: students.map((student) => {
      const { link: _, ...fields } = student;
      return { ...fields, token: access.tokenOf(student) };
    }),
    openToken: open.isOpen ? access.tokens.student : '',
    most: { machines: options['nodes-max'], ...(diskBytes === undefined ? {} : { diskBytes }) },
  };
}

async function carryOut(order: z.infer<typeof ORDER>, { access, clusters }: Tools): Promise<void> {
  const { roster } = access;
  switch (order.verb) {
    case 'add': {
      const names = readNames(order.names);
      if (roster.pupils.length + names.length > STUDENTS_MAX)
        throw new Error(english`Class lists can have at most ${STUDENTS_MAX} students in total.`);
      return roster.add(order.list, names, order.terms);
    }
    case 'terms':
      return roster.setTerms(order.ids, order.terms);
    case 'renew':
      return roster.renew(order.ids);
    case 'remove': {
      const ids = order.ids.filter((id) => roster.find(id));
      roster.remove(ids);
      for (const id of ids) await clusters.end?.(id, english`Your teacher deleted this cluster`);
      return;
    }
    case 'open':
    case 'close':
      return roster.setOpen(order.verb === 'open');
  }
}
