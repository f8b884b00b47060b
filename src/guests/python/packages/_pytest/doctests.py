# --doctest-modules: each docstring with examples is a test.
#@ -
import doctest
from .fixtures import needed_by
from .nodes import DoctestItem
from .outcomes import fail, skip

def _failure(test, example, what):
    lines = test.docstring.splitlines()
    shown = ['%03d %s' % (test.lineno + 1 + at, lines[at]) for at in range(max(example.lineno - 9, 0), example.lineno + 1)]
    name = 'UnexpectedException' if what.startswith('UNEXPECTED') else 'DocTestFailure'
    return '\n'.join(shown + [what, '%s:%d: %s' % (test.filename, test.lineno + example.lineno + 1, name)])

class _Runner(doctest.DocTestRunner):
    told = None
    def report_failure(self, out, test, example, got):
        self.told = self.told or _failure(test, example, doctest.OutputChecker().output_difference(example, got, self.optionflags | doctest.REPORT_UDIFF))
    def report_unexpected_exception(self, out, test, example, info):
        import traceback
        self.told = self.told or _failure(test, example, 'UNEXPECTED EXCEPTION: %r\n%s' % (info[1], ''.join(traceback.format_exception(*info)).rstrip('\n')))

def _item(node, test):
    def run():
        if all([each.options.get(doctest.SKIP) for each in test.examples]):
            skip('all tests skipped by +SKIP option')
        flags = 0
        for name in node.config.getini('doctest_optionflags'):
            if not hasattr(doctest, name):
                raise NotImplementedError('not simulated: the option %s of doctests in pytest' % name)
            flags |= getattr(doctest, name)
        runner = _Runner(verbose=False, optionflags=flags)
        runner.run(test, out=lambda text: None)
        if runner.told:
            failure = fail.Exception(runner.told, pytrace=False)
            failure.has_no_headline = True
            raise failure
    item = DoctestItem(test.name, node, run, [])
    item.fixturenames = needed_by(item, ())
    return item

def examples_of(node):
    return [_item(node, test) for test in doctest.DocTestFinder().find(node.obj, node.obj.__name__) if test.examples]
