icon: Flag
real-limit:
  step: ship-the-notes-app
  why: its drills need the simulator
