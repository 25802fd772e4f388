"""The guided search without time, for protocols that tolerate every delay and early timeout.

No heartbeat happens unless it is chosen, and any message that was ever sent may still arrive. So a
violation that needs several elections is only a few random decisions away. A widened search
uses `campaign` directly, and every other search uses it through `as_given`.
"""
