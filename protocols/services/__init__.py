"""General building blocks for protocols. docs/protocol-reference.md lists them.

Their public names stay from release to release. They import only each other and the public names
of the kernel. Code that only the library's protocols need belongs in `library/_shared/`.
"""
