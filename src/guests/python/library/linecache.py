# Lines of files, with the interface of CPython's.
#@ -
cache = {}
def getlines(filename, module_globals=None):
    if filename not in cache:
        from _class import module_source
        own = module_source(str(filename).partition('/lib/python3.')[2].partition('/')[2].removesuffix('.py').replace('/', '.'))
        if own is not None:
            return [line.partition(' #@ ')[0] + '\n' for line in own.splitlines()]
        try:
            with open(filename, encoding='utf-8') as file:
                cache[filename] = file.readlines()
        except (OSError, UnicodeDecodeError, TypeError):
            return []
    return cache[filename]
def getline(filename, lineno, module_globals=None):
    lines = getlines(filename)
    return lines[lineno - 1] if 1 <= lineno <= len(lines) else ''
def clearcache():
    cache.clear()
def checkcache(filename=None):
    cache.clear()
updatecache = getlines
