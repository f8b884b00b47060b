# `python -m markdown` and `markdown_py`.
import argparse
from . import markdownFromFile

def run():
    parser = argparse.ArgumentParser()
    parser.add_argument('input', nargs='?')
    parser.add_argument('-f', '--file', dest='output')
    parser.add_argument('-e', '--encoding')
    parser.add_argument('-o', '--output_format', default='xhtml')
    parser.add_argument('-x', '--extension', dest='extensions', action='append', default=[])
    options, others = parser.parse_known_args()
    if others:
        raise NotImplementedError('not simulated: markdown_py ' + others[0])
    markdownFromFile(**vars(options))

if __name__ == '__main__':
    run()
