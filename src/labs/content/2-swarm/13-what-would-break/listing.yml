icon: Power
real-limit:
  step: survive-a-crash
  why: its goals are tested on copies of a simulated cluster
no-outline:
  keep-the-orders-on-their-node: changes what a file contains, or how an existing object behaves
  survive-a-broken-release: changes what a file contains, or how an existing object behaves
  survive-a-crash: would give its answer away
