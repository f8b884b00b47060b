/** A short lab for testing exams. Everything that students must not get contains the word "classified". */
import { EXAM_SETTINGS, type Assignment } from '../../labs/class/index.ts';

export const SMALL_EXAM = `---
format: 2
title: Midterm
nodes: 1
ending: A classified ending.
---
## Serve a page

<!-- A classified note. -->

~~~task
Run \`nginx:1.28\` as \`web\`, publish it on port 8080, and request its page.
~~~
~~~check
container web is running on node1
[nginx answered] node1 got an answer from port 8080
node1 printed "Welcome to nginx!" or "classified"
~~~
~~~hint
A classified hint.
~~~
~~~solution
node1$ docker run -d --name web -p 8080:80 -l classified nginx:1.28
wait 2
node1$ curl -s localhost:8080
~~~
## Files

Think of a container without volumes. <!-- classified -->

~~~question
Where does a new file go?
- [ ] Into the image
  - Some classified feedback.
- [x] Into the writable layer
- [ ] Into the registry
> A classified explanation.
~~~

A classified discussion.

~~~recap
A classified recap.
~~~
`;

export const examOf = (text: string, counted: number[]): Assignment => ({
  drydock: 'assignment',
  id: 'midterm1',
  title: 'Midterm',
  ...EXAM_SETTINGS,
  labs: [{ files: [['lab.md', text]], counted }],
});
