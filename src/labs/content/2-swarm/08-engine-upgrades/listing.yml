chapter: Stay online
icon: CircleArrowUp
real-limit:
  step: upgrade-the-engine
  why: all nodes run the host's Docker Engine and cannot install another version
