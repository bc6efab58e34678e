import runpy
from pathlib import Path

import pytest

ROOT = Path(__file__).parent.parent
BANK = ROOT / "examples" / "bank.py"


def test_the_manual_has_the_bank_and_what_it_prints(
    url: str, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    manual = (ROOT / "README.md").read_text(encoding="utf-8")
    monkeypatch.setattr("sys.argv", [str(BANK), url])
    runpy.run_path(str(BANK))
    transfers, balances = capsys.readouterr().out.splitlines()
    assert BANK.read_text(encoding="utf-8") in manual
    assert f"prints `{transfers}` and `{balances}`" in manual
