import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';
import { SynodError } from '../errors.js';

/** A real replica with an empty log of its own. */
export interface TestNode {
  /** The connection string. */
  readonly url: string;
  /** Stops the replica, and removes its files. The end of the process does that too, even by SIGKILL. */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** Keeps a replica until its standard input ends, which the system sees to however the test's process ends. */
const KEEPER = `
trap : HUP INT TERM PIPE
command -v "$1" > /dev/null || { echo "there is no command $1; put synod on the PATH, or set SYNOD_COMMAND" >&2; exit; }
folder=$(mktemp -d "$2/synod-test-XXXXXX") || exit
if "$1" up --replicas 1 --data "$folder/data" --port-offset "$3" < /dev/null > "$folder/out" 2>&1; then
  url=$(cat "$folder/data/url") && echo "$url" && read -r _
else
  cat "$folder/out" >&2
fi
"$1" stop --data "$folder/data" < /dev/null > "$folder/out" 2>&1
status=$?
[ -z "$url" ] || [ $status = 0 ] || cat "$folder/out" >&2
rm -rf "$folder" && exit $status
`;

/** These settings are meant for the application's own cluster. */
const FOREIGN_SETTING = /^(PAXOS|SERVER|SPRING|MANAGEMENT)_|^SYNOD_(URL|CLUSTER|DATA)$/;
const ATTEMPTS = 5;

/**
 * Starts a single replica on free ports in a temporary folder, which takes some seconds. It needs `/bin/sh`, and runs
 * the command that `SYNOD_COMMAND` names, or else `synod` on the PATH.
 *
 * @throws SynodError with the command's output, if the replica does not start
 */
export async function startNode(): Promise<TestNode> {
  for (let attempt = 1; ; attempt++) {
    try {
      // These ports lie above the usual ones, and below those that the system gives to outgoing connections.
      return await startAt(randomInt(2000, 23_000));
    } catch (error) {
      if (attempt === ATTEMPTS || !String(error).includes('in use')) throw error;
    }
  }
}

async function startAt(portOffset: number): Promise<TestNode> {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !FOREIGN_SETTING.test(name)));
  const words = ['-c', KEEPER, 'synod-test', env.SYNOD_COMMAND ?? 'synod', tmpdir(), String(portOffset)];
  const keeper = spawn('/bin/sh', words, { env, detached: true });
  let output = '';
  keeper.stderr.setEncoding('utf8').on('data', (text: string) => output += text);
  keeper.on('error', ({ message }) => output += message);
  const ended = new Promise<number | null>((resolve) => keeper.on('close', resolve));
  const ready = new Promise<string>((resolve) => createInterface(keeper.stdout).once('line', resolve));
  const url = await Promise.race([ready, ended]);
  if (typeof url !== 'string') throw new SynodError(`the node did not start: ${output.trim()}`);
  // A test that forgets to stop its node must still end.
  const handles = [keeper, ...keeper.stdio.filter((pipe) => pipe instanceof Socket)];
  handles.forEach((handle) => handle.unref());
  const stop = async () => {
    handles.forEach((handle) => handle.ref());
    keeper.stdin.destroy();
    if (await ended !== 0) throw new SynodError(`the node did not stop: ${output.trim()}`);
  };
  return { url, stop, [Symbol.asyncDispose]: stop };
}
