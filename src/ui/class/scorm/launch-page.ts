/** The script of the page that an LMS launches. It starts the session, and then opens the student's page. */
import { findApi, LmsSession } from './session';

const assignment = document.getElementById('assignment')!.textContent;
const { id } = JSON.parse(assignment) as { id: string };
const api = findApi(window);
const session = api && LmsSession.start(api, id);
const scope = `drydock-lms/${id}/${encodeURIComponent(session?.studentId ?? '')}/`;
window.drydockPackage = { assignment, scope, session };

addEventListener('pagehide', () => session?.finish());
// A page that returns from the back/forward cache has finished its session.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

const frame = document.createElement('iframe');
frame.src = 'drydock.html';
frame.title = document.title;
frame.allow = 'fullscreen; clipboard-read; clipboard-write';
frame.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
document.body.replaceChildren(frame);
frame.focus();
