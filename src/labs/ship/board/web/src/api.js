// Where the browser finds the API. With '', it asks the server that sent the page.
const API = '@origin@';

export async function call(method, path, body) {
  const json = body && {
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  };
  const response = await fetch(`${API}/api${path}`, { method, ...json });
  if (response.status === 400) throw new Error((await response.json()).error);
  if (!response.ok) throw new Error(`The API answered with status ${response.status}.`);
  return response.status === 204 ? undefined : response.json();
}

export const loadBoard = () => Promise.all([call('GET', '/links'), call('GET', '/status')]);

// Start loading while React is still starting.
export const firstLoad = loadBoard();
