/**
 * A mock of Moodle's SCORM 1.2 player. It posts only changed values, marks them as sent before it posts,
 * turns scores into numbers, and answers "true" after a network error. After a final status, a launch is a
 * review without credit.
 */

export interface MoodleServer {
  /** The values that have arrived. */
  readonly stored: Record<string, string>;
  /** `refusing` answers with status 503, and `dropping` loses the connection. */
  state: 'up' | 'refusing' | 'dropping';
  finishes: number;
}

/** The API of one launch. It uses nothing from outside, because browser tests pass its text to the page. */
export function moodleApi(server: MoodleServer) {
  const entry = server.stored['cmi.core.lesson_status'] ? 'resume' : 'ab-initio';
  const isOver = /^(completed|passed|failed)$/.test(server.stored['cmi.core.lesson_status'] ?? '');
  const values: Record<string, string> = {
    'cmi.core.entry': entry,
    'cmi.core.credit': isOver ? 'no-credit' : 'credit',
    ...server.stored,
  };
  const sent = { ...values };
  const post = () => {
    const changed = Object.entries(values).filter(([name, value]) => sent[name] !== value);
    Object.assign(sent, values);
    if (server.state === 'up') Object.assign(server.stored, Object.fromEntries(changed));
    return String(server.state !== 'refusing');
  };
  return {
    LMSInitialize: () => 'true',
    LMSGetValue: (name: string) => values[name] ?? '',
    LMSSetValue(name: string, value: string) {
      const isScore = name.startsWith('cmi.core.score.');
      if (isScore && !(Number(value) >= 0 && Number(value) <= 100)) return 'false';
      values[name] = isScore ? String(Number(value)) : value;
      return 'true';
    },
    LMSCommit: post,
    LMSFinish() {
      server.finishes++;
      return post();
    },
  };
}
