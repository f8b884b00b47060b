/**
 * Opening a link: which user a browser becomes. Clusters belong to users, and a school's browsers are shared, so a
 * browser that returns by the class link is asked whose cluster to open.
 */
import type { IncomingHttpHeaders } from 'node:http';
import type { EarlierCluster } from '../../host/index.ts';
import type { Access, Member } from './access.ts';
import type { Clusters } from './clusters.ts';

/** The most users that a browser remembers, which keeps their cookie under 3 kB. */
const USERS_MAX = 40;

export type Joining =
  | { readonly member: Member; readonly remembered: readonly Member[] }
  | { readonly choices: readonly EarlierCluster[] };

/**
 * A personal link always switches to its student. The teacher's link switches back to the same teacher, and a
 * teacher who tries the class link stays the teacher. `answer` is the ID of one of the choices, or `new`.
 */
export function identify(
  { access, clusters }: { readonly access: Access; readonly clusters: Pick<Clusters, 'earlier'> },
  joined: Member,
  headers: IncomingHttpHeaders,
  answer?: string,
): Joining {
  const isNamed = ({ id }: Member) => access.roster.find(id) !== undefined;
  const present = access.member(headers);
  const known = present && !isNamed(present) ? [present] : [];
  const users = distinct([...known, ...access.remembered(headers)]);
  const teachers = users.filter(({ role }) => role === 'teacher').slice(0, 1);
  const students = users.filter(({ id, role }) => role === 'student' && clusters.earlier?.(id));
  const become = (member: Member): Joining => {
    const own = isNamed(member) ? [] : [member];
    return { member, remembered: distinct([...own, ...teachers, ...students]).slice(0, USERS_MAX) };
  };
  if (isNamed(joined)) return become(joined);
  // Without a cluster, the present user has nothing that the next one could take or lose.
  const [fresh = joined] = known.filter((user) => !students.includes(user));
  if (joined.role === 'teacher' || present?.role === 'teacher')
    return become(teachers[0] ?? { id: fresh.id, role: 'teacher' });
  if (students.length === 0 || answer === 'new') return become(fresh);
  const chosen = students.find(({ id }) => id === answer);
  return chosen ? become(chosen) : { choices: students.map(({ id }) => clusters.earlier!(id)!) };
}

const distinct = (users: readonly Member[]) =>
  users.filter(({ id }, i) => users.findIndex((other) => other.id === id) === i);
