# --junitxml: the results as build servers read them.
#@ -
import os
import re
import socket
import time
from datetime import datetime, timezone
from .terminal import reason_of

def _escaped(text):
    text = re.sub('[\x00-\x08\x0b\x0c\x0e-\x1f]', lambda found: '#x%02X' % ord(found.group()), str(text))
    return text.replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;')

def _tag(tag, inner='', **attributes):
    words = ''.join([' %s="%s"' % (name, _escaped(value).replace('"', '&quot;').replace('\n', '&#10;')) for name, value in attributes.items()])
    return '<%s%s>%s</%s>' % (tag, words, inner, tag) if inner else '<%s%s />' % (tag, words)

def _properties(pairs):
    return _tag('properties', ''.join([_tag('property', name=name, value=value) for name, value in pairs])) if pairs else ''

def _outcome(report):
    if report.passed:
        return ''
    if hasattr(report, 'wasxfail'):
        return _tag('skipped', type='pytest.xfail', message=reason_of(report))
    if report.skipped:
        if report.when == 'collect':
            return _tag('skipped', _escaped(report.longrepr), message='collection skipped')
        return _tag('skipped', _escaped('%s:%d: %s' % (*report.longrepr[:2], reason_of(report))), type='pytest.skip', message=reason_of(report))
    crash = getattr(report.longrepr, 'reprcrash', None)
    message = crash.message if crash else str(report.longrepr)
    if report.when != 'call':
        message = 'collection failure' if report.when == 'collect' else 'failed on %s with "%s"' % (report.when, message)
    return _tag('failure' if report.when == 'call' else 'error', _escaped(report.longrepr), message=message)

def write_xml(config, session):
    terminal, cases = config.terminal, []
    reports = [each for kind, listed in terminal.stats.items() if kind not in ('warnings', 'deselected') for each in listed]
    for nodeid in dict.fromkeys([each.nodeid for each in reports if each.when == 'collect'] + [item.nodeid for item in session.items if item.nodeid in terminal.done]):
        own = [each for each in reports if each.nodeid == nodeid]
        head, bracket, rest = nodeid.partition('[')
        path, *names = head.split('::')
        names = [config.option.junit_prefix] * bool(config.option.junit_prefix) + [path.removesuffix('.py').replace('/', '.')] + names
        inner = _properties(getattr(own[0].node, 'user_properties', ())) + ''.join([_outcome(each) for each in own])
        cases.append(_tag('testcase', inner, classname='.'.join(names[:-1]), name=names[-1] + bracket + rest, time='%.3f' % sum([each.duration for each in own])))
    count = lambda *kinds: sum([len(terminal.getreports(each)) for each in kinds])
    suite = _tag('testsuite', _properties(config.suite_properties) + ''.join(cases), name=config.getini('junit_suite_name'), errors=count('error'), failures=count('failed'),
        skipped=count('skipped', 'xfailed'), tests=len(cases), time='%.3f' % (time.time() - terminal.began),
        timestamp=datetime.fromtimestamp(terminal.began, timezone.utc).isoformat(), hostname=socket.gethostname())
    path = os.path.abspath(config.option.junitxml)
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, 'w', encoding='utf-8') as file:
        file.write('<?xml version="1.0" encoding="utf-8"?>' + _tag('testsuites', suite))
