"""wheels.py FOLDER: packs Debian's Python packages into wheels for pip, and prints the main packages."""
import pathlib
import sys
import zipfile
from importlib import metadata

# Each package's dependencies, which Debian omits from the Python metadata.
NEEDS = {
    "flask": ["werkzeug", "jinja2", "itsdangerous", "click"],
    "werkzeug": ["markupsafe"],
    "jinja2": ["markupsafe"],
    "itsdangerous": [],
    "click": [],
    "markupsafe": [],
}
if tuple(map(int, metadata.version("flask").split(".")[:2])) >= (2, 3):
    NEEDS["flask"].append("blinker")
    NEEDS["blinker"] = []
SITE = pathlib.Path("/usr/lib/python3/dist-packages")
if (SITE / "redis").is_dir():
    # Only older versions of redis need these two.
    NEEDS["redis"] = [each for each in ("packaging", "async_timeout") if (SITE / each).is_dir()]
    NEEDS.update({each: [] for each in NEEDS["redis"]})


def files_of(module):
    path = SITE / module
    found = path.rglob("*") if path.is_dir() else [path.with_suffix(".py")]
    return [each for each in found if each.suffix not in (".pyc", ".so") and each.is_file()]


def pack(name, folder):
    package = metadata.distribution(name)
    title = f"{name.replace('-', '_')}-{package.version}"
    info = f"{title}.dist-info"
    with zipfile.ZipFile(folder / f"{title}-py3-none-any.whl", "w", zipfile.ZIP_DEFLATED) as wheel:
        for path in files_of(name):
            wheel.write(path, path.relative_to(SITE))
        needs = "".join(f"Requires-Dist: {each}\n" for each in NEEDS[name])
        about = f"Metadata-Version: 2.1\nName: {package.metadata['Name']}\nVersion: {package.version}\n"
        wheel.writestr(f"{info}/METADATA", about + needs)
        kind = "Wheel-Version: 1.0\nGenerator: drydock\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
        wheel.writestr(f"{info}/WHEEL", kind)
        if commands := package.read_text("entry_points.txt"):
            wheel.writestr(f"{info}/entry_points.txt", commands)
        record = [f"{each},," for each in wheel.namelist()] + [f"{info}/RECORD,,"]
        wheel.writestr(f"{info}/RECORD", "\n".join(record) + "\n")
    return package.version


versions = {name: pack(name, pathlib.Path(sys.argv[1])) for name in NEEDS}
print(" and ".join(f"{name} {versions[name]}" for name in ("flask", "redis") if name in versions))
