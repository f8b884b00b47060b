/** What is typed and what is seen: part 2 of e2e/conversations. */
import { playConversations } from './testdata/play-conversations';

playConversations(2, 2);
