"""The standard names that a class can use without importing them."""

from .. import modules

MODULES = "asyncio collections copy hashlib itertools json math random time uuid".split()
MEMBERS = {
    name: module
    for module, names in {
        "collections": "Counter OrderedDict defaultdict deque",
        "dataclasses": "asdict dataclass field",
        "enum": "Enum",
        "typing": "Any Callable Dict List Optional Set Tuple Union",
    }.items()
    for name in names.split()
}


def standard_names(wanted):
    found = {name: modules.import_module(name) for name in MODULES if name in wanted}
    return found | {name: getattr(modules.import_module(MEMBERS[name]), name) for name in MEMBERS if name in wanted}
