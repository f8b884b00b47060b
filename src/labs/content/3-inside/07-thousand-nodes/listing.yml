icon: Power
real-limit:
  step: time-a-rumor
  why: it needs a simulated swarm of at least 100 nodes
no-outline:
  power-off-a-rack: is about a rack, which the map of a large cluster highlights
