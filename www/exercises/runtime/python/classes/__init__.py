"""Runs code that defines a class in place of handlers. ../../classes.js names the driver of each class.

The files of each exercise's folder `driver` are modules of this package too.
"""

import importlib


def driver_for(node, name):
    """The module `name` of this package holds its driver in the variable `DRIVER`."""
    return importlib.import_module(f"{__name__}.{name}").DRIVER(node)
