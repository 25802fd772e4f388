"""The store of compressed pages stays within its bytes."""

from playground.pages.page_store import Page, PageStore

PAGE = Page(bytes(10_000), "etag")


def test_a_full_store_removes_the_least_recently_used_page() -> None:
    store = PageStore(bytes_max=25_000)
    store.add("a", PAGE)
    store.add("b", PAGE)
    store.get("a")
    store.add("c", PAGE)
    assert [store.get(key) for key in "abc"] == [PAGE, None, PAGE]


def test_the_key_counts_towards_the_limit() -> None:
    store = PageStore(bytes_max=25_000)
    store.add("a" * 20_000, PAGE)
    assert store.get("a" * 20_000) is None
