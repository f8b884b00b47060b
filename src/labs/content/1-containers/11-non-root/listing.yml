icon: Lock
errors:
  - permission denied
  - operation not permitted
  - EACCES
no-outline:
  give-the-user-access: changes what a file contains, or how an existing object behaves
