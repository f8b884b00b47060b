chapter: Containers
