"""Builds the wheel of roost_robot for pip (PEP 517)."""

import base64
import hashlib
import json
import zipfile
from pathlib import Path

HERE = Path(__file__).parent


def build_wheel(
    wheel_directory: str, config_settings: object = None, metadata_directory: object = None
) -> str:
    # Before version 21.3, pip builds in a copy of only this directory.
    manifest = HERE.parent / "package.json"
    version = json.loads(manifest.read_bytes())["version"] if manifest.exists() else "0"
    info = f"roost_robot-{version}.dist-info"
    sources = sorted(HERE.glob("src/roost_robot/*.py"))
    files = {
        **{f"roost_robot/{path.name}": path.read_bytes() for path in sources},
        # Type checkers read the annotations of an installed module only in a marked package.
        "roost_robot/py.typed": b"",
        f"{info}/METADATA": (
            f"Metadata-Version: 2.1\nName: roost-robot\nVersion: {version}\n"
            "Summary: Connects a robot's Python functions to Roost\n"
            "License: MIT\nRequires-Python: >=3.8\n"
        ).encode(),
        f"{info}/WHEEL": (
            b"Wheel-Version: 1.0\nGenerator: roost\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
        ),
    }
    record = "".join(f"{path},sha256={digest(data)},{len(data)}\n" for path, data in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n".encode()
    name = f"roost_robot-{version}-py3-none-any.whl"
    with zipfile.ZipFile(Path(wheel_directory, name), "w") as wheel:
        for path, data in files.items():
            wheel.writestr(zipfile.ZipInfo(path), data)
    return name


def digest(data: bytes) -> str:
    return base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
