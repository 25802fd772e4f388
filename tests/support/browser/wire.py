"""A network between the page and the server that holds back frames."""

from playwright.sync_api import Page, WebSocketRoute


class Wire:
    """Make it before the page opens. `hold` affects only the connections that exist then."""

    def __init__(self, page: Page, *, holds_after_first_frame: bool = False) -> None:
        self.connections = 0
        self._holds_after_first_frame = holds_after_first_frame
        self._held_connections = 0
        self._frames: list[tuple[WebSocketRoute, str | bytes]] = []
        page.route_web_socket("**/ws/", self._connect)

    def hold(self, *, also_new: bool = False) -> None:
        """From now on the page hears nothing, and no connection closes."""
        self._held_connections = 10**6 if also_new else self.connections

    def release(self) -> None:
        self._held_connections, self._holds_after_first_frame = 0, False
        while self._frames:
            route, frame = self._frames.pop(0)
            route.send(frame)

    def _connect(self, route: WebSocketRoute) -> None:
        number = self.connections
        self.connections += 1

        def hear(frame: str | bytes) -> None:
            if number < self._held_connections:
                self._frames.append((route, frame))
                return
            route.send(frame)
            if self._holds_after_first_frame and '"trace"' in str(frame):
                self.hold()

        route.connect_to_server().on_message(hear)
