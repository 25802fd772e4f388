"""The list of the authoring interface, for the editor's help."""

from protocols import kernel
from protocols.frontends.reference import definitions


def test_it_has_the_kernels_names_and_the_services():
    found = {(one.module, one.name) for one in definitions() if not one.owner}
    assert {("protocols.kernel", name) for name in kernel.__all__} <= found
    assert any(module == "protocols.services.quorums" for module, _ in found)


def test_a_method_has_its_signature_and_text_and_an_internal_one_is_left_out():
    members = {one.name: one for one in definitions() if one.owner == "Node"}
    send = members["send"]
    assert send.kind == "function" and "why" in send.signature and send.doc
    assert "handlers" not in members
