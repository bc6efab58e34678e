import synod


def test_a_stream_has_what_was_appended(synod_url: str) -> None:
    with synod.connect(synod_url) as log:
        log.append("booked", streams="seat-7")
        assert [entry.value for entry in log.stream("seat-7").read().entries] == ["booked"]
