"""Each text is compressed once while it fits into the cache."""

from concurrent.futures import Future

from playground.infrastructure.transport.deflation import INLINE_BYTES, DeflationCache


def test_clients_at_different_places_of_a_sequence_share_the_work():
    encoded = []
    cache = DeflationCache(1_000_000, lambda text: encoded.append(text) or text.encode())
    texts = [f"{number:01000}" for number in range(300)]
    for step in range(500):
        for client in range(200):
            if 0 <= step - client < len(texts):
                cache.get(texts[step - client])
    assert encoded == texts


def test_the_text_unused_for_longest_goes_when_the_bytes_are_too_many():
    cache = DeflationCache(25_000)
    first, second = cache.get("a" * 10_000), cache.get("b" * 10_000)
    cache.get("a" * 10_000)
    cache.get("c" * 10_000)
    assert cache.get("a" * 10_000) is first
    assert cache.get("b" * 10_000) is not second


def test_a_large_text_is_compressed_once_and_off_the_callers_thread():
    cache, text = DeflationCache(1_000_000), "x" * (INLINE_BYTES + 1)
    assert isinstance(cache.get(text), Future)
    assert cache.get(text) is cache.get(text)
