/** What is typed and what is seen: part 1 of e2e/conversations. */
import { playConversations } from './testdata/play-conversations';

playConversations(1, 2);
