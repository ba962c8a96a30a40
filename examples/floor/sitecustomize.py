"""On the floor, `NAME_floor.py` replaces `NAME.py`. Python runs this file before the program."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import spec_from_file_location
from pathlib import Path


class _Replacements:
    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, _: object = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path)
        if spec is None or spec.origin is None:
            return None
        original = Path(spec.origin)
        replacement = original.with_name(f"{original.stem}_floor.py")
        return spec_from_file_location(name, replacement) if replacement.exists() else None


sys.meta_path.insert(0, _Replacements)
