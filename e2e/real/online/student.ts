/** A student of the online tests who needs no browser, with one node. */
import { comeTo, enter, typeAt } from '../../../tools/real/member.ts';
import { linkOf } from './harness.ts';

export const newStudent = (): Promise<string> => enter(linkOf('student'));

/** Runs a command on the node of the student with this cookie, and returns its output. */
export async function runAs(cookie: string, line: string): Promise<string> {
  const host = await comeTo(linkOf('student'), 1, cookie);
  const text = await typeAt(host, 'node1', line);
  await host.stop();
  console.log(`$ ${line}\n${text}`);
  return text;
}
