name: Long tier

on:
  schedule:
    # GitHub delays or drops more of the runs that are due at a full hour.
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    uses: ./.github/workflows/ci.yml
    with:
      long: true

  # PIT needs more time than the job above has left, so each package has a job.
  mutations:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        package:
          - storage
          - node.acceptor.wal
          - node.access
          - node.learner
          - node.learner.call
          - node.learner.checkpoint
          - node.learner.index
          - node.learner.log
          - node.learner.peer
          - node.learner.record
          - node.learner.repair
          - node.learner.segment
          - node.learner.storage
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/mutations ${{ matrix.package }}
        # This step ends before the job does, so that the results of an unfinished run are still uploaded.
        timeout-minutes: 345
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: mutations-${{ matrix.package }}
          path: target/mutations
