/** A student's progress in a course, from what this browser has stored. */
import { useEffect, useState } from 'react';
import type { Course, CourseLab, Week } from '../../../labs/format/course.ts';
import { readRecords } from '../../lab-state/lab-records.ts';
import { savedProgress } from '../student/records.ts';
import { assignmentId, type CourseWork } from './assignments.ts';

export type Standing =
  | { readonly kind: 'new' | 'done' }
  | { readonly kind: 'at-step' | 'passed'; readonly count: number; readonly of: number };

export async function readProgress() {
  return { labs: readRecords(), assignments: await savedProgress() };
}
export type Progress = Awaited<ReturnType<typeof readProgress>>;

/** Without `lab`, the standing in the week's assignment. */
export function standingIn(progress: Progress, work: CourseWork, lab?: CourseLab): Standing {
  if (lab && !lab.files) {
    const { isDone, step = 0, steps = 0 } = progress.labs[lab.id] ?? {};
    if (isDone) return { kind: 'done' };
    return step > 0 && step < steps
      ? { kind: 'at-step', count: step + 1, of: steps }
      : { kind: 'new' };
  }
  const saved = progress.assignments.get(assignmentId({ ...work, ...(lab && { practice: lab }) }));
  if (!saved) return { kind: 'new' };
  return saved.passed === saved.of
    ? { kind: 'done' }
    : { kind: 'passed', count: saved.passed, of: saved.of };
}

/** Counts the labs and assignments of these weeks. */
export function tally(progress: Progress, course: Course, weeks: readonly Week[]) {
  const all = weeks.flatMap((week) => [
    ...week.labs.map((lab) => standingIn(progress, { course, week }, lab)),
    ...(week.assignment.length > 0 ? [standingIn(progress, { course, week })] : []),
  ]);
  return { done: all.filter(({ kind }) => kind === 'done').length, of: all.length };
}

/** Reads the progress again whenever the student comes back from a lab. */
export function useProgress(first: Progress): Progress {
  const [progress, setProgress] = useState(first);
  useEffect(() => {
    const refresh = () => void readProgress().then(setProgress);
    document.addEventListener('visibilitychange', refresh);
    return () => document.removeEventListener('visibilitychange', refresh);
  }, []);
  return progress;
}
