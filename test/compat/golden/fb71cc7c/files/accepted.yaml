accepted: 1
failures:
  - result: connectionError
    message: "CONNECTION_LOSS: Exception: CONNECTION_LOSS[-4]"
    reason: ""
