chapter: Recover nodes
