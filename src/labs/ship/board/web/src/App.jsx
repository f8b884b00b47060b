import { useEffect, useState } from 'react';
import { call, loadBoard } from './api.js';

export function App({ firstLoad }) {
  const [[links, status], setBoard] = useState([[]]);
  const [error, setError] = useState('');
  const report = ({ message }) => setError(message);

  useEffect(() => {
    firstLoad.then(setBoard, report);
  }, [firstLoad]);

  function change(method, path, body) {
    setError('');
    call(method, path, body).then(loadBoard).then(setBoard, report);
  }

  return (
    <main>
      <h1>Link board</h1>
      <form action={(data) => change('POST', '/links', Object.fromEntries(data))}>
        <input name="title" placeholder="Title" aria-label="Title" required />
        <input name="url" placeholder="https://" aria-label="URL" type="url" required />
        <button>Add</button>
      </form>
      {error && <p role="alert">{error}</p>}
      {status && links.length === 0 && <p>No links yet. Add the first one.</p>}
      <ol>
        {links.map((link) => (
          <Link key={link.id} link={link} change={change} />
        ))}
      </ol>
      {status && (
        <footer>
          Version {status.version}, served by {status.host}.{' '}
          {status.storage === 'memory' && 'There is no database, so links are kept in memory.'}
        </footer>
      )}
    </main>
  );
}

function Link({ link: { id, title, url, votes }, change }) {
  return (
    <li>
      <button aria-label={`Vote for ${title}`} onClick={() => change('POST', `/links/${id}/vote`)}>
        ▲ {votes}
      </button>
      <a href={url}>
        {title} <small>{url.split('/')[2]}</small>
      </a>
      <button aria-label={`Remove ${title}`} onClick={() => change('DELETE', `/links/${id}`)}>
        ×
      </button>
    </li>
  );
}
