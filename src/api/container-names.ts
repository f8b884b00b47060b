/** Random container names: an adjective and a scientist (moby `pkg/namesgenerator`). */
import type { RandomStream } from '../lib/base/index.ts';

const LEFT =
  'admiring adoring affectionate agitated amazing angry awesome beautiful blissful bold boring brave ' +
  'busy charming clever cool compassionate competent condescending confident cranky crazy dazzling ' +
  'determined distracted dreamy eager ecstatic elastic elated elegant eloquent epic exciting fervent ' +
  'festive flamboyant focused friendly frosty funny gallant gifted goofy gracious great happy hardcore ' +
  'heuristic hopeful hungry infallible inspiring interesting intelligent jolly jovial keen kind ' +
  'laughing loving lucid magical mystifying modest musing naughty nervous nice nifty nostalgic ' +
  'objective optimistic peaceful pedantic pensive practical priceless quirky quizzical recursing ' +
  'relaxed reverent romantic sad serene sharp silly sleepy stoic strange stupefied suspicious sweet ' +
  'tender thirsty trusting unruffled upbeat vibrant vigilant vigorous wizardly wonderful xenodochial ' +
  'youthful zealous zen';
const RIGHT =
  'agnesi albattani allen almeida antonelli archimedes ardinghelli aryabhata austin babbage banach ' +
  'banzai bardeen bartik bassi beaver bell benz bhabha bhaskara black blackburn blackwell bohr booth ' +
  'borg bose bouman boyd brahmagupta brattain brown buck burnell cannon carson cartwright carver cerf ' +
  'chandrasekhar chaplygin chatelet chatterjee chaum chebyshev clarke cohen colden cori cray curie ' +
  'curran darwin davinci dewdney dhawan diffie dijkstra dirac driscoll dubinsky easley edison einstein ' +
  'elbakyan elgamal elion ellis engelbart euclid euler faraday feistel fermat fermi feynman franklin ' +
  'gagarin galileo galois ganguly gates gauss germain goldberg goldstine goldwasser golick goodall ' +
  'gould greider grothendieck haibt hamilton haslett hawking heisenberg hellman hermann herschel hertz ' +
  'heyrovsky hodgkin hofstadter hoover hopper hugle hypatia ishizaka jackson jang jemison jennings ' +
  'jepsen johnson joliot jones kalam kapitsa kare keldysh keller kepler khayyam khorana kilby kirch ' +
  'knuth kowalevski lalande lamarr lamport leakey leavitt lederberg lehmann lewin lichterman liskov ' +
  'lovelace lumiere mahavira margulis matsumoto maxwell mayer mccarthy mcclintock mclaren mclean ' +
  'mcnulty meitner mendel mendeleev meninsky merkle mestorf mirzakhani montalcini moore morse moser ' +
  'murdock napier nash neumann newton nightingale nobel noether northcutt noyce panini pare pascal ' +
  'pasteur payne perlman pike poincare poitras proskuriakova ptolemy raman ramanujan rhodes ride ' +
  'ritchie robinson roentgen rosalind rubin saha sammet sanderson satoshi shamir shannon shaw shirley ' +
  'shockley shtern sinoussi snyder solomon spence stonebraker sutherland swanson swartz swirles ' +
  'taussig tesla tharp thompson torvalds tu turing varahamihira vaughan vaughn villani visvesvaraya ' +
  'volhard wescoff wilbur wiles williams williamson wilson wing wozniak wright wu yalow yonath zhukovsky';

const ADJECTIVES = LEFT.split(' ');
const SURNAMES = RIGHT.split(' ');

/** Generates a name. With `retry`, a digit is appended. */
export function randomContainerName(random: RandomStream, retry: boolean): string {
  const name = `${random.pick(ADJECTIVES)}_${random.pick(SURNAMES)}`;
  // Moby never generates this name, because "Steve Wozniak is not boring".
  if (name === 'boring_wozniak') return randomContainerName(random, retry);
  return retry ? `${name}${random.below(10)}` : name;
}

/** Whether the engine could have generated a container's name, which `my_app` only resembles. */
export function isGeneratedName(name: string): boolean {
  const [, adjective = '', surname = ''] = /^\/?([a-z]+)_([a-z]+)\d?$/.exec(name) ?? [];
  return ADJECTIVES.includes(adjective) && SURNAMES.includes(surname);
}
