#!/usr/bin/python3
"""Makes the README's pictures and animation from a real demonstration, in about a minute.

    ops/story/pictures.py BIN [FOLDER]      (default: ops/docs/pictures)

It needs the packages of `ops/setup --test`, and vigied, vigie and vigie-board in BIN, a build's bin folder.
"""
import io
import os
import sys
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from PIL import Image, ImageDraw, ImageFont

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import night  # noqa: E402
import replay  # noqa: E402
import stay  # noqa: E402
from boards import GUESTS, StartPage, login_link  # noqa: E402
from demonstration import TIMEOUT, Demonstration  # noqa: E402
from federation.browser import Browser  # noqa: E402

CAPTION_HEIGHT = 48
#: One frame for each second, played twice as fast.
FRAME_MS = 500


def screenshot_reader(browser: Browser, federation: Demonstration, folder: Path) -> None:
    browser.open(login_link(federation, GUESTS["reader"]))
    for button in ("Receive an exam", "Accept"):
        browser.press(button, TIMEOUT)
    browser.reads("Normal report", TIMEOUT)
    browser.wait_for("new Promise((done) => setTimeout(done, 2000))")  # the priors
    browser.picture(str(folder / "reader.png"))


def frame(browser: Browser, caption: str, font: Any) -> Any:
    screen = Image.open(io.BytesIO(browser.driver.get_screenshot_as_png()))
    whole = Image.new("RGB", (screen.width, screen.height + CAPTION_HEIGHT), "#1668c7")
    whole.paste(screen, (0, CAPTION_HEIGHT))
    ImageDraw.Draw(whole).text((screen.width / 2, CAPTION_HEIGHT / 2), caption, "white", font, "mm")
    return whole


def film_replay(browser: Browser, federation: Demonstration) -> list[Any]:
    """The captions are the lines that `ops/run --replay` prints."""
    captions, frames, is_over = ["Three centres share one waiting room"], [], threading.Event()
    font = ImageFont.truetype(os.path.join(federation.bin, "..", "pages", "inter.ttf"), 22)

    def film() -> None:
        while True:
            caption = captions[-1]  # the view is up to a second behind
            if is_over.wait(1):
                return
            frames.append(frame(browser, caption, font))
    with ThreadPoolExecutor() as pool:
        filming = pool.submit(film)
        try:
            is_over.wait(3)
            replay.play(federation, lambda where, text: captions.append(f"{where.capitalize()} {text}"))
            is_over.wait(7)
        finally:
            is_over.set()
        filming.result()
    return frames


def save_animation(frames: list[Any], path: Path) -> None:
    """All frames share one palette, and each stores only the pixels that have changed."""
    width, height = frames[0].size
    sheet = Image.new("RGB", (width, height * len(frames)))
    for index, one in enumerate(frames):
        sheet.paste(one, (0, height * index))
    sheet = sheet.quantize(255, Image.Quantize.FASTOCTREE, dither=Image.Dither.NONE)
    whole = [sheet.crop((0, height * index, width, height * (index + 1))) for index in range(len(frames))]
    changes = [one.copy() for one in whole[1:]]
    for change, before in zip(changes, whole):
        change.frombytes(bytes(255 if new == old else new
                               for new, old in zip(change.tobytes(), before.tobytes())))
    whole[0].save(path, save_all=True, append_images=changes, duration=FRAME_MS, loop=0, transparency=255,
                  disposal=1, optimize=False)


def make(federation: Demonstration, folder: Path) -> None:
    stay.start(federation)
    page = StartPage(federation)
    night.begin(federation, page)
    os.environ["TZ"] = "Europe/Paris"  # the browser's clock agrees with the hospitals'
    with Browser(1366, 768, full=True, language="en") as browser:
        browser.driver.execute_cdp_cmd("Browser.grantPermissions", {"permissions": ["notifications"]})
        browser.resize(1180, 700)
        browser.open(page.link.partition("#")[0] + "#federation?wall=1")
        browser.reads("3 of 3 centres", TIMEOUT)
        save_animation(film_replay(browser, federation), folder / "federation.gif")
        browser.resize(1366, 768)
        browser.open(page.link)
        browser.reads("3 of 3 centres", TIMEOUT)
        browser.picture(str(folder / "start.png"))
        screenshot_reader(browser, federation, folder)


def main() -> int:
    if len(sys.argv) not in (2, 3) or not os.path.isdir(sys.argv[1]):
        print(__doc__, file=sys.stderr)
        return 64
    with tempfile.TemporaryDirectory(prefix="vigie-pictures.") as work:
        federation = Demonstration(work, os.path.abspath(sys.argv[1]))
        try:
            make(federation, Path(sys.argv[2]) if sys.argv[2:] else Path(HERE, "..", "docs", "pictures"))
        finally:
            federation.stop()
    return 0


if __name__ == "__main__":
    sys.exit(main())
