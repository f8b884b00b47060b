# Names of packages as indexes compare them.
#@ -
import re

def canonicalize_name(name):
    return re.sub(r'[-_.]+', '-', name).lower()
