icon: Timer
real-limit:
  step: slow-only-the-database
  why: only the simulator can record and delay a service's calls
