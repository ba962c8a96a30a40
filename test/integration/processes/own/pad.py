"""The program of a pad with a contact, in the world of motors.py. Of robots that are only computed it sees nothing."""

import json
import os
import sys
import threading
import time


def look():
    said = None
    while True:
        contact = True if os.path.exists(os.path.join(os.environ["WORLD"], "pad")) else None
        if contact != said:
            print(json.dumps({"contact": contact}), flush=True)
        said = contact
        time.sleep(0.02)


threading.Thread(target=look, daemon=True).start()
for line in sys.stdin:
    if json.loads(line)["do"] == "report":
        print("{}", flush=True)
