"""The requests that the buttons of free play would make."""

from protocols.kernel.authoring.free_play import usual_requests_of
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.validation import choices
from protocols.kernel.simulation.property_check import global_state, is_idle
from protocols.story.readers.request_button import usual_request_of


def view_of(live):
    return live.machine.view(global_state(live, is_idle(live)))


def buttons_of(protocol):
    """The main one comes first."""
    main = usual_request_of(protocol)
    further = usual_requests_of(type(protocol)) if main else []
    return [main, *(one for one in further if one.request != main.request)] if main else []


def requests_of(button, live, number, tick):
    """One for each running honest node that the button names, with the values of that press."""
    world, named = live.world, button.recipients(live.scenario.protocol, view_of(live))
    named = [named] if isinstance(named, str) or hasattr(named, "id") else named
    away = {*world.down, *world.paused, *world.traitors}
    for node in (getattr(one, "id", one) for one in named):
        place = live.places.get(node)
        if place and node not in away and button.request in place.seat.role.handlers.requests:
            values = choices(place, button.request) | button.choices
            if all(values.values()):
                args = tuple((key, some[number % len(some)]) for key, some in values.items())
                yield Request(node, button.request, args, tick)
