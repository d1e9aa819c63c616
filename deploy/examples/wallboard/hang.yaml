# The active PG side hangs for longer than a client needs to miss three heartbeats.
name: hang
title: The active PG side hangs under a CTI client
topology: ./deploy/examples/wallboard/site.yaml
faults:
  - {at: 5s, for: 30s, fault: hang, target: "pg:active"}
