name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      long:
        description: Whether the long tier runs in place of the other two
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # The script names its parts, so that none of them can be missing here. The long tier is one job.
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: ${{ inputs.long && 'echo --long' || '.ci/run --parts' }} | jq -Rr '"names=\(split(" "))"' >> "$GITHUB_OUTPUT"

  test:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    runs-on: ubuntu-24.04
    # GitHub ends every job after 360 minutes.
    timeout-minutes: ${{ inputs.long && 360 || 90 }}
    steps:
      - uses: actions/checkout@v5
        with:
          # .ci/run builds the last release from the history.
          fetch-depth: 0
          persist-credentials: false
      # The last version is the one on the path. It is the oldest Java that Maven may run on, and Maven must find the JDK 25.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            21
            17
      - name: Prepare the machine
        run: |
          sudo ln -s "$JAVA_HOME_25_X64" /usr/lib/jvm/jdk-25
          echo "SYNOD_JAVA_21=$JAVA_HOME_21_X64" >> "$GITHUB_ENV"
          # The runner has Compose only as a plugin of Docker.
          printf '#!/bin/sh\nexec docker compose "$@"\n' | sudo install /dev/stdin /usr/local/bin/docker-compose
          # The package's own server would take the port of the Prometheus in docker-compose.yml.
          sudo systemctl mask prometheus
          # With the real base images there, .ci/run makes no stand-ins.
          grep -ohE '(eclipse-temurin|maven|prom/prometheus|grafana/grafana):[A-Za-z0-9._-]+' Dockerfile docker-compose.yml |
            sort -u | xargs -n 1 docker pull --quiet
      # The tests of power cuts and of lost datagrams need root.
      - run: sudo --preserve-env --set-home env "PATH=$PATH" .ci/run ${{ matrix.part }}
        # This step ends before the job does, so that the reports of a run that hangs are still uploaded.
        timeout-minutes: ${{ inputs.long && 345 || 80 }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.part }}
          path: |
            target/*.log
            **/target/*-reports
