icon: Cylinder
no-outline:
  remove-unused-volumes: only stops or removes something on one host
  spot-an-anonymous-volume: leaves the name of the new object open
