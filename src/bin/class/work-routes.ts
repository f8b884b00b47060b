/**
 * The routes by which a student's page stores and retrieves its own work, and the teacher collects and grades
 * it.
 */
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import {
  BOOK_PATH,
  COPIES_PATH,
  HANDED_IN,
  LIMITS,
  readSubmission,
  WORK_PATH,
} from '../../labs/class/index.ts';
import type { ListedCopy } from '../../labs/class/index.ts';
import { BOOK_MAX_BYTES, checkedRecord, TO_FOLDER } from '../../labs/gradebook/index.ts';
import type { Classroom } from './classroom.ts';
import { assignmentsIn, type ClassStore } from './store.ts';

export const tokenOf = ({ headers }: FastifyRequest): string =>
  headers.authorization?.replace('Bearer ', '') ?? '';

const refuse = (reply: FastifyReply) => reply.code(403).send();

export function serveWork(app: FastifyInstance, classroom: Classroom, store: ClassStore): void {
  const placeOf = (request: FastifyRequest) => {
    const { id } = request.params as { id: string };
    const student = classroom.withToken(tokenOf(request));
    const assignment = assignmentsIn(store.state).find((each) => each.id === id);
    return student && assignment && { student, assignment };
  };
  app.get(`${WORK_PATH}:id`, async (request, reply) => {
    const place = placeOf(request);
    if (!place) return refuse(reply);
    const texts = await store.work.read(place.student.id, place.assignment.id);
    return reply.header('cache-control', 'no-store').send(texts.at(-1) ?? '');
  });
  app.post(`${WORK_PATH}:id`, {
    bodyLimit: LIMITS.workBytes,
    // Reject a stranger's upload before its body is read.
    onRequest: async (request, reply) => (placeOf(request) ? undefined : refuse(reply)),
    handler: async (request, reply) => {
      const place = placeOf(request);
      const text = request.body as string;
      const isHandedIn = request.url.endsWith(HANDED_IN);
      if (!place) return refuse(reply);
      try {
        readSubmission(text, place.assignment);
      } catch {
        return reply.code(400).send();
      }
      try {
        await store.work.write(place.student.id, place.assignment.id, text, isHandedIn);
      } catch (error) {
        classroom.reportUnsaved(error as Error);
        return reply.code(503).send();
      }
      return reply.code(204).send();
    },
  });
}

export function serveCopies(app: FastifyInstance, classroom: Classroom, store: ClassStore): void {
  app.get(`${COPIES_PATH}:id/:seat?`, async (request, reply) => {
    if (!classroom.isTeacher(tokenOf(request))) return refuse(reply);
    const { id, seat } = request.params as { id: string; seat?: string };
    const { students } = store.state;
    void reply.header('cache-control', 'no-store');
    if (!assignmentsIn(store.state).some((each) => each.id === id)) return reply.code(404).send();
    if (seat !== undefined) {
      const texts = students.some((each) => each.id === seat)
        ? await store.work.read(seat, id)
        : [];
      return texts.length > 0 ? texts : reply.code(404).send();
    }
    const copies = students.map(async ({ id: seat, name }): Promise<ListedCopy[]> => {
      const version = await store.work.version(seat, id);
      return version === undefined ? [] : [{ seat, name, version }];
    });
    return (await Promise.all(copies)).flat();
  });
}

export function serveBook(app: FastifyInstance, classroom: Classroom, store: ClassStore): void {
  app.post(BOOK_PATH, {
    bodyLimit: BOOK_MAX_BYTES,
    // Reject a stranger's request before its body is read.
    onRequest: async (request, reply) =>
      classroom.isTeacher(tokenOf(request)) ? undefined : refuse(reply),
    handler: async (request, reply) => {
      let exchange;
      try {
        const { since, records, edits } = TO_FOLDER.parse(JSON.parse(request.body as string));
        exchange = store.book.exchange(since, records.map(checkedRecord), edits);
      } catch {
        return reply.code(400).send();
      }
      return exchange.catch(({ message }: Error) => reply.code(503).send(message));
    },
  });
}
