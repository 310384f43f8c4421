"""The link targets of a Markdown page."""
import pathlib
import re


def anchors(page: pathlib.Path) -> set[str]:
    """As GitHub makes them of headings."""
    heads = re.findall(r'^#+ (.+)$', page.read_text(encoding='utf-8'), flags=re.M)
    return {re.sub(r'[^\w -]', '', head).strip().lower().replace(' ', '-') for head in heads}
