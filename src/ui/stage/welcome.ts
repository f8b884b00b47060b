/** Where no talk is named: a place for its file. */
import { readTextFile } from '../share/text-file';

const SAMPLE = `# Why a swarm has three managers

---

## They vote

\`\`\`cluster raft
docker swarm init --advertise-addr eth0
node2$ docker swarm join --token {manager-token} 192.168.0.11:2377
node3$ docker swarm join --token {manager-token} 192.168.0.11:2377
wait the swarm has 3 ready nodes
> The leader loses its power
node2$ chaos crash node1
\`\`\`
`;

export function welcome(show: (text: string) => void, trouble = ''): void {
  const place = document.createElement('main');
  place.className = 'welcome';
  const [title, told, field, sample, button] = [
    document.createElement('h1'),
    document.createElement('p'),
    document.createElement('input'),
    document.createElement('pre'),
    document.createElement('button'),
  ];
  title.textContent = 'A talk with live clusters';
  told.textContent =
    `${trouble} Choose its Markdown file, or drop it here. Lines --- part the slides:`.trim();
  told.setAttribute('role', 'status');
  field.type = 'file';
  field.accept = '.md,.markdown,.txt';
  field.ariaLabel = 'File of the talk';
  sample.textContent = SAMPLE;
  button.type = 'button';
  button.textContent = 'Show this one';
  button.onclick = () => show(SAMPLE);
  const take = (file: File | undefined) => void (file && readTextFile(file).then(show));
  field.onchange = () => take(field.files?.[0]);
  place.ondragover = (event) => event.preventDefault();
  place.ondrop = (event) => {
    event.preventDefault();
    take(event.dataTransfer?.files[0]);
  };
  place.append(title, told, field, sample, button);
  document.body.replaceChildren(place);
}
