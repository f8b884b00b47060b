chapter: Write code
icon: Split
real-limit:
  step: make-the-replicas-agree
  why: its goals are tested on copies of a simulated cluster
