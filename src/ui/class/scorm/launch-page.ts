/** The script of the page that an LMS launches. It starts the session, and then opens the student's page. */
import { findApi, LmsSession, type LmsTerms } from './session.ts';

/** The LMS serves this page too. Any answer shows that the network is up, even a refusal of the method. */
const isReachable = () =>
  fetch(location.href, {
    method: 'HEAD',
    cache: 'no-store',
    redirect: 'manual',
    signal: AbortSignal.timeout(20_000),
  }).then(
    () => true,
    () => false,
  );

const assignment = document.getElementById('assignment')!.textContent;
const terms = JSON.parse(assignment) as LmsTerms;
const api = findApi(window);
const session = api && LmsSession.start(api, terms, isReachable);
// The prefix of all keys and databases, so that students who share a browser don't share work.
const scope = `drydock-lms/${terms.id}/${encodeURIComponent(session?.studentId ?? '')}/`;
window.drydockPackage = { assignment, scope, session };

addEventListener('pagehide', () => session?.leave());
// A page that returns from the back/forward cache has finished its session.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

const frame = document.createElement('iframe');
const lang = new URLSearchParams(location.search).get('lang');
frame.src = lang ? `drydock.html?${new URLSearchParams({ lang })}` : 'drydock.html';
frame.title = document.title;
frame.allow = 'fullscreen; clipboard-read; clipboard-write';
// untranslated: CSS
frame.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; border: 0';
document.body.replaceChildren(frame);
frame.focus();
