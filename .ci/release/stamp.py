"""Writes the publisher's addresses and developers into a copy of the sources: stamp.py MODULE...

It runs in the root of that copy. A profile of Maven could not do this, because a profile has no url, scm or developers.
"""

import json
import os
import re
import sys
import tomllib
from pathlib import Path
from xml.etree import ElementTree
from xml.sax.saxutils import escape

TAG = os.environ["RELEASE_TAG"]
VERSION = TAG.removeprefix("v")
URL = os.environ["RELEASE_URL"].rstrip("/")
PACKAGE = Path("clients/typescript/package.json")
PYPROJECT = Path("clients/python/pyproject.toml")
CHART = Path("deploy/helm/synod/Chart.yaml")


def find(path: Path, pattern: str) -> re.Match[str]:
    return re.search(pattern, path.read_text(), re.MULTILINE) or sys.exit(f"{path} has nothing like {pattern}")


def replace(path: Path, pattern: str, text: str) -> None:
    found = find(path, pattern)
    path.write_text(found.string[: found.start()] + text + found.string[found.end() :])


def check_versions() -> None:
    versions = {
        **{pom: ElementTree.parse(pom).findtext("{*}version") for pom in ("pom.xml", "library/bom/pom.xml")},
        **{str(path): json.loads(path.read_text())["version"] for path in (Path("package.json"), PACKAGE)},
        **{f"{CHART} ({key})": find(CHART, f"^{key}: (.*)")[1] for key in ("version", "appVersion")},
        str(PYPROJECT): tomllib.loads(PYPROJECT.read_text())["project"]["version"],
    }
    if wrong := [f"{name} has {version}" for name, version in versions.items() if version != VERSION]:
        sys.exit(f"The tag is {TAG}, but " + ", ".join(wrong))


def developers() -> list[dict[str, str]]:
    lines = os.environ["RELEASE_DEVELOPERS"].strip().splitlines()
    found = [re.fullmatch(r"(?P<name>[^<>]+?) +<(?P<email>[^<> ]+@[^<> ]+)>", line.strip()) for line in lines]
    if not found or not all(found):
        sys.exit("Each line of RELEASE_DEVELOPERS must have the form: Name <email>")
    return [person.groupdict() for person in found if person]


def stamp_pom(pom: Path) -> None:
    """Each POM gets its own addresses, since Maven would append the module's name to inherited ones."""
    pom.write_text(re.sub(r"(?ms)^  (<!--[^\n]*-->\n  )?<url/>\n|^  <(developers|scm)>.*?</\2>\n", "", pom.read_text()))
    people = "\n".join(
        f"    <developer><name>{escape(person['name'])}</name><email>{escape(person['email'])}</email></developer>"
        for person in developers()
    )
    url = escape(URL)
    metadata = f"""</description>
  <url>{url}</url>
  <developers>
{people}
  </developers>
  <scm>
    <connection>scm:git:{url}.git</connection>
    <developerConnection>scm:git:{url}.git</developerConnection>
    <tag>{TAG}</tag>
    <url>{url}</url>
  </scm>"""
    replace(pom, "</description>", metadata)


def with_absolute_links(text: str, folder: Path) -> str:
    """Links lead to the pages of this version. Code is matched too, so that `f[T](x)` is not taken for a link."""

    def absolute(link: re.Match[str]) -> str:
        if not link["path"]:
            return link[0]
        target = Path(os.path.normpath(folder / link["path"]))
        if not target.exists():
            sys.exit(f"A page in {folder} links to {target}, which does not exist")
        return f"]({URL}/blob/{TAG}/{target}"

    return re.sub(r"(?s)```.*?```|`[^`]*`|\]\((?!\w+:)(?P<path>[^)#]+)", absolute, text)


def stamp_packages() -> None:
    # npm takes a package from a workflow only if "repository" names that workflow's repository.
    repository = {"type": "git", "url": f"git+{URL}.git", "directory": str(PACKAGE.parent)}
    added = {"homepage": URL, "repository": repository, "contributors": developers()}
    PACKAGE.write_text(json.dumps(json.loads(PACKAGE.read_text()) | added, indent=2) + "\n")
    authors = ", ".join(f"{{name = {quoted(p['name'])}, email = {quoted(p['email'])}}}" for p in developers())
    replace(PYPROJECT, r"^\[project\]", f"[project]\nauthors = [{authors}]\nurls.Repository = {quoted(URL)}")
    replace(CHART, r"\Z", f"home: {quoted(URL)}\nmaintainers: {quoted(developers())}\n")
    replace(CHART.with_name("values.yaml"), '^  registry: ""', f"  registry: {quoted(os.environ['IMAGE_REGISTRY'])}")
    for manifest in (PACKAGE, PYPROJECT, CHART):
        for page in manifest.parent.glob("*.md"):
            text = re.sub(r"(?s)<!-- checkout -->.*?<!-- /checkout -->\n*", "", page.read_text())
            page.write_text(with_absolute_links(text, page.parent))


def quoted(value: object) -> str:
    return json.dumps(value, ensure_ascii=False)


if __name__ == "__main__":
    check_versions()
    for module in sys.argv[1:]:
        stamp_pom(Path(module, "pom.xml"))
    stamp_packages()
    notes = find(Path("CHANGELOG.md"), rf"(?s)^## {re.escape(VERSION)}\b[^\n]*\n+(.*?)(?=^## |\Z)")[1]
    Path("notes.md").write_text(with_absolute_links(notes, Path()))
