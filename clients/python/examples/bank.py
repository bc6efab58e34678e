"""A bank that never overdraws an account, however many copies of it run: python bank.py synod://127.0.0.1"""

import sys
from typing import Any

import synod


def balance(history: synod.History[Any], account: str) -> int:
    return sum(entry.value["amount"] for entry in history.entries if account in entry.streams)


def transfer(log: synod.Log[Any], source: str, target: str, amount: int) -> bool:
    def decide(history: synod.History[Any]) -> synod.Append[Any] | None:
        if balance(history, source) < amount:
            return None
        return synod.Append(synod.Value({"amount": -amount}, source), synod.Value({"amount": amount}, target))

    return log.stream(source).update(decide) is not None


with synod.connect(sys.argv[1]) as log:
    log.append({"amount": 100}, streams="account-a", key="opening-a")  # The key makes a second run deposit nothing.
    print([transfer(log, "account-a", "account-b", 40) for _ in range(3)])
    history = log.streams_with_prefix("account-").read()
    print({account: balance(history, account) for account in ("account-a", "account-b")})
