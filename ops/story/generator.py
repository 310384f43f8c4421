"""The orders of the demonstration's evening, drawn from the simulated hospitals."""
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from hospitals import traffic
from hospitals.catalogue import HEAD, STROKE
from hospitals.stories import HOSPITALS, Stories, Story

#: Their orders keep the readers of Lyon and Marseille busy.
WARM_UP = ["ch-avignon", "ch-orange", "hopital-marseille-nord", "ch-vienne", "ch-valence",
           "hopital-lyon-est"]
STAR = "ch-gap"


def now() -> datetime:
    """The time on the hospitals' clocks."""
    return datetime.now(ZoneInfo("Europe/Paris")).replace(tzinfo=None)


def evening(seed: int, count: int, seconds: float) -> list[tuple[Story, traffic.Message]]:
    """A head CT from each hospital of WARM_UP, the stroke of STAR, then the rest within `seconds`."""
    stories, at = Stories(seed), now()
    unused = {hospital.name: hospital for hospital in HOSPITALS}
    first = [stories.story(unused.pop(name), at, STROKE if name == STAR else HEAD)
             for name in (*WARM_UP, STAR)]
    places = [*unused.values(), *stories.random.choices(HOSPITALS, k=count - len(HOSPITALS))]
    stories.random.shuffle(places)
    times = [0.0] * len(first) + sorted(stories.random.uniform(0, seconds) for _ in places)
    return [(story, replace(traffic.order(story), at=time))
            for story, time in zip(first + [stories.story(place, at) for place in places], times)]
