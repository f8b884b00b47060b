chapter: How managers agree
icon: Vote
errors:
  - the swarm does not have a leader
  - context deadline exceeded
