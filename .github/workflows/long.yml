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
