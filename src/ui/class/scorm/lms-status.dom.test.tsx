/** The assignment dialog of a SCORM package, in a browser that lacks the student's earlier work. */
import { render } from '@testing-library/react';
import { expect, onTestFinished, test } from 'vitest';
import { expectText } from '../../../testing/dom.ts';
import { writeAssignment } from '../../../labs/class/index.ts';
import { assignmentOf } from '../../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../../testing/class/small-lab.ts';
import { LmsSession, type ScormApi } from './session.ts';

test('steps that the LMS has as passed count, and Hand in says that it lacks them', async () => {
  const assignment = assignmentOf([[['lab.md', SMALL_LAB]], [['lab.md', SMALL_LAB]]]);
  const stored: Record<string, string> = {
    'cmi.core.student_name': 'Ann',
    'cmi.core.score.raw': '66',
    'cmi.suspend_data': `${assignment.id}:111010:a`,
  };
  const succeed = () => 'true';
  const api: ScormApi = {
    LMSInitialize: succeed,
    LMSGetValue: (name) => stored[name],
    LMSSetValue: succeed,
    LMSCommit: succeed,
    LMSFinish: succeed,
  };
  const session = LmsSession.start(api, assignment, async () => true);
  const bridge = { assignment: writeAssignment(assignment), scope: '', session };
  window.drydockPackage = bridge;
  onTestFinished(() => void delete window.drydockPackage);
  const { followLms } = await import('./follow-lms.ts');
  const { Worksheet } = await import('../student/Worksheet.tsx');
  await followLms(bridge);
  render(<Worksheet />);
  await expectText(/3 of 3 steps.*1 of 3 steps.*Recorded in your LMS: 4 of 6 steps/);
  await expectText('This browser has the work for only 0 of them');
  expect(document.body.textContent).not.toContain('Doesn’t count yet');
});
