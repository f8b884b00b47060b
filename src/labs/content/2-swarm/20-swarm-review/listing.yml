no-outline:
  task-add-a-secret: leaves the name of the new object open
