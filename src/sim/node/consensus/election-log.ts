/** Changes of a role or the leader: the lines that etcd's Raft library logs, and the records for stories. */
import type { RaftNode } from '../../../cluster/raft/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import { recordStep } from './raft-steps.ts';

const MODULE = Object.freeze({ module: 'raft' });

export class ElectionLog {
  private last = { role: '', term: 0, leader: '' };

  update(runtime: Runtime, id: string, { role, term, leader }: RaftNode['core']): void {
    const { last } = this;
    const isSameRole = role === last.role && term === last.term;
    if (isSameRole && leader === last.leader) return;
    this.last = { role, term, leader };
    const log = (text: string, at = term) => runtime.log('info', `${text} at term ${at}`, MODULE);
    if (!isSameRole) {
      if (last.role === 'leader' && term === last.term)
        runtime.log('warning', `${id} stepped down to follower since quorum is not active`, MODULE);
      if (role === 'candidate') log(`${id} is starting a new election`, term - 1);
      log(`${id} became ${role}`);
      if (last.role === 'leader')
        recordStep(runtime, { kind: term === last.term ? 'quorum-lost' : 'deposed', term });
      if (role === 'candidate') recordStep(runtime, { kind: 'election-started', term });
      if (role === 'leader' && last.role === 'candidate')
        recordStep(runtime, { kind: 'wins', term });
    }
    if (leader === last.leader) return;
    if (leader === '') log(`raft.node: ${id} lost leader ${last.leader}`);
    else if (last.leader === '') log(`raft.node: ${id} elected leader ${leader}`);
    else log(`raft.node: ${id} changed leader from ${last.leader} to ${leader}`);
  }
}
