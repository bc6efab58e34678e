"""Submits the values 1 to COUNT to the client-service at PORT over a WebSocket, and breaks the connection off CUTS times, at random.

Written with Python's standard library alone, from docs/build/applications.md and RFC 6455. After each cut it submits again what has no
outcome, under the same numbers and keys. It prints to standard error how often it connected.
"""
import base64, json, os, random, socket, struct, sys, uuid

PORT, COUNT, CUTS = (int(argument) for argument in sys.argv[1:4])
FRAME, WINDOW = 50, 1_000


class Connection:
    def __init__(self, query):
        self.socket = socket.create_connection(("127.0.0.1", PORT), timeout=60)
        # A cut is a cut: what is not read yet is thrown away, and the other side is told by a reset.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.read = self.socket.makefile("rb").read
        key = base64.b64encode(os.urandom(16)).decode()
        self.socket.sendall((f"GET /ws/submit?{query} HTTP/1.1\r\nHost: 127.0.0.1:{PORT}\r\nUpgrade: websocket\r\n"
                             f"Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {key}\r\n\r\n").encode())
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            head += self.read(1)
        if b" 101 " not in head.split(b"\r\n")[0]:
            raise SystemExit(head.decode())

    def send(self, opcode, payload):
        length = bytes([0x80 | len(payload)]) if len(payload) < 126 else b"\xfe" + struct.pack(">H", len(payload))
        self.socket.sendall(bytes([0x80 | opcode]) + length + bytes(4) + payload)  # a mask of zeros changes nothing

    def outcomes(self):
        while True:
            opcode, length = self.read(2)
            if length > 125:
                length = struct.unpack(">H", self.read(2))[0] if length == 126 else struct.unpack(">Q", self.read(8))[0]
            payload = self.read(length)
            if opcode & 15 == 9:
                self.send(10, payload)
            elif opcode & 15 == 8:
                raise SystemExit(f"closed: {struct.unpack('>H', payload[:2])[0]} {payload[2:].decode()}")
            else:
                return json.loads(payload)["outcomes"]


keys, done, connections = uuid.uuid4(), set(), 0
cuts = sorted(random.sample(range(1, COUNT), CUTS)) + [COUNT]
for cut in cuts:
    connection = Connection(f"keys={keys}")
    connections += 1
    waiting = [number for number in range(1, COUNT + 1) if number not in done]
    sent = 0
    while len(done) < cut:
        while waiting and sent < WINDOW:
            first = waiting[0]
            frame = [number for number in waiting[:FRAME] if number - first < FRAME]
            while frame[-1] - first >= len(frame):  # the numbers of a frame follow each other
                frame.pop()
            del waiting[:len(frame)]
            connection.send(1, json.dumps({"number": first, "values": [str(number) for number in frame]}).encode())
            sent += len(frame)
        for outcome in connection.outcomes():
            numbers = range(outcome["number"], outcome["number"] + outcome["count"])
            sent -= len(numbers)
            if "problem" in outcome:
                waiting.extend(numbers)
            else:
                done.update(numbers)
    connection.socket.close()
print(f"{connections} connections", file=sys.stderr)
