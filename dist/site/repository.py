# SPDX-License-Identifier: Apache-2.0
"""Hooks of MkDocs that let the site have the layout of the repository, so that the same relative links work in both.

MkDocs knows only the files below docs/. These hooks add the pages at the top, and a page for each source file or
directory that a page links to. A link to something that does not exist is left for MkDocs to report.
"""

import posixpath
import re
from pathlib import Path

from mkdocs.structure.files import File, Files, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
# A block of code matches first, so that nothing in it counts as a link.
LINK = re.compile(r"(?ms)^ *(`{3,}).*?^ *\1$|\]\(([^):#\s]+)(#[^)]*)?\)")
PICTURES = {".png", ".svg"}
UNLISTED = "---\nsearch: {exclude: true}\n---\n"


def on_config(config):
    """Replaces a directory in the navigation by its pages."""

    def expanded(entry):
        if isinstance(entry, list):
            return [expanded(each) for each in entry]
        if isinstance(entry, dict):
            return {title: expanded(each) for title, each in entry.items()}
        return [name_of(page) for page in sorted((ROOT / entry).glob("*.md"))] if entry.endswith("/") else entry

    config.nav = expanded(config.nav)


def on_files(files, config):
    """Collects the theme's files, the manual, and all that the manual leads to."""
    site = Files([file for file in files if file.src_dir != config.docs_dir])
    manual = [*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md")]
    waiting, seen = list(manual), set()
    while waiting:
        path = waiting.pop()
        if path in seen:
            continue
        seen.add(path)
        if path.is_file():
            listed = InclusionLevel.INCLUDED if path in manual else InclusionLevel.NOT_IN_NAV
            site.append(File(name_of(path), str(ROOT), config.site_dir, config.use_directory_urls, inclusion=listed))
        if path.suffix in PICTURES:
            continue
        page = page_of(path)
        text = path.read_text("utf-8") if path.suffix == ".md" else describe(path)
        if page != name_of(path):
            site.append(File.generated(config, page, content=text, inclusion=InclusionLevel.NOT_IN_NAV))
        waiting.extend(filter(None, (target_of(page, link) for link in LINK.finditer(text))))
    return site


def on_page_markdown(markdown, page, **_):
    """Leads links to the pages that stand for files and directories."""
    name = page.file.src_uri

    def redirected(link):
        target = target_of(name, link)
        # the page of a file links to the file itself, for downloading
        if target is None or page_of(target) == name:
            return link[0]
        return f"]({posixpath.relpath(page_of(target), posixpath.dirname(name) or '.')}{link[3] or ''})"

    # in a table, git hosts need a backslash before a bar in code, which MkDocs would show
    def unescaped(row):
        return re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), row[0])

    return re.sub(r"(?m)^\|.*", unescaped, LINK.sub(redirected, markdown))


def name_of(path):
    return path.relative_to(ROOT).as_posix()


def target_of(page, link):
    """The file or directory of the repository that a link on a page means, or None."""
    if link[2] is None:
        return None
    path = ((ROOT / page).parent / link[2]).resolve()
    if not path.exists() or not path.is_relative_to(ROOT):
        return None
    return path / "README.md" if (path / "README.md").exists() else path


def page_of(path):
    """The name under which the site shows a file or directory."""
    if path.is_dir():
        return name_of(path / "index.md")
    return name_of(path) if path.suffix in {".md", *PICTURES} else name_of(path) + ".md"


def describe(path):
    """The page of a directory or a source file."""
    title = f"{UNLISTED}# {name_of(path)}\n\n"
    if path.is_dir():
        names = sorted(each.name for each in path.iterdir() if each.name != "target" and each.name[0] != ".")
        return title + "".join(f"- [{name}]({name})\n" for name in names)
    code = path.read_text("utf-8", errors="replace").rstrip()
    return f"{title}[The file itself]({path.name})\n\n``````{path.suffix[1:]}\n{code}\n``````\n"
