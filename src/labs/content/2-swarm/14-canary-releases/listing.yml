chapter: Go to production
icon: Split
no-outline:
  switch-back-to-version-a: changes what a file contains, or how an existing object behaves
