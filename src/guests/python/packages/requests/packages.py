# The old address of urllib3: requests.packages.urllib3.
import sys
import urllib3

for _name in ('urllib3', 'urllib3.exceptions', 'urllib3.util', 'urllib3.util.retry'):
    sys.modules['requests.packages.' + _name] = sys.modules[_name]
