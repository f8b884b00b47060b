/** The talk page's start screen, where the user chooses a file. */
import { onLanguageChange, t } from '../../../i18n/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';

// untranslated: a talk's source
const SAMPLE = `# Why a swarm has three managers

---

## They vote

\`\`\`cluster raft
docker swarm init --advertise-addr eth0
node2$ docker swarm join --token {manager-token} 192.168.0.11:2377
node3$ docker swarm join --token {manager-token} 192.168.0.11:2377
wait the swarm has 3 ready nodes
> The leader crashes
node2$ chaos crash node1
\`\`\`
`;

export function welcome(show: (text: string) => void, trouble = () => ''): HTMLElement {
  const place = document.createElement('main');
  place.className = 'welcome';
  const title = document.createElement('h1');
  const told = document.createElement('p');
  const field = document.createElement('input');
  const sample = document.createElement('pre');
  const button = document.createElement('button');
  const word = () => {
    title.textContent = t`A talk with live clusters`;
    const advice = t`Choose a Markdown file, or drop it here. Separate slides with a line of ---:`;
    told.textContent = `${trouble()} ${advice}`.trim();
    field.ariaLabel = t`Talk file`;
    button.textContent = t`Show this example`;
    if (place.isConnected) document.title = t`Drydock: a talk`;
  };
  word();
  onLanguageChange(word);
  told.setAttribute('role', 'status');
  field.type = 'file';
  field.accept = '.md,.markdown,.txt';
  sample.translate = false;
  sample.textContent = SAMPLE;
  button.type = 'button';
  button.onclick = () => show(SAMPLE);
  const take = (file: File | undefined) => void (file && readTextFile(file).then(show));
  field.onchange = () => take(field.files?.[0]);
  place.ondragover = (event) => event.preventDefault();
  place.ondrop = (event) => {
    event.preventDefault();
    take(event.dataTransfer?.files[0]);
  };
  place.append(title, told, field, sample, button);
  return place;
}
