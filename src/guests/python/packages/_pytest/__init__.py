# The parts of our own pytest.
__version__ = '8.3.5'
